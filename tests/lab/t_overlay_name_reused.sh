# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# libvirt's snapshot has been committed. Before the next update the VM is stopped, the old overlay is deleted, and a snapshot of the same
# name is made. The VM starts on the new overlay, and leaves the snapshot's image alone.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
snapshot() { virsh_on host1 snapshot-create-as vm1 update --disk-only --atomic --no-metadata; }
base_sum() { on host1 cksum "$vm_dir/vm1.qcow2"; }

need "an external snapshot" snapshot
need "the unit has saved that" wait_for 30 is_saved host1
need "the guest writes to its overlay" goes_on 10
need "the overlay is committed" virsh_on host1 blockcommit vm1 vda --active --pivot --wait
need "the VM is stopped" job host1 stop vm1
need "the old overlay is deleted" on host1 rm "$vm_dir/vm1.update"
need "a new snapshot" snapshot
before=$(base_sum) reads=$(founds)
need "the VM is started" job host1 start vm1
need "the guest reads back" read_back $((reads + 1))
need "the guest writes" goes_on 10
check "it runs on the new overlay" disk_is host1 "$vm_dir/vm1.update"
check "the snapshot's image is unchanged" are_equal "$before" "$(base_sum)"
