# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # tree is lib/start.sh's
# A unit for each mode. vmtwin's modes are those that a unit's file may name: the product itself is asked.

readonly images=/var/lib/libvirt/images

# A unit is named after its mode, or "uncompressed". With "first-" before that, it is the one whose first sync is timed.
# ten0 to ten9 have the defaults.
unit_conf() { # UNIT PORT
	printf 'directory = %s\nhosts = host1 host2\nport = %s\n' "$images/$1" "$2"
	case ${1#first-} in
	ten[0-9]) ;;
	uncompressed) echo "compress = off" ;;
	*) echo "mode = ${1#first-}" ;;
	esac
}

units_of() { # KIND
	case $1 in
	ten-units) echo ten{0..9} ;;
	beside-*) echo sync uncompressed ;;
	*) echo "$1" ;;
	esac
}

known_units() { # UNIT...
	local unit dir
	dir=$(mktemp -d) || return 1
	for unit; do
		{ unit_conf "$unit" 7790; echo "ring0 = 10.0.0.1 10.0.0.2"; } >"$dir/bench.conf"
		! "$tree/usr/sbin/vmtwin-config" generate corosync --unit-dir "$dir" >/dev/null 2>&1 || echo "$unit"
	done
	rm -r "$dir"
}

# shellcheck disable=SC2086 # words
known_modes() { known_units ${BENCH_MODES:-sync flush semi async}; }

# host1 has the unit, host2 its whole copy. Colours do not tell: a unit without a VM is never green.
in_step() { # UNIT...
	local unit
	for unit; do
		[ "$(on host1 timeout 60 vmtwin status --json "$unit" 2>/dev/null |
			jq -r '.units[].hosts[] | select(.uptodate) | .state' | xargs)" = "PRIM SECOND" ] || return 1
	done
}
