# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# libvirt's snapshot was committed before the unit had an inventory, as under the previous release, and its overlay is still there. A
# playbook defines the running VM from a file of that time. A takeover goes on with the image that the guest wrote last.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

need "an external snapshot" virsh_on host1 snapshot-create-as vm1 update --disk-only --atomic --no-metadata
need "the guest writes to its overlay" goes_on 30
definition host1 >"$world/kept.xml"
need "the overlay is committed" virsh_on host1 blockcommit vm1 vda --active --pivot --wait
need "the unit has saved that" wait_for 30 is_saved host1
need "the guest writes to the base" goes_on 30
need "the unit has no inventory" on host1 rm "$vm_dir/.inventory.json"
need "it gets one" wait_for 60 on host1 test -e "$vm_dir/.inventory.json"
need "the kept file is defined again" virsh_on host1 define /run/world/kept.xml
need "the unit has saved that" wait_for 30 is_saved host1
need "the hosts have judged" judged host1
note "$(job host1 status vm1 2>&1)"
need "the guest writes more" goes_on 30
reads=$(founds)
need "host1 loses power" lab power-cut "$lab_name" host1
need "the guest reads back" read_back $((reads + 1))
check "it goes on with the base" disk_is host2 "$vm_dir/vm1.qcow2"
check "all that it has flushed is there" nothing_lost
