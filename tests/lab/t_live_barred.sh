# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# The destination of a live move is banned or put in standby meanwhile. The VM ends up where it was, and is never left off.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"

pcs_on() { on "$1" timeout 60 pcs "${@:2}"; }
is_free_again() {
	pcs_on host1 resource clear vm1 && pcs_on host1 node unstandby --all && lift_limits && is_quiet &&
		pcs_on host1 resource cleanup && is_quiet && becomes_green
}

# own_move_ends WHY PCS-WORD...
own_move_ends() {
	local typed
	set_speed "$from" 2 || return 1
	on "$from" timeout 200 vmtwin move vm1 >"$lab_dir/move.out" 2>&1 &
	typed=$!
	wait_for 60 is_copying "$from" && pcs_on "$from" "${@:2}" && ! wait "$typed" || return 1
	cat "$lab_dir/move.out"
	grep -q "was not moved: $1" "$lab_dir/move.out" && ! grep -q -e --restart "$lab_dir/move.out"
}

# The wrong host was put in standby, and that is corrected.
correct() { pcs_on "$from" node unstandby "$from" && pcs_on "$from" node standby "$to"; }
is_back() { wait_for 300 vm_runs_on "$from" && wait_for 300 on "$from" pgrep -f 'guest=vm1,' && is_quiet && goes_on 10 "$start_limit_s" && has_one_qemu; }

corrected_during_the_copy() {
	local began failed starts
	began=$(now_ms) failed=$(failures) starts=$(boots)
	set_speed "$from" 1 && pcs_on "$from" node standby "$from" && wait_for 60 is_copying "$from" && correct &&
		wait_for 60 has_said "$from" "$began" "the live move has ended, and the VM stays here: $to is in standby" &&
		wait_for 60 has_said "$from" "$began" 'its guest has [0-9][0-9][0-9] s to shut down' &&
		wait_for "$start_limit_s" eval '[ "$(boots)" != "$starts" ]' && is_back && [ "$failed" = "$(failures)" ] || { tell_state; return 1; }
}

# An earlier migration in the same direction makes Pacemaker forget this one. migrate_to waits for the stopped vmtwind's score.
after_the_hand_over() { # COMMAND; sets began
	local vmtwind code
	pcs_on "$from" resource move vm1 "$to" && is_quiet && becomes_green && pcs_on "$from" resource move vm1 "$from" && is_quiet && becomes_green || return 1
	began=$(now_ms) vmtwind=$(service_pid "$to" vmtwind)
	set_speed "$from" 2 && pcs_on "$from" node standby "$from" && wait_for 60 is_copying "$from" && on "$to" kill -STOP "$vmtwind" || return 1
	set_speed "$from" 1000 && wait_for 60 has_said "$from" "$began" 'the VM is moved live' && "$1"
	code=$?
	on "$to" kill -CONT "$vmtwind" && return $code
}

corrected_after_the_hand_over() {
	after_the_hand_over correct || return 1
	is_back && ! has_said "$from" "$began" 'the VM does not start' && ! has_said "$to" "$began" 'its guest has [0-9][0-9] s to' ||
		{ tell_state; return 1; }
}

# The destination's vmtwind stays silent until Pacemaker starts the VM where it was.
start_begins() { pcs_on "$from" node unstandby "$from" && wait_for 60 on "$from" pgrep -f 'vmtwin/vm start' && let_run 3; }
arrival_is_told_late() {
	after_the_hand_over start_begins && wait_for 90 has_said "$from" "$began" 'is asked to look for it' && is_quiet &&
		! has_said "$from" "$began" 'the VM does not start'
}

from=$(vm_host)
to=$(other "$from")
check "a ban ends vmtwin's move, and the guest keeps running" keeps_running "$from" own_move_ends "vm1 is banned from $to" resource ban vm1 "$to"
need "... green" is_free_again
check "so does a standby" keeps_running "$from" own_move_ends "$to is in standby" node standby "$to"
need "... green" is_free_again
check "a standby ends Pacemaker's move, and the guest is restarted in order" corrected_during_the_copy
need "... green" is_free_again
check "a VM whose arrival is told late keeps running" keeps_running "$to" arrival_is_told_late
need "... green" is_free_again
to=$from from=$(vm_host)
# The last one: Pacemaker has nothing to promote after it, so the score of the arrival stays, and pcs would refuse a move.
check "a standby that comes after the hand-over does not leave the VM off" corrected_after_the_hand_over
need "... green" is_free_again
check "$(verdict)" nothing_lost
