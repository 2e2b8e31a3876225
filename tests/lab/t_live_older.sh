# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# One host has the second release, which knows no live move. Then it is upgraded.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"
readonly release=bafb9f5
readonly old=$build/tree-$release

# installed TREE: the secondary has its programs, and a worker of them.
installed() {
	on "$from" timeout 60 pcs node standby "$to" --wait=50 && replace_programs "$to" "$1" &&
		on "$from" timeout 60 pcs node unstandby "$to" && becomes_green
}

need_release $release
from=$(vm_host)
to=$(other "$from")
why="the unit's worker on $to is of an older release"
need "the unit is configured as by that release" configure_as_released
need "$to has that release" installed "$old"
check "status says why no move is live" wait_for 20 shows "$from" "no live move: $why"
check "the unit is not converted" says 1 "$to is of an older release" on "$from" timeout 120 vmtwin-config apply --live
for goal in "$to" "$from"; do
	reads=$(founds)
	need "a move to $goal says why it is not live" says 0 "cannot move live: $why" on "$from" timeout "$start_limit_s" vmtwin move vm1
	need "... the VM reads back" read_back $((reads + 1))
	check "... on $goal" vm_runs_on "$goal"
	need "... PRIM and SECOND green" becomes_green
done

need "$to is upgraded" installed "$build/tree"
check "the unit is converted" keeps_running "$from" on "$from" timeout 120 vmtwin-config apply vm1 --live
check "it moves live" keeps_running "$to" on "$from" timeout "$start_limit_s" vmtwin move vm1 --live
check "$(verdict)" nothing_lost
