# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# After: readme
# The pair goes back to the package of the previous release, and is upgraded again, one host after the other, while the VM runs.

released_put() {
	local host
	for host in host1 host2; do
		mkdir -p "$lab_dir/$host/root/previous" && cp "$(released_dir "$VT_RELEASE")"/vmtwin_*.deb "$lab_dir/$host/root/previous/" || return 1
	done
}

# What an upgrade must leave alone.
kept() {
	local host
	for host in host1 host2; do on "$host" sha256sum /etc/vmtwin/units/vm1.conf /etc/corosync/corosync.conf || return 1; done
}

# The site's own program installs nothing, so the releases stay mixed.
updates_mixed_pair() {
	local host
	for host in host1 host2; do printf '#!/bin/sh\n' | on "$host" install -m 700 /dev/stdin /etc/vmtwin/update; done
	for host in host1 host2; do
		scenario "mixed releases: an update typed on $host"
		need "$scenario: it ends well" says 0 'Both hosts are updated' on "$host" timeout 1500 vmtwin update --yes
		settled
		check "$scenario: the guest has kept its boot" live_move
		check "$scenario: nobody was fenced" nobody_fenced
	done
	rm "$lab_dir"/host[12]/etc/vmtwin/update
}

both_get() { # WHAT COMMAND
	local host
	for host in host2 host1; do
		scenario "$1: $host gets the package"
		need "$scenario: apt-get ends well" type_line "$host" "$2"
		settled
		check "$scenario: the VM never stopped" same_vm
		check "$scenario: nobody was fenced" nobody_fenced
		[ "$1 $host" != "upgrade host2" ] || updates_mixed_pair
	done
	for host in "$(other "$(vm_host)")" "$(vm_host)"; do
		scenario "$1: $host gets a new worker"
		need "$scenario: it ends well" type_line "$host" "vmtwin standby $host --live && vmtwin unstandby $host"
		settled
		check "$scenario: nobody was fenced" nobody_fenced
	done
}

if [ ! -d "$(released_dir "$VT_RELEASE")" ]; then
	skip "there is no package of the previous release for $VT_RELEASE"
	exit 0
fi
need "both hosts have the previous package" released_put
before=$(kept)
both_get "going back" "apt-get install --allow-downgrades ./previous/vmtwin_*.deb"
both_get upgrade "apt-get install ./vmtwin_*.deb"
check "the configuration is as it was" are_equal "$before" "$(kept)"
