# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced by run after lib/test.sh
# Mode flush. The guest reports a record when it has flushed it, so the oracle's usual verdict is this mode's promise (S1F).

# shellcheck source=SCRIPTDIR/lib/cuts.sh
. "$test_home/lib/cuts.sh"

starts="$(boots) $(vm_host)"
check "flush in one file: it stays in sync" says 0 "until host2 has the same" on host1 vmtwin mode vm1 flush
check "... and in the other one" says 0 "works in mode flush" on host2 vmtwin mode vm1 flush
need "... both hosts say flush" mode_becomes flush
check "the VM goes on" goes_on 100
check "... and never stopped" test "$starts" = "$(boots) $(vm_host)"
check "explain says what a failure would cost" explains "$(other "$(vm_host)")" 'nothing is lost that its guest has flushed'

cut_primaries "$(short_or_long 1 20)" "both hosts say flush" mode_becomes flush
check "the log says what was kept" says 0 'every write that the guest had flushed' on "$(vm_host)" vmtwin log vm1
cut_pairs "$(short_or_long 0 10)" "both hosts say flush" mode_becomes flush

if [ "$VT_SOAK" = yes ]; then
	starts=$(boots)
	check "a live move" on host1 timeout 120 vmtwin move vm1 --live
	check "... the guest goes on" eval "goes_on && [ $starts = \$(boots) ]"
fi
check "back to sync" on host1 timeout 120 vmtwin set vm1 mode=sync
check "... both hosts say so" mode_becomes sync
