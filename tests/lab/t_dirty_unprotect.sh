# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# QEMU dies while a snapshot is deleted, and the VM is taken out of the cluster before its next start. No start of the cluster will repair its
# base any more. The start that unprotect advises, and a merge with virsh, lose nothing.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
need "old data" put 1
need "a snapshot" job "$host" snapshot vm1
need "new data" put 2
need "the deletion is killed" interrupt_job "$host" "GetBlockJobInfo vdb" kill snapshot vm1 --delete
need "its commit has marked the image" eval 'wait_for 60 merge_is_ready "$host" && image_is_dirty'
need "QEMU dies during a maintenance" eval 'maintenance true && is_quiet && qemu_dies "$host"'
need "the VM is to stay off" on "$host" crm_resource --resource vm1 --meta --set-parameter target-role --parameter-value Stopped
need "the maintenance ends" eval 'maintenance false && is_quiet'
need "it is unprotected" says 0 "ordinary VM on $host" job "$host" unprotect vm1
need "it is started" virsh_on "$host" start vm1
check "its base is clean" not image_is_dirty
need "its overlay is merged" virsh_on "$host" blockcommit vm1 vdb --active --wait --pivot
need "the guest writes to another place" put 3
check "all data is unchanged" has 1 2 3
