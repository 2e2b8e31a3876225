# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lab: --sick-disks
# Guest: calm
# One sector of the secondary can't be read, and while that host is away the guest writes beside it. The resync overwrites the sector.

# shellcheck source=SCRIPTDIR/lib/sick.sh
. "$test_home/lib/sick.sh"
sick_begins
need "an image that is seldom read" put_cold
need "$second goes into standby" on "$primary" timeout 120 vmtwin standby "$second"
need "a sector goes bad there" spoil "$second"
need "the next sector is written" on "$primary" dd if=/dev/urandom of="$vm_dir/$cold" bs=4k seek=$((sector / 4096 + 1)) count=1 oflag=direct conv=notrunc,fsync
check "$second returns and catches up" on "$primary" timeout 60 vmtwin unstandby "$second"
check "PRIM and SECOND green" becomes_green 15
check "$second has those bytes again" reads_sector "$second" "$store/data"
check "the VM never stopped" never_stopped
