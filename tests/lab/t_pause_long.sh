# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Lab: --qdevice
# Fencing: vmtwin
# Lease: short
# Guest: debian
# A guest with its root file system on the mirror, and errors=remount-ro, outlasts ten minutes without the switch.

# shellcheck source=SCRIPTDIR/lib/pause.sh
. "$test_home/lib/pause.sh"

need "guests are paused" pauses_are_configured
starts=$(boots) lines=$(wc -l <"$console")
need "the switch goes" switch_goes host1
let_run 600
need "it returns, and the guest writes" switch_returns
check "and still does after a while" goes_on 200
check "it is the same boot" test "$(boots)" = "$starts"
check "its kernel and systemd have noticed nothing" lacks 'rror|read-only|lockup|stall|blocked for|atchdog' tail -n +"$lines" "$console"
