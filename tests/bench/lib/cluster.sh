# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # bash -c gets its own variables; others are run's
# The two hosts, and their units. Sourced by run and guest.

readonly file=/srv/bench.raw setup_limit_s=120
lab_dir=${VMTWIN_LAB_DIR:-/var/tmp/vmtwin-lab}/$name

on() { "$lab" run "$name" "$@" </dev/null; } # HOST CMD...
quiet_on() { on "$@" 2>/dev/null; }

# A disk as a guest leaves it that has written all of it: no holes, no unwritten extents.
fill() { # HOST FILE [MIB]
	on "$1" bash -c 'mkdir -p "$(dirname "$1")" && head -c "${2}M" /dev/urandom >"$1" && sync "$1"' - "$2" "${3:-$file_mib}"
}

create_unit() { # UNIT PORT
	local host mib=$file_mib
	[[ $1 != ten[0-9] ]] || mib=$small_mib
	unit_conf "$1" "$2" >"$lab_dir/world/$1.conf"
	fill host1 "$images/$1/disk.raw" "$mib" || die "can't make the disk of unit $1"
	for host in host1 host2; do
		on "$host" vmtwin create "$1" --from "/run/world/$1.conf" --good-host host1 >>"$out/setup.log" 2>&1 ||
			die "vmtwin create failed on $host: see $out/setup.log"
	done
	on host1 pcs resource create "$1-mirror" ocf:vmtwin:mirror unit="$1" promotable promoted-max=1 promoted-node-max=1 \
		clone-max=2 clone-node-max=1 interleave=true >>"$out/setup.log" 2>&1 || die "no mirror: see $out/setup.log"
}

# As on Debian, whatever this machine's kernel prefers. It fills every queue on its way.
use_cubic() { on "$1" bash -c 'ip -4 route | sed "s/.*/route change & congctl cubic/" | ip -batch -'; } # HOST

cluster_up() { # UNIT...
	local host unit port=7790
	# shellcheck disable=SC2086 # a word or none
	"$lab" up "$name" --fs "$fs" --token 3000 --destdir "$tree" --owner $$ $no_kvm || die "the two hosts don't come up"
	on host1 pcs property set stonith-enabled=true || die "pcs property failed"
	for host in host1 host2; do
		use_cubic "$host" || die "can't set the congestion control of $host"
		fill "$host" "$file" || die "can't make $file on $host"
		on host1 pcs stonith create "power-$host" fence_lab port="$host" pcmk_host_list="$host" || die "no fencing"
	done
	for unit; do
		create_unit "$unit" $port
		port=$((port + 1))
	done
	wait_for $((setup_limit_s * $#)) in_step "$@" && return
	for unit; do on host1 vmtwin status "$unit" >&2; done
	"$lab" logs "$name" "$out/logs"
	die "the units are not PRIM on host1 and SECOND on host2 in $((setup_limit_s * $#)) s: see $out/logs"
}
