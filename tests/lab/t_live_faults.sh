# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # sourced by run after lib/test.sh
# Live moves under the guest's writes, every third with a fault: at a random moment of the copy, or when the guest is paused for
# the hand-over. VT_MOVES: how many (200 in the soak, else 2). VT_FAULT and VT_VICTIM choose one kind of fault.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"
moves=${VT_MOVES:-$(short_or_long 2 200)}
# By their command lines. The agent has several processes on each host: one of them is taken.
readonly victims=(qemu-system-x86_64 libvirtd vmtwin-worker vmtwind vmtwin-errands vmtwin/vm vmtwin/vm pacemaker-execd corosync)
readonly faults=(link link kill kill kill kill cut cancel)
readonly missed=$lab_dir/missed

# ---- faults: HOST, and a random number ---------------------------------------------------------------------------------------

fault_link() { drop_ports "$data_ports" && let_run $((2 + $2 % 12)) && mend_ports; }
fault_cut() { lab power-cut "$lab_name" "$1"; }
fault_cancel() { quiet_on "$1" timeout 30 vmtwin move vm1 --cancel || :; } # it may be too late
# QEMU and the agent are on a host for only a part of the move. If they are missed, another fault is drawn.
fault_kill() {
	wait_for 2 kill_one "$1" "$victim" && return
	echo "$1 has no process $victim"
	[[ $victim = qemu-* || $victim = vmtwin/vm ]] && touch "$missed"
}
kill_one() { on "$1" bash -c 'kill -9 "$(pgrep -f "^([^ ]*/)?$1( |$)" | shuf -n1)"' - "$2"; } # HOST VICTIM

moves_begun() { quiet_on "$1" grep -c 'the VM is moving live' /var/log/vmtwin/vm1.log; }
has_begun() { [ "$(moves_begun "$1")" != "$2" ]; }

# ---- a move ------------------------------------------------------------------------------------------------------------------

by_vmtwin() { on "$2" timeout 300 vmtwin move vm1 --live; } # TO, TYPED-ON
by_pacemaker() { on "$2" timeout 60 crm_resource --move --resource vm1 --node "$1"; }
unconstrain() { on host1 timeout 60 crm_resource --clear --resource vm1; }

has_come_to_rest() { is_green && has_one_qemu && vm_host && on host1 timeout 20 crm_resource --wait; }

# with_fault FROM WAY TYPED-ON MOMENT FAULT HOST NUMBER
with_fault() {
	local from=$1 begun typed paused=''
	begun=$(moves_begun "$from")
	if [ "$4" = pause ]; then
		quiet_on "$from" virsh event vm1 lifecycle --timeout 30 >/dev/null &
		paused=$!
	fi
	"by_$2" "$(other "$from")" "$3" &
	typed=$!
	if [ -n "$paused" ]; then
		wait "$paused"
	else
		wait_for 60 has_begun "$from" "$begun" && let_run "$4" || return 1
	fi
	"fault_$5" "$6" "$7" || return 1
	wait "$typed"
	wait_for 300 has_come_to_rest && goes_on 20 "$start_limit_s" || { tell_state; return 1; }
	nothing_lost && no_number_twice
}

# fails_in_copy FROM CMD...: the move is so slow that CMD strikes long before the hand-over.
fails_in_copy() {
	local typed
	set_speed "$1" 2 || return 1
	by_vmtwin "$(other "$1")" "$1" &
	typed=$!
	wait_for 60 is_copying "$1" && "${@:2}" && ! wait "$typed" && set_speed "$1" 1000
}

# The source gives a move up before it has connected. The next move's receiver would wait only 8 s for this one's end.
receiver_ends_soon() { # FROM
	local receives=(on "$(other "$1")" pgrep -f '^[^ ]*vmtwin/vm receive')
	cp "$build/tests/ctl-call" "$world/" && wait_for 30 denies "${receives[@]}" &&
		on "$1" /run/world/ctl-call --worker vm1 move-begin && wait_for 5 "${receives[@]}" && let_run 1 &&
		on "$1" /run/world/ctl-call --worker vm1 move-end && wait_for 5 denies "${receives[@]}"
}

# Three failures in a day keep the VM off a host.
forget_failures() { unconstrain && quiet_on host1 timeout 60 crm_resource --cleanup && is_quiet && goes_on 20 90 && becomes_green; }

need "no failure is counted" forget_failures
from=$(vm_host) || exit
need "the destination does not wait for a move that is over" receiver_ends_soon "$from"
need "the destination's QEMU dies during the copy: the guest keeps running" \
	keeps_running "$from" fails_in_copy "$from" wait_for 30 kill_one "$(other "$from")" qemu-system-x86_64
need "... green" becomes_green

restarts=0 misses=0
for ((n = 1; n <= moves; n++)); do
	from=$(vm_host) || exit
	to=$(other "$from") typed=host$((RANDOM % 2 + 1)) way=vmtwin starts=$(boots)
	[ $((RANDOM % 3)) != 0 ] || way=pacemaker
	if [ $((n % 3)) != 2 ]; then
		need "move $n of $moves: to $to by $way" keeps_running "$to" "by_$way" "$to" "$typed"
		[ $way = vmtwin ] || unconstrain >/dev/null
		need "move $n: green" becomes_green
		continue
	fi
	fault=${VT_FAULT:-${faults[RANDOM % ${#faults[@]}]}} host=host$((RANDOM % 2 + 1)) moment=pause
	victim=${VT_VICTIM:-${victims[RANDOM % ${#victims[@]}]}}
	[ $((RANDOM % 2)) = 0 ] || moment=$((RANDOM % 2)).$((RANDOM % 10))
	[ "$fault" != cancel ] || way=vmtwin
	what=$fault
	[ "$fault" != kill ] || what="kill of $victim"
	need "move $n of $moves: to $to by $way; at $moment: $what on $host" with_fault "$from" $way "$typed" "$moment" "$fault" "$host" $RANDOM
	allowed=2 # by the fault, and by a move that Pacemaker then finishes with a shutdown
	[ "$fault" != cancel ] && [ ! -e "$missed" ] || allowed=0
	check "move $n: the guest was restarted at most $allowed times" test $(($(boots) - starts)) -le $allowed
	[ "$starts" = "$(boots)" ] || restarts=$((restarts + 1))
	need "move $n: failures are forgotten" forget_failures
	if rm "$missed" 2>/dev/null; then
		need "move $n: the kill found nothing, which is rare; once more" test $((++misses)) -le $((4 + moves / 10))
		n=$((n - 1))
	fi
done
reads=$(founds)
need "a restart" restart
check "... reads everything back" read_back $((reads + 1))
check "$(verdict)" nothing_lost
note "$restarts of $(((moves + 1) / 3)) faults restarted the guest"
timely "the guest's median pause" "$(median_ms 'was paused for')" 1000
note "$(figures "the guest's pause, which a fault of the link prolongs by its own length" 'was paused for')"
note "$(figures "of that, the mirror" 'it waited')"
