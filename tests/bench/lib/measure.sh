# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # bash -c gets its own variables; others are run's
# One measurement: a workload's figures, and the CPU that the mirror's own processes take on each host.

# Of fio's JSON: operations and KiB per second, median and 99th percentile in us. With a flush after each write the operation is both,
# and so their percentiles are added.
readonly fio_figures='.jobs[0] | select(.error == 0) | (if .read.total_ios > 0 then .read else .write end) as $io
	| def us($p): (($io.lat_ns.percentile[$p] // 0) + (.sync.lat_ns.percentile[$p] // 0)) / 1000;
	"\(($io.iops * 10 | round) / 10) \($io.bw) \(us("50.000000")) \(us("99.000000"))"'

readonly fio_options=(--time_based --randrepeat=0 --lat_percentiles=1 --clat_percentiles=0
	--percentile_list=50:99 --output-format=json)

fio_on() { # HOST FILE-OPTION DEPTH OPTION...
	local host=$1 target=$2 depth=$3 engine=--ioengine=io_uring
	shift 3
	[[ $target = --uri=* ]] && engine=--ioengine=nbd
	on "$host" timeout -k 5 $((seconds + 30)) fio --name=b "$engine" "$target" --size="${file_mib}m" --direct=1 --iodepth="$depth" \
		--runtime="$seconds" "${fio_options[@]}" "$@" 2>>"$out/errors.log" | sed -n '/^{/,$p' | jq -er "$fio_figures" 2>>"$out/errors.log"
}

# The slower of the two counts: a mirror is as fast as its slower side.
fio_on_both() { # DEPTH OPTION...
	{ fio_on host1 "--filename=$file" "$@" & fio_on host2 "--filename=$file" "$@"; wait; } |
		sort -n | awk 'NR == 1 { slower = $0 } END { if (NR == 2) print slower; exit NR != 2 }'
}

# utime + stime of a host's processes of these names, in ticks.
ticks() { # HOST NAME...
	on "$1" bash -c 'for p in $(pidof "$@"); do s=$(<"/proc/$p/stat"); s=${s##*) }; set -- $s; echo $((${12} + ${13})); done' - "${@:2}" \
		2>>"$out/errors.log" | awk '{ sum += $1 } END { print sum + 0 }'
}

# What was left to be sent to the other host, or to be written, is not the next one's.
settle() {
	wait_for 10 link_rests 100
	timeout 60 sync -f "$lab_dir"
}

mirrors() { # KIND; its processes
	case $1 in
	raw | dual) ;;
	qemu) echo qemu-storage-daemon ;;
	gluster) echo glusterfs glusterfsd ;;
	*) echo vmtwin-worker ;;
	esac
}

# Another unit works all that it can, from before the measurement until after it.
fio_beside() { # "UNIT DEPTH OPTION..." of the other one, UNIT DEPTH OPTION...
	local other
	# shellcheck disable=SC2086 # words
	fio_with $1 --runtime=$((seconds + 2)) >/dev/null &
	other=$!
	wait_for 5 not link_rests 100 && fio_with "${@:2}" && wait $other
}

# So many programs at once, each with one request at a time: all in one file, or each in a unit of its own.
fio_jobs() { # KIND COUNT OPTION...
	local size=--size=${small_mib}m
	if [ "$1" = ten-units ]; then
		fio_on host1 "--filename_format=$images/ten\$jobnum/disk.raw" 1 --numjobs="$2" --group_reporting "$size" "${@:3}"
	else
		fio_with "$1" 1 --numjobs="$2" --group_reporting "$size" --offset_increment="${small_mib}m" "${@:3}"
	fi
}

# The same in one VM: QEMU's block layer lets one flush run at a time, and each stands for all that have waited for it.
fio_jobs_in_qemu() { # KIND COUNT IO OPTION...
	local image=$images/$1/disk.raw socket=/run/jobs.nbd server code
	[ "$1" != raw ] || image=$file
	on host1 qemu-nbd --fork --pid-file=$socket.pid --socket=$socket --persistent --shared=0 -f raw --cache=none --aio="$3" "$image" || return
	server=$(on host1 cat $socket.pid)
	fio_on host1 "--uri=nbd+unix:///?socket=$socket" 1 --numjobs="$2" --group_reporting --size="${small_mib}m" \
		--offset_increment="${small_mib}m" "${@:4}"
	code=$?
	on host1 bash -c 'kill "$1" && tail -s 0.1 --pid="$1" -f /dev/null' - "$server"
	return $code
}

