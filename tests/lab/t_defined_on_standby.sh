# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A VM runs on the overlay of libvirt's snapshot, and has moved. A playbook defines it again from its old file on the host that it has
# left. That was defined while the VM ran, so it does not take the VM back when it returns.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

definition host1 >"$world/kept.xml"
need "an external snapshot" virsh_on host1 snapshot-create-as vm1 update --disk-only --atomic
need "the guest writes to its overlay" goes_on 30
reads=$(founds)
need "the VM moves" job host1 move vm1
need "both are green" becomes_green
need "the kept file is defined again on host1" virsh_on host1 define /run/world/kept.xml
need "the guest writes more" goes_on 30
note "$(job host1 status vm1 2>&1)"
need "the VM moves back by a restart" job host2 move vm1 --restart
need "the guest reads back" read_back $((reads + 1))
check "it goes on with the overlay" disk_is host1 "$vm_dir/vm1.update"
check "all that it has flushed is there" nothing_lost
