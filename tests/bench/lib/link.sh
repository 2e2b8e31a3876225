# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # variables are run's
# The network between the hosts: that of a site, and what it carries. Whoever sources this sets in_switch, the words that run a command
# where the bridges are, and host2_port, the name of host2's ports there without the ring's number.

readonly link_port=7999
link_pids=''

switch_ip() { "${in_switch[@]}" ip "$@"; }
sites() { awk '$1 == "site" { print $2 }' "$workloads"; }
link_of() { awk -v site="$1" '$1 == "site" && $2 == site { print $3, $4 }' "$workloads"; } # SITE; prints "MBIT/S US"

# In both networks, slow-link stands between the switch and host2's port.
slow_link_on() { # MBIT/S US
	local ring
	for ring in 0 1; do
		: >"$out/link$ring.log"
		"${in_switch[@]}" "$build/tests/slow-link" "from$ring" "to$ring" "$1" "$2" >"$out/link$ring.log" 2>&1 &
		link_pids="$link_pids $!"
		wait_for 5 grep -q ready "$out/link$ring.log" && switch_ip link add "late$ring" type bridge forward_delay 0 stp_state 0 mcast_snooping 0 &&
			switch_ip link set "from$ring" master "br$ring" up && switch_ip link set "to$ring" master "late$ring" up &&
			switch_ip link set "late$ring" up && switch_ip link set "$host2_port$ring" master "late$ring" || return 1
	done
}

slow_link_off() {
	local ring pid
	[ -n "$link_pids" ] || return 0
	for ring in 0 1; do
		switch_ip link set "$host2_port$ring" master "br$ring" && switch_ip link del "late$ring" || return 1
	done
	for pid in $link_pids; do
		kill "$pid" && wait "$pid"
	done 2>/dev/null
	link_pids=''
}

go_to_site() { # SITE; sets link_mbit, which is 0 without a limit
	local us
	read -r link_mbit us < <(link_of "$1")
	if ! slow_link_off || { [ "$link_mbit" != 0 ] && ! slow_link_on "$link_mbit" "$us"; }; then
		die "can't make the link of $1: see $out/link0.log"
	fi
}

# shellcheck disable=SC2016 # awk's
bytes_to_host2() { "${in_switch[@]}" awk -v port="^$host2_port" '$1 ~ port { sum += $10 } END { printf "%.0f\n", sum }' /proc/net/dev; }

# Less than 100 kB a second go to host2.
link_rests() { # MS: how long it looks
	local before
	before=$(bytes_to_host2)
	outlast "$1"
	[ $(($(bytes_to_host2) - before)) -lt $((100 * $1)) ]
}

# By the product's own link with TLS: mean microseconds of a 4 KiB frame and its acknowledgement, one at a time, and MB/s of large frames.
# The program lies where both hosts see it, wherever the source is.
measure_link() {
	local address listener
	cp "$build/tests/link-bench" "$lab_dir/world/" || return 1
	address=$(on host2 getent ahostsv4 host2 | awk 'NR == 1 { print $1 }')
	on host2 timeout 60 /run/world/link-bench --listen "$address" $link_port &
	listener=$!
	on host1 timeout 60 /run/world/link-bench --connect "$address" $link_port 1 2>/dev/null |
		awk '$1 == 4096 && $4 == 1 { us = $9 } $7 > most { most = $7 } END { print us, most }'
	wait $listener
}
