# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A line of snapshots: the oldest, a middle one and the newest are deleted, while the VM runs and while it is off, and the others keep their
# content. A revert to an older one gives the newer ones up.

# shellcheck source=SCRIPTDIR/lib/snapshot_line.sh
. "$test_home/lib/snapshot_line.sh"
readonly note='KB5031 <b>"é"</b> $(x) `y`'

need "the VM gets an NVRAM and a second disk" gets_nvram_and_lazy_disk
host=$(vm_host) second=$(second)
need "state 1" enters 1
need "the first snapshot needs no name" eval 'job "$second" snapshot vm1 && remembers unnamed'
check "a further one does" says 1 'has a snapshot already.*needs a name.*nothing was changed' job "$host" snapshot vm1
need "state 2" enters 2
need "a snapshot with a note" makes "$second" two --note "$note"
check "its name is taken" says 1 'has a snapshot two already.*nothing was changed' job "$host" snapshot vm1 two
need "the disk grows" job "$host" grow-disk vm1 vdb 300M
need "state 3" enters 3
need "a third" makes "$host" three
need "state 4" enters 4
need "a fourth" makes "$host" four
need "state 5" enters 5
check "both hosts show the line" wait_for 30 line_is 'unnamed two three four'
check "... and the note" are_equal "$note" "$(job "$second" status vm1 --json | jq -r '.units[0].snapshots[1].note')"
check "... which the list has too" says 0 '^snapshot two of vm1: made .*KB5031' job "$second" snapshot --list
check "the released key sums them up" eval 'job "$host" status vm1 --json |
	json_says ".units[0] | .snapshot.time == .snapshots[0].time and .snapshot.bytes == ([.snapshots[].bytes] | add)"'
check "a deletion needs a name" says 1 'name the one to delete: unnamed, two, three, four.*nothing was changed' job "$second" snapshot vm1 --delete
check "... that exists" says 1 "no snapshot 'five'.*nothing was changed" job "$second" snapshot vm1 five --delete
check "so does a revert" says 1 "no snapshot 'five'.*nothing was changed" job "$second" revert vm1 five --yes
check "a revert says what it gives up" says 1 'goes back to its snapshot two .*gives up its newer snapshots: three, four.*nothing was changed' \
	eval 'job "$second" revert vm1 two 2>&1 </dev/null | tr "\n" " "; exit "${PIPESTATUS[0]}"'

need "a middle one is deleted while the VM runs" says 0 'snapshot two is deleted' job "$second" snapshot vm1 two --delete
check "... and the others are as they were" eval 'are_intact unnamed three four && has_overlays 3'
need "so is a newest one" eval 'job "$host" snapshot vm1 five && put 9 && job "$host" snapshot vm1 five --delete'
need "so is the oldest" job "$host" snapshot vm1 unnamed --delete
check "... and the others are as they were" eval 'are_intact three four && has_overlays 2'
reads=$(founds)
need "the power fails" lab power-cut "$lab_name" "$host"
need "the VM is taken over" is_taken_over "$reads"
check "it has lost nothing" eval 'nothing_lost && has 1 2 3 4 5 9 && has_state 5'
host=$(vm_host) second=$(second)

need "state 6" enters 6
need "the VM is stopped" job "$host" stop vm1
need "the unit goes to the host whose NVRAM is outdated" eval 'job "$host" standby "$host" && job "$host" unstandby "$host" && becomes_mirrored'
need "a snapshot while it is off" eval 'says 0 "made, while the VM is off" job "$host" snapshot vm1 six && remembers six'
for name in a b c d e; do need "snapshot $name" job "$second" snapshot vm1 $name; done
check "there is a limit" says 1 'a VM can have 8.*vmtwin snapshot vm1 three --delete.*nothing was changed' job "$host" snapshot vm1 f
check "both hosts show all" wait_for 30 line_is 'three four six a b c d e'
need "a revert while it is off" says 0 'gives up its newer snapshots: b, c, d, e' job "$host" revert vm1 a --yes
need "a middle one is deleted" job "$host" snapshot vm1 four --delete
check "... and the others are as they were" eval 'are_intact three six && has_overlays 3'
need "the VM starts" job "$host" start vm1
check "... with its state" eval 'is_in 6 && has 1 2 3 4 5 6'
need "a checkpoint" virsh_on "$(vm_host)" checkpoint-create-as vm1 night
need "state 7, and a snapshot" eval 'enters 7 && job "$host" snapshot vm1 b'
top=$(disk_of "$(vm_host)" vdb)
need "the VM is stopped again" job "$host" stop vm1
need "the checkpoint has a bitmap in the top image" says 0 night on "$(primary)" qemu-img info "$top"
need "the overlay in which it began is merged" job "$host" snapshot vm1 a --delete
check "... and the rest of it does not look whole" lacks night on "$(primary)" qemu-img info "$top"
need "the newest is deleted" job "$host" snapshot vm1 b --delete
check "... and the others are as they were" eval 'are_intact three six && has_overlays 2'
need "the VM starts again" job "$host" start vm1
check "... with its state" eval 'is_in 7 && has 1 2 3 4 5 6 7'

use_engine borg
back_up
need "a backup is restored under another name" job "$host" restore vm1 --as vm2
check "that VM can go back to a later snapshot" job "$host" revert vm2 six --yes
need "it is deleted" job "$host" delete vm2 --yes

need "a revert without a name" job "$host" revert vm1 --yes
check "... goes to the newest" eval 'is_in 6 && has 6 && not has 7 && wait_for 30 line_is "three six"'
need "a revert to the oldest" job "$second" revert vm1 three --yes
check "... has its state, and only it is left" eval 'is_in 3 && has 1 2 3 && not has 4 && has_overlays 1 && wait_for 30 line_is three'
need "the only one is deleted without its name" job "$host" snapshot vm1 --delete
check "nothing is left" eval 'has_overlays 0 && has 1 2 3 && wait_for 30 line_is ""'
need "a snapshot of libvirt" virsh_on "$(vm_host)" snapshot-create-as vm1 night --disk-only --atomic
check "the list names it" wait_for 30 says 0 '^vm1 has 1 snapshot of libvirt' job "$(second)" snapshot vm1 --list
