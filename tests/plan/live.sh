# shellcheck shell=bash disable=SC2034,SC2119,SC2120,SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Words for a CIB in a file that stands for a cluster which runs. Sourced by run.sh.

# The suite's network namespace has its loopback device and nothing else. These addresses answer there; names are in /etc/hosts only.
ip address flush dev lo scope global
ip route replace local 10.0.0.0/24 dev lo
ip route replace local 192.0.2.0/24 dev lo
/usr/bin/python3 -c 'import os, socket
witness = socket.create_server(("192.0.2.2", 443))
if os.fork(): os._exit(0)
while True: witness.accept()[0].close()' >/dev/null 2>&1 # ends with the suite's namespaces
echo "hosts: files" >/etc/nsswitch.conf.new && grep -v '^hosts:' /etc/nsswitch.conf >>/etc/nsswitch.conf.new && mv /etc/nsswitch.conf.new /etc/nsswitch.conf
rm -f /etc/hosts
printf '%s\n' "127.0.0.1 localhost" "10.0.0.9 gateway" "10.0.0.22 host2 other-name" >/etc/hosts

cib=$work/apply.xml
live() { # an empty cluster of two hosts that are there
	empty "$cib"
	sed -i 's|<cib |<cib have-quorum="1" |; s|<status/>|<status>'"$(online 1)$(online 2)"'</status>|' "$cib"
}
apply() { CIB_file=$cib $config apply --unit-dir "$units" --corosync-conf "$work/corosync" --host-conf "$work/vmtwind" "$@" 2>&1; }
unit_files() { # CASE: those of a case, and the cluster's files that belong to them
	rm -rf "$units"
	cp -r "$here/cases/$1/units" "$units"
	$config generate corosync --unit-dir "$units" >"$work/corosync"
	$config generate vmtwind --unit-dir "$units" >"$work/vmtwind"
}
in_force() { # CASE: its units are in the cluster
	unit_files "$1"
	live
	apply >/dev/null
}
# Things of an administrator's.
add() { CIB_file=$cib cibadmin --create --scope "$1" --xml-text "$2"; } # SCOPE XML
dummy() { # ID [OP...]
	local id=$1
	shift
	add resources "<primitive id=\"$id\" class=\"ocf\" provider=\"pacemaker\" type=\"Dummy\"><operations><op id=\"$id-m\" name=\"monitor\" interval=\"10s\" timeout=\"20s\"/>$*</operations></primitive>"
}
set_key() { sed -i "/^$2 *=/d" "$units/$1.conf"; echo "$2 = $3" >>"$units/$1.conf"; } # UNIT KEY VALUE

# Only these lines differ: "+ ..." and "- ...".
differs_by() { # NAME LINE...
	local name=$1
	shift
	if diff <(grep "^[+-] " <<<"$said" | LC_ALL=C sort) <(printf "%s\n" "$@" | LC_ALL=C sort) >"$work/diff"; then pass; else fail "$name: $(cat "$work/diff")"; fi
}
said_line() { [[ $said == *"$1"* ]]; } # TEXT
untouched() { if cmp -s "$cib" "$work/kept.xml"; then pass; else fail "$1: the CIB has changed"; fi; }
keep() { cp "$cib" "$work/kept.xml"; }
removes() { CIB_file=$cib $config remove "$@" 2>&1; }

# ---- what Pacemaker does with it ---------------------------------------------------------------------------------
tells() { CIB_file=$cib crm_attribute --node "$1" --lifetime reboot --name "$2" --update "$3"; } # HOST NAME VALUE
scores() { tells host1 "master-${3:-vm1}-mirror" "$1" && tells host2 "master-${3:-vm1}-mirror" "$2"; } # HOST1'S HOST2'S [UNIT]
settle() { # [OPTION...]: two transitions, as a promotion follows a start
	crm_simulate --simulate --xml-file "$cib" --save-output "$cib" "$@" >/dev/null && crm_simulate --simulate --xml-file "$cib" --save-output "$cib" >/dev/null
}
