# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# virt-manager's Save and Run. The guest goes on from its saved memory only if its disks are as they were, and otherwise that memory is kept.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

readonly saves=/var/lib/libvirt/qemu/save
aside_count() { quiet_on "$host" find "$saves" -path '*set-aside*' -type f | wc -l; }
is_noticed() { quiet_on "$host" python3 -c "import os; os.getxattr('$saves/vm1.save', 'user.vmtwin.disks')"; }
# The monitor goes on while the cluster does not manage the VM.
is_saved_and_stays_off() {
	on "$host" crm_resource --resource vm1 --meta --set-parameter is-managed --parameter-value false && is_quiet &&
		virsh_on "$host" managedsave vm1 && wait_for 60 is_noticed
}
is_managed_again() { on "$host" crm_resource --resource vm1 --meta --delete-parameter is-managed; }

need "a disk as virt-install makes it" gets_lazy_disk
need "it has data, and is marked as dirty" put 1
host=$(vm_host) reads=$(founds)

need "the VM is saved" virsh_on "$host" managedsave vm1
check "it goes on from its memory" wait_for 90 says 0 'goes on from its saved memory' job "$host" log vm1
check "... without a boot" eval 'goes_on 10 && are_equal "$reads" "$(founds)" && becomes_green'

need "it is saved again" is_saved_and_stays_off
need "a disk is changed, and keeps its time" on "$host" bash -c 'touch -r "$1" /tmp/time && truncate -s +64K "$1" && touch -r /tmp/time "$1"' - "$image"
need "the cluster starts it" is_managed_again
check "it boots" eval 'read_back $((reads + 1)) 120 && nothing_lost && becomes_green'
check "its memory is set aside" are_equal 1 "$(aside_count)"

need "it is saved once more" is_saved_and_stays_off
need "it is to stay off" eval 'on "$host" crm_resource --resource vm1 --meta --set-parameter target-role --parameter-value Stopped && is_managed_again && is_quiet'
need "a disk is written to" on "$host" qemu-io -c 'write -P 2 16M 1M' "$image"
check "the memory is set aside before anybody could start from it" wait_for 120 eval '[ "$(aside_count)" = 2 ]'
need "it is run by hand" eval 'virsh_on "$host" start vm1 && read_back $((reads + 2)) 120'
check "the cluster takes it over" wait_for 200 says 0 'which takes it over' job "$host" log vm1
check "... while it runs" eval 'becomes_green && are_equal $((reads + 2)) "$(founds)" && has 1 2 && nothing_lost'
