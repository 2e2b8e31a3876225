#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# What an operation makes each host do: system calls, sent messages, and how often a worker is switched to. Two real
# workers over loopback. These counts show what a change of the data path is worth also on a machine that others use,
# but the busier it is, the more is done at once. Several builds take turns:
#
#	tests/dp/calls.sh [--rounds N] [--only WORD] BUILD [BUILD...]
#
# BUILD holds vmtwin, vmtwin-worker and tests/worker-pair. Needs root, FUSE, perf, fio and jq. docs/reference/PERFORMANCE.md has
# results.
set -u
cd "$(dirname "$0")/../.." || exit 1
if [ -z "${VMTWIN_DP_NET:-}" ]; then
	VMTWIN_DP_NET=own exec unshare --net --mount bash "$0" "$@"
fi
ip link set lo up
rounds=1 only=''
while [ $# -gt 1 ]; do
	case $1 in
	--rounds) rounds=$2 ;;
	--only) only=$2 ;;
	*) break ;;
	esac
	shift 2
done
if [ $# = 0 ] || ! [[ $rounds =~ ^[1-9][0-9]*$ ]]; then
	echo "usage: calls.sh [--rounds N] [--only WORD] BUILD [BUILD...]" >&2
	exit 2
fi
. tests/dp/lib.sh
. tests/dp/older.sh
VT_TEST=calls
trap 'workers_end; cleanup' EXIT
readonly events=raw_syscalls:sys_enter,syscalls:sys_enter_sendmsg,sched:sched_switch,task-clock
# NAME:FIO-WORDS
readonly workloads="write-4k-QD1:--rw=randwrite --bs=4k --iodepth=1
write-4k-QD4:--rw=randwrite --bs=4k --iodepth=4
write-4k-QD32:--rw=randwrite --bs=4k --iodepth=32
write+fdatasync-4k-QD1:--rw=randwrite --bs=4k --iodepth=1 --fdatasync=1
read-4k-QD1:--rw=randread --bs=4k --iodepth=1
read-4k-QD32:--rw=randread --bs=4k --iodepth=32
write-1M-QD4:--rw=write --bs=1m --iodepth=4"

# Prints how many operations were done.
load() { # PROGRAM-BEFORE-FIO... -- WORDS...
	local before=()
	while [ "$1" != -- ]; do
		before+=("$1")
		shift
	done
	shift
	"${before[@]}" fio --name=b --ioengine=io_uring --filename="$(mounted a)/disk" --direct=1 --time_based --runtime=2 \
		--output-format=json "$@" | sed -n '/^{/,$p' | jq '.jobs[0] | .read.total_ios + .write.total_ios'
}

one() { # NAME WORDS...
	local name=$1 count host
	shift
	count=$(load perf stat -x, -e $events -p "${WORKERS[a]}" -o "$WORK/stat.a" \
		perf stat -x, -e $events -p "${WORKERS[b]}" -o "$WORK/stat.b" -- "$@")
	for host in a b; do
		awk -F, -v name="$name" -v build="$BUILD" -v host="$host" -v count="$count" '/^[0-9]/ { v[++n] = $1 / count } END {
			printf "%-23s %-20s host %s: system calls %6.2f  sendmsg %5.2f  switches %5.2f  CPU us %7.1f\n",
				name, build, host, v[1], v[2], v[3], v[4] * 1000 }' "$WORK/stat.$host"
	done
}

for ((round = 1; round <= rounds; round++)); do
	for BUILD; do
		workers_up || exit 1
		load -- --rw=write --bs=1m --iodepth=4 >/dev/null # what the first writes do is not counted
		while IFS=: read -r -u 3 name words; do
			# shellcheck disable=SC2086 # words
			[[ $name != *"$only"* ]] || one "$name" $words
		done 3<<<"$workloads"
		workers_end
	done
done
