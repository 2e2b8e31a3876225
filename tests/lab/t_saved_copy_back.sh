# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A person keeps a copy of the unit's definition while the VM is on the overlay of libvirt's snapshot. The overlay is committed, and the
# guest goes on. Later the VM is stopped and the copy is put back. The VM must not start on the overlay that it has left.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

need "an external snapshot" virsh_on host1 snapshot-create-as vm1 update --disk-only --atomic --no-metadata
need "the guest writes to its overlay" goes_on 30
need "the unit has saved that" wait_for 30 is_saved host1
need "the file is copied" on host1 cp "$vm_dir/vm1.xml" /root/vm1.xml
need "the overlay is committed" virsh_on host1 blockcommit vm1 vda --active --pivot --wait
need "the unit has saved that" wait_for 30 is_saved host1
need "the guest writes to the base" goes_on 60
need "the VM is stopped" job host1 stop vm1
need "the copy is put back" on host1 cp /root/vm1.xml "$vm_dir/vm1.xml"
reads=$(founds)
job host1 start vm1 >/dev/null 2>&1 || { pass "the start is refused"; exit; }
need "the guest reads back" read_back $((reads + 1))
check "it goes on with the base" disk_is "$(vm_host)" "$vm_dir/vm1.qcow2"
check "all that it has flushed is there" nothing_lost
