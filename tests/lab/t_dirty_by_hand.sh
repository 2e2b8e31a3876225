# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# QEMU dies during a commit, and the cluster stops the VM. A person starts it with virsh, so that no start or monitor of the cluster sees its
# base. A commit is then refused or harmless.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
need "old data" put 1
need "an external snapshot" virsh_on "$host" snapshot-create-as vm1 night --disk-only --atomic --no-metadata --diskspec vda,snapshot=no
need "new data" put 2
need "a commit has marked the image" eval 'begins_commit && image_is_dirty'
need "QEMU dies during a maintenance" eval 'maintenance true && is_quiet && qemu_dies "$host"'
need "the VM is to stay off" on "$host" crm_resource --resource vm1 --meta --set-parameter target-role --parameter-value Stopped
need "the maintenance ends" eval 'maintenance false && is_quiet'
need "a person starts it" virsh_on "$host" start vm1
let_run 15
virsh_on "$host" blockcommit vm1 vdb --active --wait --pivot >/dev/null 2>&1
need "the guest writes to another place" put 3
check "all data is unchanged" has 1 2 3

need "another snapshot" virsh_on "$host" snapshot-create-as vm1 noon --disk-only --atomic --no-metadata --diskspec vda,snapshot=no
need "more data" put 4
need "another commit has marked an image" eval 'begins_commit && qemu_dies "$host"'
need "a person starts it again" wait_for 30 virsh_on "$host" start vm1
check "repair-disks sends nobody to a backup for that" lacks 'from a backup' eval 'job "$host" repair-disks vm1; :'
