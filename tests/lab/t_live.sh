# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # sourced by run after lib/test.sh
# Live moves by each command, cancelled, and refused. t_live_faults.sh has the faults, t_switchover.sh the moves by a shutdown.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"

# cancelled HOST CMD...: a slow move that was typed on HOST is ended by CMD.
cancelled() {
	local out typed
	out=$(mktemp)
	set_speed "$from" 2 || return 1
	# A shell lets what runs in the background ignore Ctrl-C.
	on "$1" env --default-signal=INT setsid -w vmtwin move vm1 >"$out" 2>&1 &
	typed=$!
	wait_for 30 is_copying "$1" && "${@:2}" || { cat "$out"; return 1; }
	! wait "$typed" && grep -q 'was not moved: it was cancelled' "$out" || { cat "$out"; return 1; }
	rm "$out"
	set_speed "$from" 1000 && has_one_qemu
}
# To libvirt that pause is a part of the migration.
paused_on_the_way() {
	set_speed "$from" 2 || return 1
	on "$to" vmtwin move vm1 --live &
	wait_for 30 is_copying "$from" && virsh_on "$from" suspend vm1 && set_speed "$from" 1000 && wait $! &&
		says 0 running virsh_on "$to" domstate vm1 && becomes_green && on "$to" vmtwin move vm1 --live &&
		set_speed "$from" 1000 # the first limit is back
}
# Each is refused, and leaves the move alone.
others_meddle() {
	is_direct "$to" && says 1 'another move of it is under way' on "$from" vmtwin move vm1 && says 1 'another move' on "$to" vmtwin move vm1 --restart &&
		says 1 'under way .move vm1' on "$to" vmtwin standby && explains "$to" '^the VM: running, and moving live' && press_ctrl_c "$to"
}
moved_when_paused() {
	virsh_on "$from" suspend vm1 && says 1 'paused' on "$to" vmtwin move vm1 && virsh_on "$from" resume vm1 && becomes_green
}
# HOST CMD...: the move's lock is held there, as by a monitor that tidies up, until a second after the command has begun to wait.
beside_a_monitor() {
	on "$1" rm -f /run/vmtwin/vm1.claim /run/monitor-holds # of an earlier test
	on "$1" python3 -c 'import fcntl, os, time
lock = open("/run/vmtwin/vm1.moving", "w")
fcntl.lockf(lock, fcntl.LOCK_EX)
open("/run/monitor-holds", "w")
end = time.time() + 60
while not os.path.exists("/run/vmtwin/vm1.claim") and time.time() < end:
    time.sleep(0.1)
time.sleep(1)' &
	wait_for 30 quiet_on "$1" test -e /run/monitor-holds && "${@:2}" && wait $!
}
press_ctrl_c() { on "$1" bash -c 'kill -INT -- "-$(pgrep -ofx "vmtwin move vm1")"'; }

from=$(vm_host)
to=$(other "$from")
check "explain says beforehand that it moves live" wait_for 20 explains "$to" '^a move: live'
check "... and how long that takes" wait_for 20 explains "$to" '^its time: about [0-9]+ s, for [0-9]+ MiB'
check "a snapshot" virsh_on "$from" snapshot-create-as vm1 before --description 'of the memory too'

need "vmtwin move, typed on the other host" keeps_running "$to" beside_a_monitor "$from" \
	says 0 'moved live to .*paused for [0-9]+ ms' on "$to" timeout "$start_limit_s" vmtwin move vm1 --live
check "... libvirt there knows the snapshot" snapshots_are "$to" before
check "... the definition is saved" wait_for 15 is_saved "$to"
check "... no constraint is left" lacks 'id="cli-' quiet_on host1 cibadmin -Q --scope constraints
need "PRIM and SECOND green" becomes_green
need "pcs resource move" keeps_running "$from" on host1 timeout "$start_limit_s" pcs resource move vm1 "$from"
need "PRIM and SECOND green" becomes_green

check "other commands are refused meanwhile; Ctrl-C leaves it where it was" keeps_running "$from" cancelled "$to" others_meddle
check "... with its snapshot" snapshots_are "$from" before
[ "$VT_SOAK" = no ] || check "so does --cancel" keeps_running "$from" cancelled "$from" says 0 'being cancelled' on "$to" vmtwin move vm1 --cancel
[ "$VT_SOAK" = no ] || check "a guest that is paused on the way runs again there" keeps_running "$from" paused_on_the_way
[ "$VT_SOAK" = no ] || check "a guest that was paused a moment ago is not shut down" keeps_running "$from" moved_when_paused
check "--cancel without a move says so" says 1 'no live move is under way' on "$to" vmtwin move vm1 --cancel
check "the snapshot is deleted" virsh_on "$from" snapshot-delete vm1 before

on "$from" bash -c 'echo "$1" >/run/backup.xml' - \
	"<domainbackup mode='pull'><server transport='tcp' name='127.0.0.1' port='10809'/></domainbackup>"
check "a backup begins" virsh_on "$from" backup-begin vm1 /run/backup.xml
check "status says what that means" wait_for 20 shows "$to" 'no live move: a backup of it is running'
check "--live is refused" keeps_running "$from" says 1 'cannot move live: a backup' on "$to" vmtwin move vm1 --live
check "... also for a standby" says 1 'vm1 cannot move live: a backup.*nothing was changed' on "$to" vmtwin standby "$from" --live
check "the backup ends" virsh_on "$from" domjobabort vm1

need "pcs node standby" keeps_running "$to" on host1 timeout 60 pcs node standby "$from"
check "a move there names what helps" says 1 "vmtwin unstandby $from" on "$to" vmtwin move vm1
check "vmtwin unstandby" on "$to" timeout "$green_limit_s" vmtwin unstandby "$from"
if [ "$VT_SOAK" = yes ]; then
	need "vmtwin standby" keeps_running "$from" says 0 "vm1 moves to $from, live" on "$to" timeout "$start_limit_s" vmtwin standby
	check "vmtwin unstandby" on "$to" timeout "$green_limit_s" vmtwin unstandby "$to"
	need "the cluster is stopped on its host" keeps_running "$to" lab service "$lab_name" "$from" stop pacemaker
	lab service "$lab_name" "$from" start pacemaker
fi
need "PRIM and SECOND green" becomes_green

reads=$(founds) failed=$(failures)
check "--restart" on "$to" timeout "$start_limit_s" vmtwin move vm1 --restart
check "... the guest reads everything back" read_back $((reads + 1))
check "... no failure is counted" test "$failed" = "$(failures)"
check "$(verdict)" nothing_lost
check "no number was acknowledged twice" no_number_twice
