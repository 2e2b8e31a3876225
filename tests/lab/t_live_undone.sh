# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# A ban that has begun a live move is cleared while the memory is on its way, and the destination's new promotion score is late.
# The guest keeps running.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"

undone() {
	local began vmtwind
	began=$(now_ms) vmtwind=$(service_pid "$to" vmtwind)
	set_speed "$from" 2 && on "$from" timeout 60 pcs resource ban vm1 "$from" && wait_for 60 is_copying "$from" &&
		on "$from" timeout 60 pcs resource clear vm1 && on "$to" kill -STOP "$vmtwind" || return 1
	set_speed "$from" 1000 && wait_for 60 has_said "$from" "$began" 'the VM is moved live' && let_run 2
	on "$to" kill -CONT "$vmtwind"
}

for round in 1 2; do
	from=$(vm_host)
	to=$(other "$from")
	check "round $round: the guest arrives on $to, and keeps running" keeps_running "$to" undone
	need "round $round: green" becomes_green
done
check "the speed has no limit again" lift_limits
check "$(verdict)" nothing_lost
