# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # lab_dir and world are those of tests/lab/lib/test.sh
# host1 and host2 as machines of QEMU: their cables and their power. To be sourced, in a network and pid namespace of the test's own.

# make_cables RING...: a bridge brRING for each, with a tap for each host.
make_cables() {
	local ring host
	ip link set lo up
	for ring; do
		ip link add "br$ring" type bridge forward_delay 0 stp_state 0 mcast_snooping 0 && ip link set "br$ring" up || return 1
		for host in host1 host2; do
			ip tuntap add dev "${host}r$ring" mode tap && ip link set "${host}r$ring" master "br$ring" up || return 1
		done
	done
}
cable() { ip link set "$2r$1" "$3"; } # RING HOST up|down
mac_address() { echo "52:54:00:00:0$1:0${2#host}"; } # RING HOST

is_on() { [ -s "$lab_dir/$1.pid" ] && kill -0 "$(cat "$lab_dir/$1.pid")" 2>/dev/null; }
power_log() { echo "${EPOCHREALTIME%???} $*" >>"$world/power.log"; }

# qemu_start HOST WORDS OPTION...: with a network card for each cable. WORDS are for the kernel's command line; the options name the
# kernel, the processor, the memory and the disks.
qemu_start() {
	local host=$1 words=$2 ring cards=()
	shift 2
	for ring in $(ip -brief link show type bridge | sed 's/^br\([0-9]\).*/\1/'); do
		cards+=(-netdev "tap,id=n$ring,ifname=${host}r$ring,script=no,downscript=no"
			-device "virtio-net-pci,netdev=n$ring,romfile=,mac=$(mac_address "$ring" "$host")")
	done
	power_log "on $host"
	setsid qemu-system-x86_64 -nodefaults -display none -append "console=ttyS0 quiet no_timer_check $words" -device virtio-rng-pci \
		-chardev "file,id=console,path=$world/log/$host.console,append=on" -serial chardev:console \
		"$@" "${cards[@]}" >>"$lab_dir/$host.qemu.log" 2>&1 </dev/null &
	echo $! >"$lab_dir/$host.pid"
	disown
}

# QEMU ends at once: what the host's kernel had not given to its disks is gone.
power_off() { # HOST
	! is_on "$1" || kill -KILL "$(cat "$lab_dir/$1.pid")"
	power_log "off $1"
	wait_for 10 not is_on "$1" && rm -f "$lab_dir/$1.pid"
}
