# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Lab: --qdevice
# Fencing: vmtwin
# Lease: short
# Guest: debian
# As t_pause_long.sh, with the lab's io='native'. A held write can block this QEMU's main thread. The guest's clock then runs on, and its
# watchdog fires (docs/reference/FENCING-DETAILS.md). So this fails now and then, until a pause frees that thread.

# shellcheck source=SCRIPTDIR/lib/pause.sh
. "$test_home/lib/pause.sh"

need "guests are paused" pauses_are_configured
outlasts_ten_minutes
