# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The oldest snapshots of a raw disk that has grown are deleted. One of them has a checkpoint, which a raw image cannot take. Before that, a
# commit by hand has left an image open for writing, so QEMU does not flush it at the end of a merge; the power then fails.

# shellcheck source=SCRIPTDIR/lib/snapshot_line.sh
. "$test_home/lib/snapshot_line.sh"

need "the VM gets a raw disk" restarts_with ''
host=$(vm_host)
need "a snapshot" eval 'set_state 1 && makes "$host" one'
need "the disk grows" job "$host" grow-disk vm1 vdb 64M
need "a snapshot with data beyond the old end" eval 'put 3 && set_state 2 && makes "$host" two'
need "a commit by hand is cancelled" eval 'begins_commit && virsh_on "$host" blockjob vm1 vdb --abort'
need "a snapshot with more data" eval 'put 4 && set_state 3 && makes "$host" three'
need "the spoilt one is deleted" job "$host" snapshot vm1 two --delete
reads=$(founds)
need "the power fails" lab power-cut "$lab_name" "$host"
need "the VM is taken over" is_taken_over "$reads"
check "it and its snapshots have their data" eval 'has 3 4 && has_state 3 && are_intact one three'
host=$(vm_host)

need "the oldest is merged into the raw image" job "$host" snapshot vm1 one --delete
check "the next one is as it was" are_intact three
need "a checkpoint" virsh_on "$host" checkpoint-create-as vm1 night
need "a snapshot after it" eval 'put 5 && set_state 4 && makes "$host" four'
check "the raw image cannot take it" says 1 'checkpoint night.*vmtwin stop vm1.*nothing was changed' job "$host" snapshot vm1 three --delete
need "the VM is stopped" job "$host" stop vm1
check "now the checkpoint ends" says 0 'ends the checkpoint night of disk vdb' job "$host" snapshot vm1 three --delete
need "a revert to the one that is left" eval 'job "$host" revert vm1 --yes && job "$host" start vm1'
check "it has its data" eval 'has 3 4 5 && has_state 4 && are_intact four && has_overlays 1'
