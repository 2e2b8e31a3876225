# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lab: --qdevice
# Fencing: vmtwin
# Lease: short
# Afterwards: any state
# The primary's only disk dies. corosync and Pacemaker live on from memory, but no program starts. There is a quorum device and no BMC.

# shellcheck source=SCRIPTDIR/lib/sick.sh
. "$test_home/lib/sick.sh"
primary_disk_dies other 150
need "PRIM and SECOND green" becomes_green
primary_disk_dies coordinator 150
