# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A host fails during a `virsh blockcommit` that the inventory knows. Before the switch, the other host starts the VM on the overlay.
# After it, the overlay would hide what the guest has written since, although the agent has not saved the switch any more.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
readonly overlay=$vm_dir/data.night

commit_is_recorded() { begins_commit && wait_for 30 on "$host" grep -q "\"job\":.*data.qcow2" "$vm_dir/.inventory.json"; }
overwrite() { on_vdb "write -P 3 16M 1M" && on_vdb flush; }
is_overwritten() { on "$(vm_host)" qemu-io -r -U -c "read -q -P 3 16M 1M" "$(disk_of "$(vm_host)" vdb)"; }

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host) reads=$(founds)
need "old data" put 1
need "an external snapshot" virsh_on "$host" snapshot-create-as vm1 night --disk-only --atomic --no-metadata --diskspec vda,snapshot=no
need "new data" put 2
need "a commit is known to run" commit_is_recorded
need "the power fails" lab power-cut "$lab_name" "$host"
need "the VM is taken over" is_taken_over "$reads"
host=$(vm_host)
check "... on the overlay, with all data" eval 'are_equal "$overlay" "$(disk_of "$host" vdb)" && has 1 2'

need "the commit is repeated" commit_is_recorded
need "the agent is too late" hold_records "$host"
need "... for the switch" virsh_on "$host" blockjob vm1 vdb --pivot
need "the guest overwrites the new data" overwrite
need "the power fails" lab power-cut "$lab_name" "$host"
host=$(other "$host")
need "the start is refused with the reason" wait_for 200 says 0 "unclear which image of disk vdb" on "$host" cat /var/log/vmtwin/vm1.log
need "a person names the base" job "$host" force-start vm1 --image "$image" --yes
need "the VM runs" wait_for 120 vm_host
check "... with the guest's last data" eval 'has 1 && is_overwritten'
