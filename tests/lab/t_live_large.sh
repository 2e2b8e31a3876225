# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# Lab: --token 3000
# A guest with 6 GiB of used memory moves over a link that needs more than ten minutes for it: by vmtwin move and by pcs node standby.
# The short form has less memory, and so shows only that the test works.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"
# shellcheck source=SCRIPTDIR/lib/narrow.sh
. "$test_home/lib/narrow.sh"
mib=$(short_or_long 256 6144) mbit=80

[ "$(awk '/^MemAvailable/ { print int($2 / 1024) }' /proc/meminfo)" -gt $((2 * mib + 2048)) ] || { skip "it needs $((2 * mib + 2048)) MiB of memory"; exit 0; }

by_vmtwin() { on host1 timeout 3000 vmtwin move vm1 --live; }
by_standby() { on host1 timeout 3000 pcs node standby host1 --wait=2900; }
slowly() { # WAY
	local began=$SECONDS expected
	expected=$(expected_s host1)
	need "$1: the guest moves, and keeps running" keeps_running host2 "by_$1"
	check "$1: that took more than ten minutes for each 6 GiB" test $((SECONDS - began)) -gt $((600 * mib / 6144))
	note "$1: $((SECONDS - began)) s, of $expected s that were expected"
}

need "the guest uses $mib MiB" fill_memory "$mib"
[ "$(vm_host)" = host1 ] || need "it moves to host1" keeps_running host1 by_vmtwin
narrow_to $mbit 1000
slowly vmtwin
need "green" becomes_green
need "it moves back at full speed" keeps_running host1 by_vmtwin
need "green" becomes_green
slowly standby
need "host1 is in service again" on host1 timeout 300 vmtwin unstandby
check "the guest has found its memory unchanged" denies grep -a '^ERROR' "$console"
check "$(verdict)" nothing_lost
note "$(figures "the guest's pause" 'was paused for')"
