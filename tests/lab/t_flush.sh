# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced by run after lib/test.sh
# Mode flush. The guest reports a record when it has flushed it, so the oracle's usual verdict is this mode's promise (S1F).

# cut_survived WHAT READS
cut_survived() {
	check "$1: the VM reads back" read_back $(($2 + 1)) 150 || exit
	check "$1: its file system is clean, $(verdict)" nothing_lost || exit
	check "$1: PRIM and SECOND green" becomes_green || exit
	check "$1: both hosts say flush" mode_becomes flush || exit
}

starts="$(boots) $(vm_host)"
check "flush in one file: it stays in sync" says 0 "until host2 has the same" on host1 vmtwin mode vm1 flush
check "... and in the other one" says 0 "works in mode flush" on host2 vmtwin mode vm1 flush
need "... both hosts say flush" mode_becomes flush
check "the VM goes on" goes_on 100
check "... and never stopped" test "$starts" = "$(boots) $(vm_host)"
check "explain says what a failure would cost" explains "$(other "$(vm_host)")" 'nothing is lost that its guest has flushed'

cuts=$(short_or_long 1 20)
for ((i = 1; i <= cuts; i++)); do
	victim=$(vm_host) reads=$(founds)
	random_pause 4
	# Every other time the link fails first: writes are ahead then, and their flush must not be answered.
	((i % 2 == 0)) || { drop_ports "$data_ports" && let_run 1; }
	need "cut $i/$cuts: power cut of $victim" lab power-cut "$lab_name" "$victim"
	mend_ports
	cut_survived "cut $i/$cuts" "$reads"
done
check "the log says what was kept" says 0 'every write that the guest had flushed' on "$(vm_host)" vmtwin log vm1

cuts=$(short_or_long 0 10)
for ((i = 1; i <= cuts; i++)); do
	first=host$((1 + RANDOM % 2)) reads=$(founds)
	random_pause 4
	need "both, cut $i/$cuts" cut_both
	need "... they boot" eval "lab boot $lab_name $first && lab boot $lab_name $(other $first)"
	cut_survived "both, cut $i/$cuts" "$reads"
done

if [ "$VT_SOAK" = yes ]; then
	starts=$(boots)
	check "a live move" on host1 timeout 120 vmtwin move vm1 --live
	check "... the guest goes on" eval "goes_on && [ $starts = \$(boots) ]"
fi
check "back to sync" on host1 timeout 120 vmtwin set vm1 mode=sync
check "... both hosts say so" mode_becomes sync
