# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # sourced after lib/test.sh
# A running cluster goes from the default times to timing = fast, as docs/reference/FENCING-DETAILS.md has it, and its guest keeps running.

# What `pcs cluster config update` does where pcsd runs.
token_is_changed() {
	local host
	for host in host1 host2; do
		on "$host" pcs cluster config update totem token=1000 --corosync_conf /etc/corosync/corosync.conf || return 1
	done
	on host1 corosync-cfgtool -R
}
restarts_workers() { on host1 timeout 200 vmtwin standby "$1" && on host1 timeout 200 vmtwin unstandby "$1"; }

goes_faster() { # WHAT, with $starts from before
	need "the token is changed" token_is_changed
	need "the key is set" says 0 'timing takes effect on a host when the unit starts' on host1 timeout 120 vmtwin set vm1 timing=fast
	need "host2's worker is restarted" restarts_workers host2
	check "check says that the old lease is in force" eval 'on host2 timeout 120 vmtwin check | grep "still runs with a lease of 30000"'
	need "host1's worker is restarted" restarts_workers host1
	check "the guest has kept running" test "$starts" = "$(boots)"
	outlast $((2 * lease_ms + 10000)) # until each host has forgotten the other's old lease
	lease_ms=8000 primary=$(vm_host)
	loses "$1, timing = fast, primary cut off" "$primary" lab cut "$lab_name" all "$primary"
}
