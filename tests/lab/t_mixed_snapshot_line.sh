# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --token 3000
# A host with the previous release takes over a VM that has several snapshots. It runs the VM on its newest data, and harms none of them.

# shellcheck source=SCRIPTDIR/lib/snapshot_line.sh
. "$test_home/lib/snapshot_line.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"

need_previous_release
need "a disk as virt-install makes it" gets_lazy_disk
new=$(vm_host) old=$(second)
need "three snapshots" eval 'put 1 && makes "$new" one && put 2 && makes "$new" two && put 3 && makes "$new" three && put 4'
need "$old gets the previous release" eval 'gets_release "$old" "$previous" && becomes_green'
check "no snapshot is deleted meanwhile" says 1 'nothing was changed' job "$new" snapshot vm1 two --delete
need "the power fails" lab power-cut "$lab_name" "$new"
need "$old takes over" eval 'wait_for 200 vm_runs_on "$old" && becomes_green'
check "the VM has its data" eval 'has 1 2 3 4 && put 5'
check "the new host still lists all" says 0 '^snapshot three of vm1' job "$new" snapshot --list
check "the old one deletes none" says 1 'another program has put an overlay' job "$old" snapshot vm1 --delete
check "... and makes none" says 1 'has a snapshot already' job "$old" snapshot vm1
need "the VM moves back" eval 'job "$old" move vm1 && becomes_green'
need "$old is upgraded" eval 'gets_release "$old" "$build/tree" && becomes_green'
need "a middle one is deleted" job "$old" snapshot vm1 two --delete
check "the VM and the others have their data" eval 'has 1 2 3 4 5 && are_intact one three'
