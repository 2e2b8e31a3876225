# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The deletion of a snapshot is killed, and a person finishes its commit with virsh, which does not pause the guest. The host fails before the
# agent has saved the switch. The other host does not start the VM on the overlay, which would hide what the guest has written since.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
is_overwritten() { on "$(vm_host)" qemu-io -r -U -c "read -q -P 3 16M 1M" "$(disk_of "$(vm_host)" vdb)"; }
is_refused() { on "$to" grep -q "unclear which image of disk vdb" /var/log/vmtwin/vm1.log; }

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
to=$(other "$host")
need "a snapshot" job "$host" snapshot vm1
need "new data" put 2
need "the deletion is killed" interrupt_job "$host" "GetBlockJobInfo vdb" kill snapshot vm1 --delete
need "its commit goes on" wait_for 60 merge_is_ready "$host"
need "the agent is too late" hold_records "$host"
need "... for the switch" virsh_on "$host" blockjob vm1 vdb --pivot
need "the guest overwrites the new data" eval 'on_vdb "write -P 3 16M 1M" && on_vdb flush'
need "the power fails" lab power-cut "$lab_name" "$host"
need "the other host decides" wait_for 200 eval 'is_refused || vm_runs_on "$to"'
check "the start is refused, or the VM has the guest's last data" eval 'is_refused || is_overwritten'
