# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --token 3000
# The previous release stops a VM that has a snapshot of this release, and an image is copied back below it. This release, whose inventory knows
# that image, does not start the VM on the mixture.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"
gets() { job "$(other "$1")" standby "$1" && replace_programs "$1" "$2" && job "$(other "$1")" unstandby "$1"; } # HOST TREE

need_previous_release
need "a disk as virt-install makes it" gets_lazy_disk
new=$(vm_host)
old=$(other "$new")
need "$old gets the previous release" eval 'gets "$old" "$previous" && becomes_green'
need "Monday's data" put 1
need "Monday's backup" on "$new" qemu-img convert -U -O qcow2 "$image" /run/world/data.qcow2
need "Tuesday's data" put 2
need "a snapshot" job "$new" snapshot vm1
need "Wednesday's data" put 3
need "the VM moves to $old" eval 'job "$new" move vm1 --live && becomes_green'
need "it is stopped" job "$old" stop vm1
need "Monday's image is copied back" on "$old" cp /run/world/data.qcow2 "$image"
need "the unit goes to $new" job "$old" standby "$old"
job "$new" start vm1 >/dev/null 2>&1 || { pass "the start is refused"; exit; }
check "the disk has Tuesday's data, or else not Wednesday's" eval 'has 2 || not has 3'
