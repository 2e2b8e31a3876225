# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # expanded on the hosts; variables are shared with drbd, which sources this
# Processor work in instructions, the kernel's included. With QEMU's -icount each one takes the same time on a host's clock, an AES round
# too. So the time for which a host is not idle counts them.

readonly counting_processor=(-smp 1 -icount shift=3) instruction_ns=8

# /tmp/mark on host1 adds a line to the file marks: the seconds since the boot, and the idle ones, of host1 and then of host2.
# Time in which a thread waits in io_uring is idle too, although the kernel calls it iowait.
marks_up() {
	cat >"$world/times" <<-'END'
		#!/bin/sh
		read -r up _ </proc/uptime && read -r _ _ _ _ idle iowait _ </proc/stat && echo "$up $((idle + iowait))e-2" "$@"
	END
	cat >"$world/mark" <<-'END'
		#!/bin/bash
		read -r there </dev/tcp/10.0.0.2/7999 && . /tmp/times "$there" >>/run/world/marks
	END
	on_both install /run/world/{times,mark} /tmp && on host2 bash -c 'setsid busybox nc -ll -p 7999 -e /tmp/times </dev/null &>/dev/null &'
}

# The first two marks are around a rest. What the hosts do even then is not counted.
count_one() { # KIND
	local counts
	rest && : >"$world/marks" && on host1 bash -c "/tmp/mark; sleep $seconds; /tmp/mark" &&
		counts=$(fio_all "$1" unlimited --exec_prerun=/tmp/mark --exec_postrun=/tmp/mark | jq -er '.jobs[] | "\(.jobname) \(.write.total_ios)"') ||
		return 1
	paste - - <"$world/marks" | paste - <(printf '\n%s\n' "$counts") | tee -a "$out/marks.txt" | awk -v kind="$1" -v ns=$instruction_ns '
		function passed(at) { return $(at + 4) - $at }
		function busy(at) { return passed(at) - passed(at + 1) }
		function thousands(at) { return (busy(at) - resting[at] * passed(at)) * 1e6 / ns / $10 }
		NR == 1 { resting[1] = busy(1) / passed(1); resting[3] = busy(3) / passed(3); next }
		NF != 10 { exit 1 }
		{ printf "%-23s %-12s %8.0f %8.0f\n", $9, kind, thousands(1), thousands(3) }'
}

count_all() { # KIND...
	local kind
	# On so slow a processor the cluster's own work would drown the figures. The unit's lease outlasts the measurement.
	marks_up && on_both pkill -STOP '^(corosync|pacemaker|vmtwind|vmtwin-(ready|watch|fence|errands)|libvirtd)' || return 1
	echo "thousands of instructions for one operation, on host1 (with fio's own) and on host2"
	for kind; do count_one "$kind" || exit 1; done | sort -s -k 1,1
}
