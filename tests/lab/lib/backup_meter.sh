# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by t_backup_cost.sh
# How the benchmark of backups measures: time, memory, the repository's growth, and commits.

# shellcheck source=SCRIPTDIR/figures.sh
. "$test_home/lib/figures.sh"

calc() { awk "BEGIN { printf \"%.$1f\", ($2) }"; } # DECIMALS EXPRESSION

# Until its input ends, adds up the peaks of the resident memory of the host's processes. Prints the largest sums in MiB: "VMTWIN ENGINE".
# The peaks of the daemons begin anew.
watch_memory() { # HOST
	on "$1" bash -c 'for pid in $(pgrep ^vmtwin); do echo 5 >"/proc/$pid/clear_refs"; done 2>/dev/null
		while grep -hsE "^(Name|VmHWM):" /proc/[0-9]*/status; echo; read -rt 0.2; [ $? -gt 128 ]; do :; done' |
		awk '$1 == "Name:" { kind = $2 ~ /^vmtwin/ ? "vmtwin" : $2 ~ /^(borg|restic|virtnbd)/ ? "engine" : "other" }
			$1 == "VmHWM:" { sum[kind] += $2 }
			!NF { for (kind in sum) { if (sum[kind] > peak[kind]) peak[kind] = sum[kind]; sum[kind] = 0 } }
			END { printf "%.0f %.0f\n", peak["vmtwin"] / 1024, peak["engine"] / 1024 }'
}

# As need. Sets seconds, grown_mib (of the share), and own_mib and engine_mib (memory on HOST). COMMAND is run here.
metered() { # WHAT HOST COMMAND...
	local before began code
	before=$(du -sb "$world/nas" | cut -f1)
	{
		began=$(date +%s%3N)
		"${@:3}" >"$world/said" 2>&1 </dev/null
		echo "$? $(($(date +%s%3N) - began))" >"$world/ended"
	} | watch_memory "$2" >"$world/memory"
	read -r code seconds <"$world/ended"
	[ "$code" = 0 ] || { fail "$1" "$(<"$world/said")"; exit 1; }
	pass "$1"
	read -r own_mib engine_mib <"$world/memory"
	seconds=$(calc 2 "$seconds / 1000")
	grown_mib=$(calc 1 "($(du -sb "$world/nas" | cut -f1) - $before) / 2^20")
}

# As metered, and prints the figures.
reported() { # WHAT HOST COMMAND...
	metered "$@"
	figure "$1: $seconds s, $grown_mib MiB added; memory: vmtwin $own_mib MiB, engine $engine_mib MiB"
}

# fio commits in FILE for SECONDS, or until $world/enough exists. Prints "COMMITS-A-SECOND LONGEST-WAIT-MS".
# A commit is a write of 4 KiB anywhere and a flush, so it is often the first to its grain.
commit() { # HOST FILE SECONDS
	rm -f "$world/enough"
	quiet_on "$1" bash -c 'fio --name=commit --filename="$1" --rw=randwrite --bs=4k --direct=1 --fdatasync=1 --randrepeat=0 --runtime="$2" \
		--time_based --output-format=json --output=/run/world/fio --trigger-file=/run/world/enough >/dev/null' - "$2" "$3" &&
		sed -n '/^{/,/^}/p' "$world/fio" |
		jq -er '.jobs[0] | "\(.write.iops | round) \([.write.lat_ns.max, .sync.lat_ns.max] | max / 1e6 | round)"'
}
