# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced by run after lib/test.sh
# Guest: database
# Mode sync keeps its promise while the guest's flushes join early ones.

# shellcheck source=SCRIPTDIR/lib/cuts.sh
. "$test_home/lib/cuts.sh"

# The primary's worker has started with its host, or has been secondary since.
flushes_early() {
	quiet_on "$(vm_host)" cat /run/vmtwin-watch/state.json | json_says 'any(.units[].hosts[]; .state == "PRIM" and .figures.early_flushes >= 50)'
}

need "vmtwin-watch runs, which collects the figures" watch_begins
in_use=("flushes join early ones" wait_for 120 flushes_early)
need "${in_use[@]}"
cut_primaries "$(short_or_long 1 20)" "${in_use[@]}"
cut_pairs "$(short_or_long 1 10)" "${in_use[@]}"

starts=$(boots)
check "a live move" on host1 timeout 120 vmtwin move vm1 --live
check "... the guest goes on" eval "goes_on && [ $starts = \$(boots) ]"
check "${in_use[@]}"
