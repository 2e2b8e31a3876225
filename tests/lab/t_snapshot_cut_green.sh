# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The power fails when libvirt has switched to the snapshot's overlays, and the unit has not saved that yet. Nobody has edited the VM. So
# both hosts become green when the same command has made the snapshot.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

host=$(vm_host) reads=$(founds)
need "other programs flush the system disk" on "$host" bash -c 'while sync -f /srv; do :; done </dev/null >/dev/null 2>&1 &'
need "the power fails in the snapshot" interrupt_job "$host" SnapshotFree "$host" snapshot vm1
need "the VM is taken over" read_back $((reads + 1)) 300
need "the mirror is whole again" becomes_mirrored
need "the same command makes the snapshot" job "$(vm_host)" snapshot vm1
need "both hosts have judged" judged "$(vm_host)"
check "both hosts are green" becomes_green 45
check "they stay so" throughout 20 is_green
