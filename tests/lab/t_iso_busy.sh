# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lab: --qdevice
# Fencing: vmtwin
# Lease: short
# With timing = fast, a busy host is not taken for a failed one. VT_MINUTES: how long (60 in the soak, else 1).

memberships() { on host1 grep -c 'A new membership' /var/log/corosync/corosync.log; }
losses() { cat "$lab_dir"/hosts/host[12]/log/vmtwin/vm1.log | grep -c 'left the cluster membership'; }
checked() { on host1 timeout 120 vmtwin check | grep -E "$1"; }

need "its timing is fast" on host1 grep -qx 'timing = fast' /etc/vmtwin/units/vm1.conf
minutes=${VT_MINUTES:-$(short_or_long 1 60)} loops=()
before="$(boots) $(vm_host) $(losses)" formed=$(memberships)
for _ in 1 2; do
	timeout $((minutes * 60)) sh -c 'while :; do :; done' &
	loops+=($!)
done
wait "${loops[@]}"
check "$minutes minutes beside two busy loops: no restart, move or lost host" test "$before" = "$(boots) $(vm_host) $(losses)"
note "corosync has formed $(($(memberships) - formed)) new memberships of both hosts"
check "PRIM and SECOND green" becomes_green
check "it writes" goes_on
check "$(verdict)" nothing_lost
note "$(checked ' delays ')"
check "a vmtwind is held up for 2 s" on host1 bash -c 'pid=$(cat /run/lab/vmtwind.pid); kill -STOP "$pid"; sleep 2; kill -CONT "$pid"'
check "... check says so" wait_for 20 checked '^warning +delays .*too busy'

counted=$(losses) second=$(other "$(vm_host)")
loses "a host that is really lost" "$second" lab cut "$lab_name" all "$second"
check "... is counted" test "$(losses)" -gt "$counted"
