# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A disk that is left out of snapshots is copied to another image while the VM has a snapshot. A revert leaves that disk as it is, or is
# refused.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

need "the VM gets such a disk" restarts_with "s|<disk type='file'><driver type='raw'|<disk type='file' snapshot='no'><driver type='raw'|"
need "state 1" on_vdb "write -P 1 0 64k"
need "a snapshot" job host1 snapshot vm1
need "the disk is copied" virsh_on host1 blockcopy vm1 vdb "$vm_dir/data.qcow2" --format qcow2 --transient-job --wait --pivot
need "the unit has saved that" wait_for 30 on host1 grep -q data.qcow2 "$vm_dir/.inventory.json"
need "state 2" eval 'on_vdb "write -P 2 0 64k" && on_vdb flush'
reads=$(founds)
said=$(job host1 revert vm1 --yes 2>&1) || { check "a refusal changes nothing" says 0 'nothing was changed' echo "$said"; exit; }
note "$said"
need "the guest reads back" read_back $((reads + 1))
check "the disk has kept its data" on host1 qemu-io -r -U -c "read -q -P 2 0 64k" "$(disk_of host1 vdb)"
