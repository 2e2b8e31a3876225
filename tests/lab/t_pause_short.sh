# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Lab: --qdevice
# Fencing: vmtwin
# Lease: short
# Guest: calm
# The switch of a site with a quorum device is away for longer than the lease. The guest is paused, and the same boot goes on afterwards.

# shellcheck source=SCRIPTDIR/lib/pause.sh
. "$test_home/lib/pause.sh"

need "guests are paused" pauses_are_configured
primary=$(vm_host) starts=$(boots)
need "the switch goes" switch_goes "$primary"
check "status shows the pause" shows "$primary" paused
outlast $((2 * lease_ms))
check "the guest is still paused" is_held "$primary"
check "the other host has not started it" qemu_gone "$(other "$primary")"
need "the switch returns, and the guest writes" switch_returns
check "the same boot goes on, on the same host" goes_on_as "$starts" "$primary"
check "$(verdict)" nothing_lost
