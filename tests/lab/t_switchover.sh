# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Hand-over while both hosts are up: by moving the promoted role (no resync: both stay in step) and by standby.
# The unit is configured without live moves, so the VM is shut down and started; at the end it is converted.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"

move_to() { on host1 timeout "$start_limit_s" pcs resource move vm1-mirror-clone "$1" --promoted; }
clear_move() { on host1 timeout 60 pcs resource clear vm1-mirror-clone; }
resyncs() { quiet_on "$1" grep -ciE 'resync|catching up' /var/log/vmtwin/vm1.log; }

# in_order LINE: what the guest said after that line of its console: it was asked to shut down, did all that belongs to it, and was
# started once.
in_order() {
	local said
	said=$(tail -n "+$(($1 + 1))" "$console" | tr -d '\r' | grep -oE '^(BOOT|SHUTDOWN|HALT)' | paste -sd ' ')
	[ "$said" = "SHUTDOWN HALT BOOT" ] || { echo "the guest said: $said"; return 1; }
}

need "it is configured without live moves" configure_without_live_moves
check "apply leaves that alone" says 0 "Nothing to change" on host1 timeout 120 vmtwin-config apply vm1
from=$(vm_host)
to=$(other "$from")
reads=$(founds)
before="$(resyncs host1) $(resyncs host2)"
check "move from $from to $to" move_to "$to"
check "the VM reads back on $to" read_back $((reads + 1))
clear_move >/dev/null 2>&1
check "$(verdict)" nothing_lost
check "PRIM and SECOND green" becomes_green
check "it runs on $to" test "$(vm_host)" = "$to"
check "no resync was needed" test "$before" = "$(resyncs host1) $(resyncs host2)"

ways=("vmtwin move vm1")
[ "$VT_SOAK" = no ] || ways+=("vmtwin move vm1 $to") # t_tpm.sh names the host too
for way in "${ways[@]}"; do
	reads=$(founds)
	goal=$(other "$(vm_host)")
	# shellcheck disable=SC2086 # words
	check "$way" says 0 "cannot move live: .*vmtwin-config apply --live vm1" on host1 timeout "$start_limit_s" $way
	check "$way: the VM reads back" read_back $((reads + 1)) || exit
	check "$way: it runs on $goal" vm_runs_on "$goal"
	check "$way: PRIM and SECOND green" becomes_green || exit
	check "$way: no constraint is left" lacks 'id="cli-' quiet_on host1 cibadmin -Q --scope constraints
done
check "it stays there" vm_runs_on "$goal"
check "$(verdict)" nothing_lost
to=$goal from=$(other "$goal")

# What people type first.
constraints=$(quiet_on host1 cibadmin -Q --scope constraints)
check "pcs resource move vm1 is refused" says fail "stay on the same node" on host1 timeout 60 pcs resource move vm1 "$from"
check "... and changes nothing" are_equal "$constraints" "$(quiet_on host1 cibadmin -Q --scope constraints)"
check "... explain says what to type" says 0 'run `vmtwin move vm1`' on host1 timeout 15 vmtwin explain vm1

reads=$(founds)
line=$(wc -l <"$console")
check "standby of $to" on host1 timeout 60 pcs node standby "$to"
check "the VM reads back on $from" read_back $((reads + 1))
check "its guest shut down in order, and was started once" in_order "$line"
check "it goes on alone" goes_on 50
check "$(verdict)" nothing_lost
check "end of standby" on host1 timeout 60 pcs node unstandby "$to"
check "$to is back as SECOND green" becomes_green
check "it still runs on $from" test "$(vm_host)" = "$from"

check "it is converted while it runs" keeps_running "$from" on host1 timeout 120 vmtwin-config apply vm1 --live
check "... and can move live" wait_for 20 explains "$from" '^a move: live'
