# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# An aborted commit has ended the way back to the snapshot. A new VM that is restored from a later backup knows that too.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
use_engine borg
need "old data" put 1
need "a snapshot" job "$host" snapshot vm1
need "the old data is overwritten" eval 'on_vdb "write -P 9 8M 1M" && on_vdb flush'
need "a commit by hand" begins_commit
need "the inventory knows it" wait_for 30 on "$host" grep -q '"job":.*data.qcow2' "$vm_dir/.inventory.json"
need "it is aborted" virsh_on "$host" blockjob vm1 vdb --abort
need "the VM cannot be reverted" says 1 'has been written to since the snapshot' job "$host" revert vm1 --yes
back_up
need "the backup becomes a new VM" job "$host" restore vm1 --as copy
check "that cannot be reverted either" says 1 'has been written to since the snapshot' job "$host" revert copy --yes
