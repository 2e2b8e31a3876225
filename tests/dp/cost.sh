#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# What an operation costs the data path: CPU time of tests/tools/dp-pair.c, which is both hosts in one process. On a
# machine that others use, operations a second say little, but this repeats. Several builds take turns:
#
#	tests/dp/cost.sh [--rounds N] [--only WORD] BUILD [BUILD...]
#
# BUILD holds tests/dp-pair. Needs root, FUSE and fio.
set -u
cd "$(dirname "$0")/../.." || exit 1
if [ -z "${VMTWIN_DP_NET:-}" ]; then
	VMTWIN_DP_NET=own exec unshare --net bash "$0" "$@"
fi
ip link set lo up
rounds=3 only=''
while [ $# -gt 1 ]; do
	case $1 in
	--rounds) rounds=$2 ;;
	--only) only=$2 ;;
	*) break ;;
	esac
	shift 2
done
if [ $# = 0 ] || ! [[ $rounds =~ ^[1-9][0-9]*$ ]]; then
	echo "usage: cost.sh [--rounds N] [--only WORD] BUILD [BUILD...]" >&2
	exit 2
fi
. tests/dp/lib.sh
trap cleanup EXIT
VT_TEST=cost
readonly file_mib=256
# NAME:OPERATIONS:KIB:FIO-WORDS
readonly workloads="write-4k-QD1:4000:4:--rw=randwrite --iodepth=1
write-4k-QD32:20000:4:--rw=randwrite --iodepth=32
write+fdatasync-4k-QD1:1000:4:--rw=randwrite --iodepth=1 --fdatasync=1
read-4k-QD1:5000:4:--rw=randread --iodepth=1
read-4k-QD32:50000:4:--rw=randread --iodepth=32
write-1M-QD4:500:1024:--rw=write --iodepth=4"

# utime + stime of dp-pair, in us.
cpu() { awk -v hz="$(getconf CLK_TCK)" '{ sub(/.*\) /, ""); print ($12 + $13) * 1000000 / hz }' "/proc/$PAIR_PID/stat"; }

one() { # NAME OPERATIONS KIB WORDS...
	local name=$1 count=$2 kib=$3 before after at
	shift 3
	before=$(cpu)
	at=$(fio --name=b --ioengine=io_uring --filename="$MA/disk" --size=${file_mib}m --direct=1 --bs="${kib}k" \
		--io_size=$((count * kib))k --output-format=terse --terse-version=3 "$@" | awk -F';' '/^3;fio/ { print int($8 + $49) }')
	after=$(cpu)
	awk -v b="$BUILD" -v n="$name" -v c="$count" -v us=$((after - before)) -v at="$at" \
		'BEGIN { printf "%-23s %-20s CPU us an operation %7.1f  operations a second %6d\n", n, b, us / c, at }'
}

for ((round = 1; round <= rounds; round++)); do
	for BUILD; do
		fresh
		head -c ${file_mib}M /dev/urandom >"$SA/disk" && sync "$SA/disk" || exit 1
		pair_start && pair_up || exit 1
		while IFS=: read -r -u 3 name count kib words; do
			# shellcheck disable=SC2086 # words
			[[ $name != *"$only"* ]] || one "$name" "$count" "$kib" $words
		done 3<<<"$workloads"
		pair_stop
	done
done
[ "$(recorded failed)" = 0 ]
