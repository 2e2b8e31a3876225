# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # lab_dir, world, boot_limit_s are tests/lab/lib/test.sh's
# A machine: its disk, its boot, its end. All of this runs in the session's namespaces, where the bridge is.

readonly network=192.168.77
export firmware_s=8
number_of() { echo "${1#host}"; }
# In a pair of two releases, OLD+NEW, host2 has the second one.
release_of() { if [ "$1" = host2 ]; then echo "${VT_RELEASE#*+}"; else echo "${VT_RELEASE%+*}"; fi; } # HOST

bridge_make() {
	ip link set lo up &&
		ip link add br0 address 02:00:00:00:00:01 type bridge && ip link set br0 up && ip address add "$network.254/24" dev br0
}

# What an installer asks for: a name, an address, and the other machine's.
machine_configure() { # HOST
	local root=$lab_dir/$1 other
	echo "$1" >"$root/etc/hostname"
	: >"$root/etc/machine-id"
	rm -f "$root/var/lib/dbus/machine-id"
	{
		echo "127.0.0.1 localhost"
		echo "127.0.1.1 $1"
		for other in host1 host2 host3; do [ "$other" = "$1" ] || echo "$network.$(number_of "$other") $other"; done
	} >"$root/etc/hosts"
	printf '[Match]\nName=host0\n[Network]\nAddress=%s/24\n' "$network.$(number_of "$1")" >"$root/etc/systemd/network/10-host0.network"
	mkdir -p "$root/etc/systemd/system/multi-user.target.wants"
	ln -sf /lib/systemd/system/systemd-networkd.service "$root/etc/systemd/system/multi-user.target.wants/"
	cp "$(product_deb "$(release_of "$1")")"/*.deb "$root/root/"
	[ "$1" = host3 ] || reader_install "$root/etc/systemd/system"
}

# The tests' reader needs the libraries that come with the product.
reader_install() { # DIRECTORY
	printf '%s\n' '[Service]' 'ExecStart=/bin/sh -c "while sleep 3; do /run/world/follow/reader /run/world/follow; done"' \
		'StandardOutput=null' >"$1/test-reader.service"
	ln -s ../test-reader.service "$1/multi-user.target.wants/"
}

machine_make() { # RELEASE HOST
	tree_copy "$1" "$lab_dir/$2" && machine_configure "$2"
}

# ---- power ---------------------------------------------------------------------------------------------------------------------

# Ends when the machine is off; 133 says that it wants to boot again.
machine_run() { # HOST
	own_group "$lab_name-$1" || return 1
	export SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1
	exec systemd-nspawn --quiet -D "$lab_dir/$1" --boot --register=no --keep-unit "--machine=$1" --network-bridge=br0 --capability=all \
		--drop-capability=CAP_SYS_TIME,CAP_SYS_MODULE --bind=/dev/fuse --bind=/dev/net/tun \
		"--bind=$world:/run/world" --console=pipe >>"$lab_dir/$1.console" 2>&1 </dev/null
}

# From switching on to off: a machine that reboots by itself is started again.
machine_supply() { # HOST SECONDS-OF-SELF-TEST ID
	local rc=133
	let_run "$2"
	[ "$(cat "$lab_dir/$1.pid")" = "testing $3" ] || return 0
	while [ $rc = 133 ]; do
		power_log "boot $1"
		machine_run "$1" &
		echo $! >"$lab_dir/$1.pid"
		rc=0
		wait $! || rc=$?
		power_log "off $1 ($rc)"
	done
	rm -f "$lab_dir/$1.pid"
}

machine_is_off() { [ ! -e "$lab_dir/$1.pid" ]; }
machine_is_up() { on "$1" systemctl is-active --quiet multi-user.target; }
# Pid of its init; fails if it is off.
machine_init() { # HOST
	local nspawn
	nspawn=$(cat "$lab_dir/$1.pid" 2>/dev/null) && [[ $nspawn != testing* ]] && pgrep -P "$nspawn" -x systemd
}

machine_switch_on() { # HOST SECONDS-OF-SELF-TEST
	local id=$SRANDOM
	machine_is_off "$1" || return 0
	echo "testing $id" >"$lab_dir/$1.pid"
	setsid bash -c '. "$1/lib/session.sh"; machine_supply "${@:2}"' - "$machines_home" "$1" "$2" "$id" >>"$lab_dir/power.err" 2>&1 </dev/null &
}

machine_boot() { # HOST
	machine_switch_on "$1" 0
	wait_for "$boot_limit_s" machine_is_up "$1" || { echo "$1 isn't up in $boot_limit_s s: $(tail -n 3 "$lab_dir/$1.console")"; return 1; }
}

# Dead at once, with all that runs in it, and off until machine_boot. Its BMC lives on; see plug_pull.
machine_kill() { # HOST
	local init
	power_log "power-off $1"
	! grep -qs ^testing "$lab_dir/$1.pid" || rm -f "$lab_dir/$1.pid"
	init=$(machine_init "$1") || return 0
	kill -KILL "$init" && wait_for 30 machine_is_off "$1"
}

# From outside, because nothing can be started in a machine that hangs at its end: all processes of the session, and where the kernel holds them.
tell_processes() {
	local pid
	ps axfww -o pid,ppid,pidns,stat,wchan:24,args
	for pid in $(pgrep --runstates D,T,Z) $(pgrep systemd-shutdow); do grep -sH . "/proc/$pid"/task/*/stack; done
}

# ---- typing -------------------------------------------------------------------------------------------------------------------

# on HOST COMMAND ARGUMENT...; host HOST LINE: the line as root's login shell takes it.
# nsenter must not be the command's parent. It stops when its child does, and systemd stops all processes before it ends them. Nobody would
# collect that child then, and the machine could never go off.
on() {
	local init
	init=$(machine_init "$1") || { echo "$1 is off" >&2; return 255; }
	nsenter -t "$init" -a --no-fork -- timeout --foreground 0 env -i -C /root TERM=dumb LANG=C.UTF-8 HOME=/root USER=root LOGNAME=root SHELL=/bin/bash \
		PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "${@:2}"
}
host() { on "$1" bash -lc "$2"; }
