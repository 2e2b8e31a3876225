# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# make bench-move: the figures of PERFORMANCE.md. VT_PHASES chooses among them, and VT_MIB the size, a multiple of 16.
# No figure is asserted.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"
# shellcheck source=SCRIPTDIR/lib/figures.sh
. "$test_home/lib/figures.sh"
# shellcheck source=SCRIPTDIR/lib/narrow.sh
. "$test_home/lib/narrow.sh"
# The short form only shows that the measurement still works.
mib=${VT_MIB:-$(short_or_long 64 2048)}

busy_s() { awk -v hz="$(getconf CLK_TCK)" '$1 == "cpu" { print ($2 + $3 + $4 + $7 + $8) / hz }' /proc/stat; }
tell_rate() { # WHAT MS BUSY-BEFORE
	figure "$1: $(awk -v ms="$2" -v mib="$mib" -v before="$3" -v now="$(busy_s)" \
		'BEGIN { printf "%.1f s, %d MiB/s, %.1f s of all processors", ms / 1000, mib * 1000 / ms, now - before }')"
}

# ---- vmtwin: from host1 to host2, and back without a figure

move_to() { on "$1" timeout 900 vmtwin move vm1 --live >/dev/null; }
copy_ms() { virsh_on host2 domjobinfo vm1 --completed | awk '/^Time elapsed:/ { print $3 }'; }
by_vmtwin() { # WHAT
	local expected before began
	expected=$(expected_s host1) before=$(busy_s) began=$(now_ms)
	need "$1: a move" move_to host2
	tell_rate "$1, vmtwin" "$(copy_ms)" "$before"
	figure "$1: the command took $((($(now_ms) - began) / 1000)) s, of $expected s that were expected"
	need "$1: and back" eval 'becomes_green && move_to host1 && becomes_green'
}

# ---- QEMU by itself, with TLS: the same guest without its disk

qemu_on() { # HOST ENDPOINT OPTION...
	on "$1" "$VT_EMULATOR" -accel "$([ "$(<"$guest/type")" = kvm ] && echo kvm || echo tcg)" -nodefaults -display none -daemonize \
		-pidfile /run/own.pid -m $((mib + 256)) -kernel /run/world/guest/vmlinuz -initrd /run/world/guest/initrd \
		-append "$("$test_home/../guest/kernel-words") vmtwin.fill_mib=$mib vmtwin.idle=1" -serial "file:/run/world/console/own-$1.log" \
		-object "tls-creds-psk,id=tls,dir=/run/world/psk,endpoint=$2" -monitor tcp:127.0.0.1:4444,server=on,wait=off "${@:3}"
}
# The answer to the last command ends with the next prompt.
monitor() { # HOST COMMAND...
	on "$1" bash -c 'exec 3<>/dev/tcp/127.0.0.1/4444 && printf "%s\n" "$@" "info name" >&3 && sed "/info name/q" <&3 | tr -d "\r"' - "${@:2}"
}
# The source stays, so that it can be sent again.
by_qemu() { # WHAT SETTING...
	local before settings=("migrate_set_parameter tls-creds tls" "migrate_set_parameter max-bandwidth 100G" "${@:2}")
	qemu_on host2 server -S -incoming defer && monitor host2 "${settings[@]}" "migrate_incoming tcp:0.0.0.0:4445" >/dev/null || return 1
	before=$(busy_s)
	monitor host1 "${settings[@]}" "migrate tcp:host2:4445" "info migrate" >"$lab_dir/own.out" &&
		grep -qi 'status:.*completed' "$lab_dir/own.out" || { cat "$lab_dir/own.out"; return 1; }
	tell_rate "$1" "$(sed -n 's/^total time: \([0-9]*\).*/\1/p' "$lab_dir/own.out")" "$before"
	on host2 pkill -F /run/own.pid && monitor host1 cont >/dev/null && wait_for 20 denies on host2 test -e /run/own.pid
}
all_ways() { # WHAT
	local channels=("migrate_set_capability multifd on" "migrate_set_parameter multifd-channels 2")
	by_vmtwin "$1"
	by_qemu "$1, QEMU" "migrate_set_capability multifd off" &&
		by_qemu "$1, QEMU with two channels" "${channels[@]}" "migrate_set_parameter multifd-compression none" &&
		by_qemu "$1, QEMU with two channels and zstd" "${channels[@]}" "migrate_set_parameter multifd-compression zstd" ||
		fail "$1: QEMU's own migration"
}

phase_rates() {
	mkdir -p "$world/psk" && echo "qemu:$(od -An -tx1 -N32 /dev/urandom | tr -d ' \n')" >"$world/psk/keys.psk"
	need "QEMU runs the guest too" eval 'qemu_on host1 client && wait_for 300 grep -qa READY "$world/console/own-host1.log"'
	by_vmtwin "the first move"
	all_ways "no limit"
	narrow_to 1000 200
	all_ways "1 Gbit/s"
	slow_link_off
	on host1 pkill -F /run/own.pid
}

# ---- a quiet VM beside the move. Its commits go through the mirror of the VM that moves, which has the role until the end.

commits() { # WHAT
	quiet_on host1 fio --name=commit --filename="$vm_dir/quiet.raw" --rw=randwrite --bs=4k --size=16M --direct=1 --fdatasync=1 \
		--runtime=6 --time_based --lat_percentiles=1 --clat_percentiles=0 --percentile_list=99 --output-format=json >"$world/fio" || return
	figure "$1: $(jq -r '.jobs[0] | "\(.write.iops | round) commits a second, p99 \([.write, .sync] | map(.lat_ns.percentile."99.000000") | add / 1e3 | round) us"' "$world/fio")"
}
phase_quiet() {
	narrow_to 1000 200
	need "a file" on host1 dd if=/dev/urandom of="$vm_dir/quiet.raw" bs=1M count=16 conv=fsync status=none
	commits "1 Gbit/s, alone"
	move_to host2 &
	need "a move is under way" wait_for 60 is_copying host1
	commits "1 Gbit/s, beside a move"
	check "... which lasted so long" is_copying host1
	wait $!
	slow_link_off
}

need "the guest uses $mib MiB" fill_memory "$mib"
[ "$(vm_host)" = host1 ] || need "it moves to host1" move_to host1
for phase in ${VT_PHASES:-$(short_or_long rates 'rates quiet')}; do "phase_$phase"; done
