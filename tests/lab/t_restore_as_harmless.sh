# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# An hour after the snapshot, QEMU removes a checkpoint's bitmap from the snapshot's image, which changes none of the guest's data. A new VM
# that is restored from a later backup can still be reverted, as its original can.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
use_engine borg
need "a checkpoint" virsh_on "$host" checkpoint-create-as vm1 monday
need "a snapshot" job "$host" snapshot vm1
need "an hour passes" on "$host" bash -c 'cd "$1" && touch -d "61 minutes ago" vm1.qcow2 data.qcow2 && date -d "1 hour ago" +%s >vmtwin-snapshot/time' - "$vm_dir"
need "the checkpoint is deleted" virsh_on "$host" checkpoint-delete vm1 monday
back_up
need "the backup becomes a new VM" job "$host" restore vm1 --as copy
need "the original can be reverted" job "$host" revert vm1 --yes
check "so can the new VM" job "$host" revert copy --yes
