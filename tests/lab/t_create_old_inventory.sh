# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A VM is unprotected, and runs under plain libvirt, where its overlay is merged. Then it becomes a unit again by the steps of BY-HAND.md. Its
# directory still has the old inventory. The VM starts with all that its guest has flushed.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
overwrite() { on_vdb "write -P 9 16M 1M" && on_vdb flush; }
is_overwritten() { on "$(vm_host)" qemu-io -r -U -c "read -q -P 9 16M 1M" "$(disk_of "$(vm_host)" vdb)"; }

need "a disk as virt-install makes it" gets_lazy_disk
need "the VM is on host1" stays_on host1
need "an overlay by hand" virsh_on host1 snapshot-create-as vm1 night --disk-only --atomic --no-metadata --diskspec vda,snapshot=no
need "old data" put 1
need "the VM is unprotected" job host1 unprotect vm1
need "the other copy is deleted" on host2 rm -r "$vm_dir" "$store"
need "libvirt starts it" virsh_on host1 start vm1
need "more data" put 2
need "the overlay is merged" virsh_on host1 blockcommit vm1 vdb --active --pivot
need "the guest overwrites its data" overwrite
need "the definition is saved" on host1 bash -c 'umask 077; virsh dumpxml --inactive --security-info vm1 >"$1/vm1.xml"' - "$vm_dir"
need "the VM is switched off" virsh_on host1 destroy vm1
# shellcheck disable=SC2086 # words
need "the unit is made" on_both $create_vm1
need "the cluster gets it" on host1 timeout 300 vmtwin-config apply vm1
wait_for 90 vm_runs_on host1 || { check "the start is refused with the reason" says fail 'two images of disk vdb may be the right one' job host1 status vm1; exit; }
check "it has the guest's last data" is_overwritten
