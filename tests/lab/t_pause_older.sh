# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Lab: --qdevice
# Fencing: vmtwin
# Lease: short
# Guest: calm
# A cluster pauses its guests, and host2 has gone back to release 0.3.0, which cannot. Each host takes over from the other one.

# shellcheck source=SCRIPTDIR/lib/pause.sh
. "$test_home/lib/pause.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"
readonly release=2dccc576

need_release $release
need "guests are paused" pauses_are_configured
need "standby of host2" on host1 timeout 100 vmtwin standby host2
need "host2 gets the release" replace_programs host2 "$build/tree-$release"
need "unstandby of host2" on host1 timeout 100 vmtwin unstandby host2
need "PRIM and SECOND green" becomes_green

starts=$(boots)
need "the switch goes" switch_goes host1
need "it returns" switch_returns
check "the same boot goes on" test "$(boots)" = "$starts"

for host in host1 host2; do
	starts=$(boots) reads=$(founds)
	need "$host is cut off" lab cut "$lab_name" all "$host"
	need "the other host takes over" read_back $((reads + 1)) 180
	if [ "$host" = host1 ]; then check "its guest is paused" is_held host1; else check "its guest is ended" qemu_gone host2; fi
	need "$host returns" switch_returns
	check "it has no guest" qemu_gone "$host"
	check "the successor was not restarted" test "$(boots)" = $((starts + 1))
done
check "$(verdict)" nothing_lost
