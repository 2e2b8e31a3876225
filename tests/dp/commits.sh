# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh
# Commits between two real workers (older.sh): early flushes, and bulk that gives way. Sourced by run.sh.

figure() { answered "$1" figures rc=0 && grep "^reply $1 figures" "$WORK/out" | sed -n "\$s/.* $2=\([0-9]*\).*/\1/p"; } # HOST KEY
flushes_early() { [ "$(figure a early_flushes)" -ge 200 ]; }

# A file's new size is lost unless it was flushed, so each disk shows by itself how far it got. RELEASED: host b has these programs.
both_disks_have_each_commit() {
	local -A PROGRAMS=([b]=${RELEASED:-$BUILD})
	local guest commits n
	workers_up && seq 9000000 >"$WORK/records" || return
	LC_ALL=C dd if="$WORK/records" of="$(mounted a)/log" bs=512 oflag=direct,dsync 2>"$WORK/dd" &
	guest=$!
	wait_for 60 flushes_early || fail "no flush joins an early one" || return
	kill -STOP "${WORKERS[@]}" && worker kill a && worker kill b
	wait $guest
	commits=$(sed -n 's/+0 records out//p' "$WORK/dd")
	for n in a b; do
		disk_loses_power $n && cmp -n $((${commits:?} * 512)) "$WORK/records" "$(data $n)/log" || fail "$n lacks some of $commits commits" || return
	done
}
test_early_flush_outlasts_power_cuts() {
	local round rounds=1
	[ "$VT_SOAK" = no ] || rounds=10
	for ((round = 0; round < rounds; round++)); do
		both_disks_have_each_commit
		workers_end
	done
}

# Prints the milliseconds for so many writes, of which so many percent are followed by a flush.
time_writes() { # COUNT PERCENT
	local began
	began=$(now_ms)
	awk -v n="$1" -v p="$2" 'BEGIN { srand(1); while (n--) print "pwrite -q " n % 256 * 4 "k 4k" (rand() * 100 < p ? "\nfdatasync" : "") }' |
		xfs_io -d "$(mounted a)/disk" >/dev/null && echo $(($(now_ms) - began))
}
on_slow_disks() {
	local before
	health_line "sync 10" | tee "$(host a)/health" >"$(host b)/health"
	before=$(($(figure b disk_requests) - $(figure a disk_requests)))
	say "ms with a flush after 100, 95, 50 and 0 % of the writes:" \
		"$(time_writes 250 100) $(time_writes 150 95) $(time_writes 150 50) $(time_writes 8000 0)"
	[ $(($(figure b disk_requests) - $(figure a disk_requests) - before)) -lt 30 ] || fail "many flushes were in vain"
}
# Each flush of the disks takes 10 ms.
early_flush_costs_little() { on_sick_disks without_reflinks on_slow_disks; }

# ---- beside a neighbour ----

# neighbour_flushes COMMAND...: as replicator/protocol/link/neighbours.c tells it. Then the command is run.
neighbour_flushes() { perl -ne 'print pack "QQ", 1, 1e9 * (split)[0]' /proc/uptime 1<>"$(host a)/run/commits" && "$@"; }
is_paced() { ss -Htni state established | grep -q 'pacing_rate [0-9]*bps/'; }
# Of the connection that sends the most, in ms.
round_trip_is() { test "$(ss -Htni state established | grep -o ' rtt:[0-9]*\|bytes_sent:[0-9]*' | cut -d: -f2 | paste - - | sort -nk2 | awk 'END { print $1 }')" "$@"; }
fills_the_queue() { round_trip_is -gt 15 && ! is_paced; }
has_yielded() { is_paced && round_trip_is -lt 8; }
bulk_gives_way() {
	local IMAGE_MIB=32 FILL=full_image n load
	ip route replace table local local 127.0.0.0/8 dev lo congctl cubic && ip route replace table local local 127.0.0.1 dev lo congctl cubic &&
		workers_up "compress = off" && rm -f "$WORK"/w/[ab]/run/commits || return
	for n in a b; do
		wait_for 30 eval "echo | dd of='$(mounted a)/note' conv=fsync status=none && test -s '$(host $n)/run/commits'" || fail "$n does not tell of a flush" || return
	done
	link_at 200
	fio --name=g --filename="$(mounted a)/disk" --rw=write --bs=1m --ioengine=libaio --iodepth=8 --direct=1 --time_based --runtime=200 >/dev/null &
	load=$!
	wait_for 60 fills_the_queue || fail "bulk alone is held back"
	wait_for 60 neighbour_flushes has_yielded || fail "it does not give way"
	wait_for 60 fills_the_queue || fail "it gives way for ever"
	kill $load
	wait $load
	same_data
}
test_bulk_gives_way_to_commits() { bulk_gives_way; workers_end; }

# ---- ten committers in one image, through QEMU ----

has_committed() { [ "$(wc -l <"$WORK/commits")" -ge "$1" ]; } # COUNT
keeps_commits() { # HOST
	disk_loses_power "$1" && qemu-img convert -O raw "$(data "$1")/g.qcow2" "$WORK/g.raw" && tests/dp/committers.py check "$WORK/g.raw" "$WORK/commits"
}
ten_committers_lose_nothing() { # MODE PREALLOCATION AIO
	local -A PROGRAMS=([b]=${RELEASED:-$BUILD})
	local qemu guest n hosts="a b"
	[ "$1" != async ] || hosts=a
	workers_up "mode = $1" && qemu-img create -q -f qcow2 -o "lazy_refcounts=on,preallocation=$2" "$(mounted a)/g.qcow2" 1G || return
	rm -f "$WORK/nbd" && : >"$WORK/commits"
	qemu-nbd -k "$WORK/nbd" -e 10 -f qcow2 --cache=none --aio="$3" --discard=unmap "$(mounted a)/g.qcow2" 2>/dev/null 9>&- &
	qemu=$!
	wait_for 60 test -S "$WORK/nbd"
	tests/dp/committers.py write "$WORK/nbd" "$WORK/commits" 2>/dev/null 9>&- &
	guest=$!
	wait_for 120 has_committed 150 && ss -HtK state established >/dev/null
	wait_for 120 has_committed $((300 + RANDOM % 300)) || fail "$*: the commits stall"
	say "$*: $(figure a early_flushes) flushes have joined others"
	kill -STOP "${WORKERS[@]}" && worker kill a && worker kill b
	kill -9 $qemu $guest 2>/dev/null
	wait $qemu $guest 2>/dev/null
	for n in $hosts; do
		keeps_commits "$n" || fail "$*: $n lacks some of $(wc -l <"$WORK/commits") commits"
	done
}
test_ten_committers_outlast_power_cuts() {
	local mode image
	for mode in sync semi flush async; do
		for image in "metadata native" "off threads"; do
			# shellcheck disable=SC2086 # words
			ten_committers_lose_nothing "$mode" $image
			workers_end
		done
	done
}
