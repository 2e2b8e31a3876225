# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lab: --sick-disks
# Guest: calm
# Lease: short
# A disk hangs for 20 s, while further writes keep arriving as from any busy guest.
# No host is switched off, and the VM goes on.

# shellcheck source=SCRIPTDIR/lib/sick.sh
. "$test_home/lib/sick.sh"
keep_writing() { # SECONDS
	on "$primary" bash -c 'for i in $(seq $(($2 * 4))); do
		dd if=/dev/zero of="$1" bs=4k seek=$((i * 16)) count=1 oflag=direct conv=notrunc status=none & sleep 0.25; done; wait' - "$vm_dir/$cold" "$1"
}

for who in secondary primary; do
	sick_begins
	need "a second image" put_cold
	keep_writing 22 >/dev/null 2>&1 &
	writer=$!
	let_run 2
	stall_begin
	if [ $who = primary ]; then disk_hangs "$primary" 20; else disk_hangs "$second" 20; fi
	wait $writer
	need "$who: the guest writes again" goes_on 20 "$start_limit_s"
	stall_within "$who" 20000
	need "$who: PRIM and SECOND green" becomes_green
	check "$who: nobody was fenced" nobody_fenced
	check "$who: the VM never stopped" never_stopped
	check "$who: $(verdict)" nothing_lost
done
