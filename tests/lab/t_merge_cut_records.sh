# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The deletion of a snapshot loses its power after the switch, between saving the definition and saving the inventory. The overlay is merged.
# The same command finishes the job, and both hosts are green.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

host=$(vm_host) reads=$(founds)
need "a snapshot" job "$host" snapshot vm1
need "the guest writes" goes_on 10
VT_STEP_AFTER="BlockJobAbort vda" need "the power fails after the switch" interrupt_job "$host" "renameat .inventory.json" "$host" snapshot vm1 --delete
need "the VM is taken over" read_back $((reads + 1)) 300
need "... on the base" disk_is "$(vm_host)" "$vm_dir/vm1.qcow2"
need "the mirror is whole again" becomes_mirrored
need "the same command finishes the job" says 0 'snapshot is deleted' job "$(vm_host)" snapshot vm1 --delete
check "no overlay is left" says_nothing snapshot_files "$(vm_host)"
check "both hosts are green" becomes_green 30
check "$(verdict)" nothing_lost
