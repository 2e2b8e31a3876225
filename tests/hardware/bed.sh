# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034 # variables are used by the files that source this
# The bed: two hosts with their BMCs and their plugs, and host3 for the quorum device. To be sourced.

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
# shellcheck source=SCRIPTDIR/../machines/lib/common.sh
. "$here/../machines/lib/common.sh"
VMTWIN_LAB_DIR=$build/hardware VT_LAB=work VT_TEST=hardware
# shellcheck source=SCRIPTDIR/../lab/lib/test.sh
. "$repo/tests/lab/lib/test.sh"
for part in lib/qemu lib/bmc machines/lib/tree machines/lib/product; do
	# shellcheck source=/dev/null
	. "$repo/tests/$part.sh"
done

readonly release=${VT_RELEASE:-bookworm} slowdown=${VT_SLOWDOWN:-8} bmc_password=bed-bmc-secret
readonly kept=$VMTWIN_LAB_DIR/$release

bed_make() {
	local host
	mkdir -p "$world"/{log,console} && touch "$console" && echo "$EPOCHSECONDS" >"$lab_dir/began" &&
		cc -O2 -D_GNU_SOURCE -U_FORTIFY_SOURCE -shared -fPIC "-DSLOWDOWN=$slowdown" -o "$lab_dir/slow.so" "$here"/{slow,lock}.c &&
		mount -t tmpfs run /run && sysctl -q net.ipv4.ip_forward=0 && make_cables 0 && ip address add 10.0.0.3/24 dev br0 || return 1
	for host in host1 host2; do
		cp --sparse=always "$kept/host.raw" "$lab_dir/$host.raw" || return 1
	done
}

# host3 runs natively, in a tree of its own. qnetd's clock is as slow as the hosts', or it would miss their heartbeats.
host3_start() {
	cp -a "$kept/host3" "$lab_dir/" && cp "$lab_dir/slow.so" "$lab_dir/host3/" || return 1
	in_tree "$lab_dir/host3" 'mkdir -p /run/sshd; install -d -o coroqnetd -g coroqnetd -m 770 /run/corosync-qnetd; /usr/sbin/sshd
		LD_PRELOAD=/slow.so setpriv --reuid coroqnetd --regid coroqnetd --clear-groups corosync-qnetd -f -d' \
		>"$world/log/host3" 2>&1 </dev/null &
	wait_for 60 on host3 corosync-qnetd-tool -s || { cat "$world/log/host3"; return 1; }
}

# ---- time -----------------------------------------------------------------------------------------------------------

# The hosts' date. It begins a day ahead, or it would fall behind the certificates that host3 signs.
host_seconds() {
	local began
	began=$(<"$lab_dir/began")
	echo $((began + 86400 + (EPOCHSECONDS - began) / slowdown))
}

# within SECONDS COMMAND...: wait_for, by the hosts' clocks. It asks seldom, because each question takes their processors' time.
within() { wait_for $(($1 * slowdown)) or_rest "${@:2}"; }
or_rest() { "$@" || ! let_run $((2 * slowdown)); }

# ---- power ----------------------------------------------------------------------------------------------------------

# With AMD's virtualisation, so that the host has KVM. The file HOST.older gives a host a processor without $newer_feature.
readonly newer_feature=movbe
processor_of() { echo "qemu64,+ssse3,+sse4.1,+sse4.2,+popcnt,+svm,+npt$([ -e "$lab_dir/$1.older" ] || echo ",+$newer_feature")"; } # HOST

# The VM's console is the second serial port of its host. The words after the host's name only spare the emulated processor.
power_on() { # HOST
	is_on "$1" || LD_PRELOAD=$lab_dir/slow.so qemu_start "$1" \
		"root=/dev/vda ro sysctl.kernel.printk_ratelimit=0 systemd.hostname=$1 mitigations=off norandmaps init_on_alloc=0 nowatchdog tsc=reliable" \
		-kernel "$kept/vmlinuz" -initrd "$kept/initrd" -machine q35 -accel tcg -cpu "$(processor_of "$1")" -m 3072 \
		-uuid "7e57bed0-1111-4222-8333-44445555000${1#host}" -rtc "clock=vm,base=$(date -u +%FT%T -d "@$(host_seconds)")" \
		-drive "file=$lab_dir/$1.raw,format=raw,if=virtio" -device i6300esb -chardev "file,id=vm,path=$console,append=on" -serial chardev:vm
}

bmc_address() { echo "10.0.0.10${1#host}"; } # HOST

bmc_on() { # HOST
	ip address add "$(bmc_address "$1")/32" dev br0 &&
		BMC_UUID=7e57bed011114222833344445555000${1#host} bmc_start "$lab_dir/$1.bmc" "$(bmc_address "$1")" $bmc_password "$here/chassis" "$1"
}
unplug() { ip address delete "$(bmc_address "$1")/32" dev br0 && bmc_stop "$lab_dir/$1.bmc" && power_off "$1"; } # HOST

# ---- before the first boot ------------------------------------------------------------------------------------------

# pcs takes twenty minutes to make a cluster on emulated processors. So for that, a host's disk is booted as a container.
container_start() { # HOST
	local root=$lab_dir/$1
	mkdir "$root" && mount -o loop "$root.raw" "$root" &&
		sed 's/^MACAddress=.*/Name=host0/' "$root/etc/systemd/network/10-$1.network" >"$root/etc/systemd/network/10-host0.network" || return 1
	(
		own_group "hardware-$1" && SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 exec systemd-nspawn --quiet -D "$root" --boot --register=no --keep-unit \
			"--machine=$1" --network-bridge=br0 --capability=all --drop-capability=CAP_SYS_TIME,CAP_SYS_MODULE --console=pipe
	) >>"$world/log/$1.console" 2>&1 </dev/null &
	echo $! >"$lab_dir/$1.pid"
}
container_stop() { # HOST
	local mount path
	kill "$(<"$lab_dir/$1.pid")" && wait_for 300 not is_on "$1" && umount "$lab_dir/$1" || return 1
	while read -r mount path; do find "$mount$path/hardware-$1" -depth -type d -delete; done < <(groups_here)
	ip neighbour flush dev br0
}

# ---- commands -------------------------------------------------------------------------------------------------------

# on HOST COMMAND...: as root. All commands between two power cuts share one connection.
on() {
	local host=$1
	shift
	[ "$host" = host3 ] || is_on "$host" || { echo "$host is off" >&2; return 255; }
	timeout --foreground $((1800 * slowdown)) ssh -F /dev/null -i "$kept/key" -o IdentitiesOnly=yes -o BatchMode=yes -o LogLevel=ERROR \
		-o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o KexAlgorithms=curve25519-sha256 \
		-o ConnectTimeout=$((10 * slowdown)) -o ServerAliveInterval=$((10 * slowdown)) -o ControlMaster=auto -o ControlPersist=yes \
		-o "ControlPath=/run/$host.$(cat "$lab_dir/$host.pid" 2>/dev/null)" "root@10.0.0.${host#host}" "${*@Q}"
}
put() { on "$1" install -m 600 /dev/stdin "$2"; } # HOST FILE <CONTENTS

# both FUNCTION ARGUMENT...: `FUNCTION HOST ARGUMENT...` for the two hosts at the same time.
both() {
	local first rc=0
	"$1" host1 "${@:2}" &
	first=$!
	"$1" host2 "${@:2}" || rc=1
	wait $first && return $rc
}
