# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --token 3000
# This release stops the VM, and the previous one starts it. A snapshot is made there while the guest still waits at its boot menu, and so has
# written nothing. After a takeover the VM has what the guest has flushed since that snapshot.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"
need_previous_release
need "a disk as virt-install makes it" gets_lazy_disk
new=$(vm_host)
old=$(other "$new")
need "$old gets the previous release" eval 'gets_release "$old" "$previous" && becomes_green'
need "old data" put 1
need "the VM is stopped" job "$new" stop vm1
need "it gets a boot menu that waits" redefine "$new" "s|</os>|<bootmenu enable='yes' timeout='60000'/>&|"
need "the unit has that" wait_for 30 is_saved "$new"
need "the unit goes to $old" eval 'job "$new" standby "$new" && job "$new" unstandby "$new"'
need "the VM is started there" eval 'job "$old" start vm1 && stays_on "$old"'
need "a snapshot" job "$old" snapshot vm1
need "new data" put 2
need "the mirror is whole" becomes_mirrored
note "$(job "$new" status vm1)"
need "the power fails" lab power-cut "$lab_name" "$old"
need "the VM is taken over" wait_for 200 vm_runs_on "$new"
check "it is on the snapshot's overlay" says 0 vmtwin-snapshot- disk_of "$new" vdb
check "it has all data" has 1 2
