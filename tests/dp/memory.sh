# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# What a worker's memory does while the guest reads and writes as much as it can (older.sh has the workers). Sourced by run.sh.

resident_mib() { awk '/^VmRSS/ { print int($2 / 1024) }' "/proc/${WORKERS[$1]}/status"; } # HOST

# SECONDS: most of both workers in MiB, looked at ten times a second
most_mib() {
	local end=$((SECONDS + $1)) most=0 now host
	while [ $SECONDS -lt $end ]; do
		for host in a b; do
			now=$(resident_mib $host)
			[ "${now:-0}" -le "$most" ] || most=$now
		done
		let_run 0.1
	done
	echo "$most"
}

full_load() { # SECONDS
	local options="--ioengine=libaio --direct=1 --size=200M --time_based --runtime=$1"
	# shellcheck disable=SC2086 # words
	fio --name=small --filename="$(mounted a)/small" --rw=randrw --bs=4k --iodepth=64 $options --name=large --filename="$(mounted a)/large" \
		--rw=randrw --bs=1M --iodepth=32 $options >"$WORK/fio" 2>&1
}

two_images() { full_file "$1/small" 200 && full_file "$1/large" 200; } # DIRECTORY

memory_at_full_load() { # [LINE...]: of the unit's file
	local FS_MIB=1600 FILL=two_images half=$((${SECS:-5} + 1)) first second load host
	workers_up "$@" || return
	full_load $((half * 2)) &
	load=$!
	first=$(most_mib $half) second=$(most_mib $half)
	wait $load || fail "fio: $(tail -n 3 "$WORK/fio")" || return
	say "most memory of a worker: $first MiB in the first $half s, $second MiB in the next"
	[ "$second" -le $((first + 8)) ] || say "warning: it has grown"
	[ "$first" -gt 0 ] || fail "no worker was there" || return
	[ "$first" -le 96 ] && [ "$second" -le 96 ] || fail "more than 96 MiB" || return
	for host in a b; do
		grep -q '^VmLck:[[:space:]]*[1-9]' "/proc/${WORKERS[$host]}/status" || fail "the memory of $host is not locked" || return
	done
}
test_memory_at_full_load() { memory_at_full_load; workers_end; }
test_memory_at_full_load_semi() { memory_at_full_load "mode = semi"; workers_end; }
