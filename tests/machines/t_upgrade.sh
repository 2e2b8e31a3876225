# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# After: readme
# The pair goes back to the package of the previous release, and is upgraded again by the lines of the guide, while the VM runs.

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

guide_lines() { lines_of docs/guide/HOSTS.md "$1" | sed 's/  *#.*//'; } # SECTION

updates() { # HOST LINE
	need "$scenario: it ends well" says 0 'Both hosts are updated' host "$1" "timeout 1500 $2 --yes"
	settled
	check "$scenario: the guest has kept its boot" live_move
	check "$scenario: nobody was fenced" nobody_fenced
}

gets_package() { # WHAT HOST LINE
	scenario "$1: $2 gets the package"
	need "$scenario: apt-get ends well" type_line "$2" "$3"
	settled
	check "$scenario: the VM never stopped" same_vm
	check "$scenario: nobody was fenced" nobody_fenced
}

goes_back() {
	local host
	for host in host2 host1; do gets_package "going back" $host "cd previous && yes | $(guide_lines going_back)"; done
	for host in "$(other "$(vm_host)")" "$(vm_host)"; do
		scenario "going back: $host gets a new worker"
		need "$scenario: it ends well" type_line "$host" "vmtwin standby $host --live && vmtwin unstandby $host"
		settled
		check "$scenario: nobody was fenced" nobody_fenced
	done
}

# The site's own program for updates installs nothing, so the releases stay mixed until both hosts have the package.
upgrades() {
	local host install update setup check
	{ read -r install && read -r update && read -r setup && read -r check; } < <(guide_lines a_new_release_of_vmtwin)
	for host in host1 host2; do printf '#!/bin/sh\n' | on "$host" install -m 700 /dev/stdin /etc/vmtwin/update; done
	gets_package upgrade host2 "$install"
	for host in host1 host2; do
		scenario "mixed releases: an update typed on $host"
		updates $host "$update"
	done
	gets_package upgrade host1 "$install"
	scenario "upgrade: the update"
	updates host1 "$update"
	rm "$lab_dir"/host[12]/etc/vmtwin/update
	type_step upgrade both "$setup --yes" && type_step upgrade both "$check"
}

if [ ! -d "$(released_dir "$VT_RELEASE")" ]; then
	skip "there is no package of the previous release for $VT_RELEASE"
	exit 0
fi
need "both hosts have the previous package" released_put
before=$(kept)
goes_back
upgrades
check "the configuration is as it was" are_equal "$before" "$(kept)"
