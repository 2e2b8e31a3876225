# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A `virsh blockcopy` within the unit is known to run. It switches, and the host fails before the agent has saved that. The other host does
# not start the VM on the original, which lacks what the guest has written since.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
is_refused() { on "$to" grep -q "unclear which image of disk vdb" /var/log/vmtwin/vm1.log; }

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
to=$(other "$host")
need "old data" put 1
need "a copy" virsh_on "$host" blockcopy vm1 vdb --dest "$vm_dir/compact.qcow2" --format qcow2 --transient-job --wait
need "the inventory knows it" wait_for 30 on "$host" grep -q '"job":.*compact.qcow2' "$vm_dir/.inventory.json"
need "the agent is too late" hold_records "$host"
need "... for the switch" virsh_on "$host" blockjob vm1 vdb --pivot
need "new data" put 2
need "the power fails" lab power-cut "$lab_name" "$host"
need "the other host decides" wait_for 200 eval 'is_refused || vm_runs_on "$to"'
check "the start is refused, or the VM has all data" eval 'is_refused || has 1 2'
