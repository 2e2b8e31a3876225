# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by t_backup_cost.sh
# What the benchmark of backups saves: real files in virt-install's kind of image, and the recorded writes of a database on top of them.

# Leaves $world/data with so much of an archive of this machine's programs and their files, the same each time.
make_data() { # MIB
	[ "$(stat -c %s "$world/data" 2>/dev/null)" != $(($1 << 20)) ] || return 0
	find /usr -xdev -type f -size -64M -print0 | sort -zR --random-source=<(yes) | tar -c --null -T - 2>/dev/null | head -c "$1M" >"$world/data"
	[ "$(stat -c %s "$world/data")" = $(($1 << 20)) ] || { echo "/usr has less than $1 MiB: set VT_DATA_MIB"; return 1; }
}

# Leaves $world/image, whose disk begins with that data.
make_image() { # MIB GIB
	make_data "$1" && truncate -s "$2G" "$world/data" && "$repo/tests/guest/make-image" "$world/data" "$world/image" &&
		truncate -s "$1M" "$world/data" && sync -f "$world"
}

# It is a new file, of which vmtwin knows nothing. cp would take three times as long.
put() { # HOST data|image PATH
	on "$1" bash -ec 'rm -f "$2"; qemu-img convert -f raw -O raw -t none -S 1M -W "/run/world/$1" "$2"; sync "$2"' - "$2" "$3"
}

# Leaves $world/iolog for fio, and describes it. The guest's regions of 4 MiB are moved together, so that the writes change the data and fill
# no holes. They stay as many as they were, if the data has room for them.
make_iolog() { # MIB
	awk -v room=$(($1 / 4 - 1)) -v iolog="$world/iolog" '
		/^#/ { next }
		NR == FNR { for (r = int($1 / 4096); r * 4096 < $1 + $2; r++) touched[r]; last = r > last ? r : last; next }
		!regions {
			for (r = 0; r < last; r++) if (r in touched) place[r] = regions++ % room
			print "fio version 2 iolog\ndisk add\ndisk open" >iolog
		}
		{ printf "disk write %.0f %d\n", (place[int($1 / 4096)] * 4096 + $1 % 4096) * 1024, $2 * 1024 >iolog; writes++; kib += $2 }
		$3 { print "disk sync 0 0" >iolog; flushes++ }
		END {
			print "disk close" >iolog
			printf "%d writes, %d flushes, %.0f MiB, in %d regions of 4 MiB\n", writes, flushes, kib / 1024, regions < room ? regions : room
		}' "$repo/tests/bench/postgres.writes"{,}
}

# Five minutes of the database, as fast as they go. The data is new each time, and shrinks about as the table of tests/bench/postgres does.
# QEMU's block layer writes it, and so keeps the image's bitmaps up to date.
replay() { # HOST IMAGE
	local server code=0
	on "$1" qemu-nbd --fork --persistent --pid-file /run/replay.pid --socket /run/replay.socket -f qcow2 --cache none "$2" >"$world/said" 2>&1 ||
		{ cat "$world/said"; return 1; }
	server=$(on "$1" cat /run/replay.pid) || return 1
	on "$1" fio --name=replay --ioengine=nbd --uri='nbd+unix:///?socket=/run/replay.socket' --read_iolog=/run/world/iolog --replay_no_stall=1 \
		--refill_buffers --buffer_compress_percentage=60 --buffer_compress_chunk=4k --randrepeat=0 || code=$?
	on "$1" kill "$server" && wait_for 60 on "$1" test ! -e "/proc/$server" && return $code
}
