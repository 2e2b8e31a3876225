# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# A resync that an operator watches and slows down: progress in status, JSON, crm_mon and log, and the limit in the unit's file.

limit() { # MBPS, on both hosts; durable, for the next test may cut the power
	local host
	for host in host1 host2; do
		on $host bash -c 'f=/etc/vmtwin/units/vm1.conf; sed -i "/^resync_max_mbps/d" $f && echo "resync_max_mbps = $1" >>$f && sync -f $f' - "$1" || return 1
	done
}
field() { quiet_on "$1" vmtwin status vm1 --json | jq -r ".units[0].hosts[] | select(.host == \"$second\") | .$2 // empty"; } # HOST KEY
moves() { # at a tenth of a megabyte a second, more or less
	local rate
	rate=$(field "$1" bytes_per_s)
	echo "bytes per second: $rate"
	[ "${rate:-0}" -gt 0 ] && [ "$rate" -lt 250000 ]
}
mon_shows_progress() { quiet_on "$primary" crm_mon -1A | grep -qE 'vmtwin.resync-vm1 .*: [0-9]+%, ETA .*, [0-9.]+ of [0-9.]+ [KMG]iB, 0\.[0-9] MiB/s'; }

primary=$(vm_host)
second=$(other "$primary")
# A guest that has only just begun has written too little for a resync that can be watched.
need "there is data for a minute" on "$primary" dd if=/dev/urandom of="$vm_dir/data.raw" bs=1M count=8 conv=fsync status=none
check "a limit of 1 Mbit/s" limit 1
check "$second gives up its copy" on "$second" timeout 60 vmtwin discard-fork vm1 --yes --even-so
for host in "$primary" "$second"; do
	check "status on $host: bytes, rate" wait_for 60 moves "$host"
	check "... for people too" says 1 'resync [0-9]+%, ETA .* of .* [KMG]iB, 0\.[0-9] MiB/s' on "$host" vmtwin status vm1
done
check "crm_mon -A has the progress" wait_for 30 mon_shows_progress
check "the time that is left is told" test -n "$(field "$primary" eta_s)"
check "the VM is not slower for it" goes_on 20
check "no limit" limit 0
check "PRIM and SECOND green, long before" becomes_green
check "the log has the sum" says 0 'resynchronisation: complete after' cat "$lab_dir/hosts/$primary/log/vmtwind.out"
check "the branch is deleted" delete_branch "$second"
check "$(verdict)" nothing_lost
