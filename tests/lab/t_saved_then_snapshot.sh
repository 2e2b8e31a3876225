# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A snapshot is made of a VM that is saved. The guest must not go on with the images that now belong to the snapshot.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

host=$(vm_host)
is_noticed() { quiet_on "$host" python3 -c "import os; os.getxattr('/var/lib/libvirt/qemu/save/vm1.save', 'user.vmtwin.disks')"; }
meta() { on "$host" crm_resource --resource vm1 --meta "$@"; }
sum_of_base() { quiet_on "$host" sha256sum "$store/data/vm1.qcow2"; }

need "the VM is saved while the cluster leaves it alone" eval 'meta --set-parameter is-managed --parameter-value false && is_quiet &&
	virsh_on "$host" managedsave vm1 && wait_for 60 is_noticed'
need "it is to stay off" eval 'meta --set-parameter target-role --parameter-value Stopped && meta --delete-parameter is-managed && is_quiet'
need "a snapshot is made" virsh_on "$host" snapshot-create-as vm1 before --disk-only --atomic
before=$(sum_of_base)
need "the VM is started" eval 'job "$host" start vm1 && goes_on 20'
check "it writes to the overlay" not disk_is "$host" "$vm_dir/vm1.qcow2"
check "the snapshot is unchanged" are_equal "$before" "$(sum_of_base)"
