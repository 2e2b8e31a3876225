# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# After a snapshot, the VM gets a disk outside the unit, as virt-manager makes it. A revert removes that disk from the VM, which then starts.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
readonly added=/var/lib/libvirt/images/vm1-1.raw

host=$(vm_host)
need "a snapshot" job "$host" snapshot vm1
need "an image in the default pool" on "$host" truncate -s 16M $added
need "the VM gets it" virsh_on "$host" attach-disk vm1 $added vdb --cache none --persistent
need "the unit has that definition" wait_for 30 is_saved "$host"
check "the VM is reverted and started" job "$host" revert vm1 --yes
check "both hosts are green" becomes_green 30
