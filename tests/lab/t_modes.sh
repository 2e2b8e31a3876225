# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# The mode of a running unit: changed without a stop, agreed by both hosts, the same after a power cut. In mode semi a power
# cut of the primary loses nothing that its guest was told of.

starts="$(boots) $(vm_host)"
check "mode sync at first" mode_is sync
check "semi in one file: it stays in sync" says 0 "until host2 has the same" on host1 vmtwin mode vm1 semi
check "... both hosts say sync" mode_is sync
check "... and status says why" shows host1 'vm1 +host1.*works in mode sync'
check "semi in the other one" says 0 "works in mode semi" on host2 vmtwin mode vm1 semi
check "... both hosts say semi" mode_becomes semi || exit
check "the VM goes on" goes_on 100
check "... and never stopped" test "$starts" = "$(boots) $(vm_host)"

[ "$VT_SOAK" = yes ] && cuts=20 || cuts=1
for ((i = 1; i <= cuts; i++)); do
	victim=$(vm_host)
	reads=$(founds)
	random_pause 4
	check "semi, cut $i/$cuts: power cut of $victim" lab power-cut "$lab_name" "$victim" || exit
	check "semi, cut $i/$cuts: the VM reads back" read_back $((reads + 1)) || exit
	check "semi, cut $i/$cuts: $(verdict)" nothing_lost || exit
	check "semi, cut $i/$cuts: $victim is back as SECOND green" becomes_green || exit
	check "semi, cut $i/$cuts: both hosts say semi again" mode_becomes semi || exit
done

victim=$(other "$(vm_host)")
check "power cut of the secondary" lab power-cut "$lab_name" "$victim"
check "... the VM goes on" goes_on 50 || exit
check "... $victim is back as SECOND green" becomes_green || exit

starts="$(boots) $(vm_host)"
check "sync in one file counts at once" says 0 "works in mode sync" on host2 vmtwin mode vm1 sync
check "... both hosts say sync" mode_becomes sync
check "sync in the other one" says 0 "works in mode sync" on host1 vmtwin mode vm1 sync
check "the VM goes on" goes_on 50
check "... and never stopped" test "$starts" = "$(boots) $(vm_host)"
check "$(verdict)" nothing_lost
