# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # bash -c gets its own variables; others are run's
# The workloads with data as guests have it, which fio cannot write. Each prints its figures as carry_out() in measure.sh says.
# In large writes and in a first sync, an operation is a MiB.

has_postgres() { compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null; }

postgres() { # WORD...
	cp "$here/postgres" "$lab_dir/world/" && on host1 timeout -k 5 $((seconds + 120)) bash /run/world/postgres "$@" 2>>"$out/errors.log"
}

# A sample of this machine's programs and their files, the same each time. Its pieces are mixed, so that its beginning is a fair sample too.
system_files() {
	mixed() { sort -zR --random-source=<(yes); }
	find /usr/{bin,sbin,lib,share} -xdev -type f -size -8M -print0 | mixed | tar -c --null -T - 2>/dev/null | head -c "${file_mib}M" |
		split -b 256k - "$lab_dir/piece."
	printf '%s\0' "$lab_dir"/piece.* | mixed | xargs -0 cat
	rm "$lab_dir"/piece.*
}

# Makes /run/world/DATA when it is first needed.
make_data() { # system|database|random
	local path=$lab_dir/world/$1
	[ ! -e "$path" ] || return 0
	case $1 in
	system) system_files ;;
	database) postgres pages "$file_mib" ;;
	random) cat /dev/urandom ;;
	esac | head -c "${file_mib}M" >"$path"
	sync "$path"
	head -c 32M "$path" | gzip -1 | wc -c | awk -v data="$1" '{ printf "gzip -1 shrinks the data \"%s\" by %.2f\n", data, 2^25 / $1 }' >>"$out/notes.txt"
}

# All of the data, or on a slow link what that carries in a measurement's time and 2 s more.
data_mib() {
	local mib=$((link_mbit * (seconds + 2) / 8))
	echo $((mib > 0 && mib < file_mib ? mib : file_mib))
}

per_second() { awk -v mib="$1" -v us="$2" 'BEGIN { printf "%.2f %.0f - -", mib * 1e6 / us, mib * 1024e6 / us }'; } # MIB US

# Writes the data with O_DIRECT and flushes it, again and again until the time is over. Prints "MIB US".
write_data() { # DATA TARGET DEPTH SECONDS
	on host1 timeout -k 5 $(($4 + 120)) bash -c 'began=${EPOCHREALTIME/./} mib=0 us=0
		while [ $us -le $(($5 * 1000000)) ]; do
			qemu-img convert -n -t none -S 0 -m "$4" -W --image-opts "driver=raw,size=$(($1 << 20)),file.filename=/run/world/$2" -O raw "$3" || exit
			mib=$((mib + $1)) us=$((${EPOCHREALTIME/./} - began))
		done
		echo $mib $us' - "$(data_mib)" "$@" 2>>"$out/errors.log"
}

large_writes() { # KIND DEPTH DATA
	local target=$images/$1/disk.raw mib us
	[ "$1" != qemu ] || target=$nbd_uri
	make_data "$3" && read -r mib us < <(write_data "$3" "$target" "$2" "$seconds") && echo "$(per_second "$mib" "$us") ${us}e-6"
}

# fio in the unit's image, while the data goes to another file of the unit, from before the measurement until after it.
fio_beside_large_writes() { # KIND DEPTH DATA OPTION...
	local other=$images/$1/other.raw writer figures
	make_data "$3" && on host1 truncate -s "$(data_mib)M" "$other" || return 1
	write_data "$3" "$other" 4 $((seconds + 1)) >/dev/null &
	writer=$!
	wait_for 5 not link_rests 100 && figures=$(fio_with "$1" "$2" "${@:4}")
	wait $writer && on host1 rm "$other" && [ -n "$figures" ] && echo "$figures"
}

# When the source logged the beginning and the end of its last resync, in microseconds. Fails until that has ended.
resync_times() { # UNIT
	on host1 vmtwin log "$1" --local --json | jq -er '[.lines[] | select(.text | test("^(resynchronising|both hosts hold the same)"))][-2:] |
		select(.[1].text | test("^both")) | .[].time' | date -f - +%s%6N
}

resync_ended_after() { # UNIT US; sets began and ended
	{ read -r began && read -r ended; } < <(resync_times "$1") && [ "$began" -gt "$2" ]
}

# Host2 gives up its copy, and so gets all of the unit's one image.
first_sync() { # UNIT DATA
	local image=$images/$1/disk.raw asked began ended
	make_data "$2" && on host1 truncate -s "$(data_mib)M" "$image" && write_data "$2" "$image" 4 0 >/dev/null || return 1
	settle
	asked=${EPOCHREALTIME/[.,]/}
	on host2 vmtwin discard-fork "$1" --even-so --yes >/dev/null 2>>"$out/errors.log" || return 1
	# To ask vmtwin all the time would take a processor from the resync.
	wait_for 30 not link_rests 100 && wait_for 120 link_rests 300
	wait_for 120 resync_ended_after "$1" "$asked" || { echo "the first sync of $1 does not end" >>"$out/errors.log"; return 1; }
	on host2 bash -c 'rm -r "$1".fork-*' - "$images/.vmtwin/$1"
	on host1 truncate -s 0 "$image" # with less than 1 GiB free, no mode goes ahead
	per_second "$(data_mib)" $((ended - began))
}

pgbench_on() { # KIND CLIENTS
	local image=$images/$1/database.raw tps
	[ "$1" != raw ] || image=/srv/database.raw
	[ -e "$lab_dir/world/database.raw" ] || postgres image /run/world/database.raw "$file_mib" || return 1
	on host1 test -e "$image" || on host1 dd if=/run/world/database.raw of="$image" bs=1M oflag=direct conv=fsync status=none || return 1
	settle
	tps=$(postgres bench "$image" "$2" "$seconds") && echo "$tps 0 - -"
}