fio_with() { # KIND DEPTH OPTION...
	local kind=$1
	shift
	case $kind in
	beside-busy) fio_beside "uncompressed 4 --rw=write --bs=1m" sync "$@" ;;
	beside-quiet) fio_beside "sync 1 --rw=randwrite --bs=4k --fdatasync=1" uncompressed "$@" ;;
	raw) fio_on host1 "--filename=$file" "$@" ;;
	dual) fio_on_both "$@" ;;
	qemu) fio_on host1 "--uri=$nbd_uri" "${@/--fdatasync/--fsync}" ;; # NBD has one kind of flush
	gluster) fio_on host1 "--filename=$gluster/disk.raw" "$@" ;;
	*) fio_on host1 "--filename=$images/$kind/disk.raw" "$@" ;;
	esac
}

# QEMU's block layer writes KIB into each cluster of a new qcow2 image, which is preallocated as by virt-install, or growing.
image_writes() { # KIND DEPTH preallocated|growing IO KIB
	local image=$images/$1/bench.qcow2 count=$((seconds * 1500)) preallocation=metadata took
	[ "$1" != raw ] || image=${file%/*}/bench.qcow2
	[ "$3" != growing ] || preallocation=off
	on host1 qemu-img create -q -f qcow2 -o preallocation=$preallocation "$image" $((count * 64))k || return
	took=$(on host1 qemu-img bench -w -t none -i "$4" -d "$2" -c $count -s "$5k" -S 64k --pattern 2 "$image" | awk '/completed/ { print $4 }')
	on host1 rm "$image" && [ -n "$took" ] || return
	awk -v count=$count -v s="$took" -v kib="$5" 'BEGIN { printf "%.0f %.0f - - %s\n", count / s, count * kib / s, s }'
}

# Prints "IOPS KIB/S P50 P99", and then the seconds of the work if the mirror did nothing else meanwhile.
carry_out() { # KIND DEPTH WORD...
	local figures
	case $3 in
	large) large_writes "$1" "$2" "$4" ;;
	beside) fio_beside_large_writes "$1" "$2" "${@:4}" ;;
	first) first_sync "first-$1" "$4" ;;
	pgbench) pgbench_on "$1" "$2" ;;
	image) image_writes "$1" "$2" "${@:4}" ;;
	jobs) figures=$(fio_jobs "$1" "$2" "${@:4}") && echo "$figures $seconds" ;;
	qemu-jobs) figures=$(fio_jobs_in_qemu "$1" "$2" "${@:4}") && echo "$figures $seconds" ;;
	*) figures=$(fio_with "$@") && echo "$figures $seconds" ;;
	esac
}

# Prints "IOPS KIB/S P50 P99 CPU1 CPU2": us, and us of CPU for one operation on each host.
measure() { # KIND DEPTH WORD...
	local figures before1 before2 used1 used2 names
	read -ra names < <(mirrors "$1")
	settle
	before1=$(ticks host1 "${names[@]}") before2=$(ticks host2 "${names[@]}")
	figures=$(carry_out "$@") || return 1
	used1=$(($(ticks host1 "${names[@]}") - before1)) used2=$(($(ticks host2 "${names[@]}") - before2))
	# A host that has gone on alone is fast, but it is no mirror.
	# shellcheck disable=SC2046 # words
	[ "${names[*]}" != vmtwin-worker ] || in_step $(units_of "$1") || { echo "unit $1 is not mirrored" >>"$out/errors.log"; return 1; }
	awk -v mirror="${names[*]}" -v one=$used1 -v two=$used2 -v hz="$(getconf CLK_TCK)" '{
		us = mirror == "" || $1 * $5 == 0 ? 0 : 1e6 / hz / ($1 * $5)
		print $1, $2, $3, $4, us ? one * us : "-", us ? two * us : "-" }' <<<"$figures"
}
