# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --token 3000
# The previous release makes a snapshot, and its host loses power in the middle of a revert. The same command finishes that on this release.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"
need_previous_release
need "a disk as virt-install makes it" gets_lazy_disk
new=$(vm_host)
old=$(other "$new")
need "$old gets the previous release" eval 'gets_release "$old" "$previous" && becomes_green'
need "the VM moves there" eval 'job "$new" move vm1 --live && becomes_green'
need "old data" put 1
need "a snapshot" job "$old" snapshot vm1
need "new data" put 2
need "the power fails in the revert" interrupt_job "$old" "qemu-img create" "$old" revert vm1 --yes
need "$new has the unit" wait_for 200 explains "$new" '^state: PRIM'
need "the mirror is whole" becomes_mirrored
check "the same command finishes the revert" job "$new" revert vm1 --yes || { note "$(job "$new" start vm1 2>&1)"; exit; }
check "the disk has the snapshot's data" eval 'has 1 && not has 2'
