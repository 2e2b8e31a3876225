# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# The data link returns to ring 0 during a live move: in the middle of the copy, and at moments around the move's beginning.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"
readonly ring0_ports="iifname ring0 tcp sport 7790 drop; iifname ring0 tcp dport 7790 drop"

ring_is() { [ "$(quiet_on "$from" vmtwin status vm1 --json | jq -r '.units[0].hosts[0].ring')" = "$1" ]; }
has_spare() { [ "$(quiet_on "$from" ss -Htn state established '( sport 7790 or dport 7790 )' | wc -l)" = 2 ]; }
# As after a boot. A ring that has failed must be good for longer each time, unless the link is a new one.
begin_on_ring1() {
	on "$from" timeout 100 pcs node standby "$to" --wait=90 && drop_ports "$ring0_ports" && on "$from" timeout 200 vmtwin unstandby "$to" &&
		ring_is 1 && mend_ports && wait_for 20 has_spare
}
across_the_return() {
	local typed
	set_speed "$from" 1 || return 1
	on "$from" timeout 300 vmtwin move vm1 --live &
	typed=$!
	wait_for 60 ring_is 0 && wait_for 30 is_copying "$from" && set_speed "$from" 1000 && wait $typed
}

for pause in 0 ${VT_PAUSES:-7 9 10}; do # the link returns 10 s after the spare connection was made
	from=$(vm_host)
	to=$(other "$from")
	need "the data link is on ring 1, and wants back" begin_on_ring1
	let_run "$pause"
	need "a move that begins $pause s later" keeps_running "$to" across_the_return
	need "... green" becomes_green
done
check "the speed has no limit again" lift_limits
check "$(verdict)" nothing_lost
