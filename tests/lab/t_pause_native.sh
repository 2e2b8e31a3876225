# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Lab: --qdevice
# Fencing: vmtwin
# Lease: short
# Guest: debian
# As t_pause_long.sh, with io='native' and no I/O thread. A held write can block this QEMU's main thread, so it has to be handed back
# before QEMU can stop the guest's clock.

# shellcheck source=SCRIPTDIR/lib/pause.sh
. "$test_home/lib/pause.sh"
# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

need "the disk gets that" redefine host1 "$to_native_io"
need "the VM is restarted" on host1 timeout 200 vmtwin restart vm1
need "it writes" goes_on 5 120
need "guests are paused" pauses_are_configured
outlasts_ten_minutes
