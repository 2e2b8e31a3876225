# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A stopped VM is pointed to the image below libvirt's snapshot, but an error in the same edit keeps it from starting. The person gives up,
# and defines it as it was. The guest has never run on the base, so it goes on with the overlay.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

definition host1 | sed "s|</devices>|<interface type='bridge'><source bridge='br-typo'/></interface>&|" >"$world/base.xml"
need "an external snapshot" virsh_on host1 snapshot-create-as vm1 update --disk-only --atomic
need "the guest writes to its overlay" goes_on 30
definition host1 >"$world/overlay.xml"
need "the VM is stopped" job host1 stop vm1
need "it is pointed to the base" virsh_on host1 define /run/world/base.xml
need "the unit has saved that" wait_for 30 is_saved host1
reads=$(founds)
note "$(job host1 start vm1 2>&1)"
need "the guest has not run" are_equal "$reads" "$(founds)"
need "the VM is disabled" job host1 stop vm1
need "the cluster is at rest" settled host1
host=host1
! job host2 status vm1 | grep -q 'host2 *PRIM' || host=host2
need "it is defined as it was" virsh_on "$host" define /run/world/overlay.xml
need "the unit has saved that" wait_for 30 is_saved "$host"
need "the failure is cleared" on host1 crm_resource --cleanup --resource vm1
need "the VM is started" job "$host" start vm1
need "the guest reads back" read_back $((reads + 1))
check "it goes on with the overlay" disk_is "$(vm_host)" "$vm_dir/vm1.update"
check "all that it has flushed is there" nothing_lost
