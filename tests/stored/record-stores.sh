# shellcheck shell=bash disable=SC2034,SC2154 # variables of tests/dp
# SPDX-License-Identifier: GPL-2.0-or-later
# Two workers of the release VERSION, whose programs are in RELEASED, make the stores that README.md lists. Sourced by tests/dp/run.sh.

# The files repeat a line of text, so that the archive is small.
fill_with() { yes "$2" | dd of="$1" bs=64k seek="${4:-0}" count="$3" iflag=fullblock conv=notrunc,fsync status=none; } # FILE TEXT GRAINS [FIRST]
repeating_files() { fill_with "$1/disk" "the disk" 256 && fill_with "$1/base" "the base" 16 && fill_with "$1/spare" "a spare file" 1; } # DIRECTORY
without_journal() { mkfs.ext4 -qF -b 4096 -I 256 -N 128 -m 0 -O ^has_journal,^resize_inode "$1"; }

stops() { # HOST
	answered "$1" demote rc=0 && answered "$1" stop rc=0 || return
	wait "${WORKERS[$1]}"
}
expects_files_of() { (cd "$(store "$1")/data" && sha256sum -- *) >"$kept/files.sha256"; } # HOST

# Maps and logs are valid only with the inodes for which they were made, so whole file systems are kept.
keeps() { # HOST...
	local n
	for n; do
		wait_for 30 umount "$(host "$n")/fs" && cp --sparse=always "$(host "$n")/img" "$kept/$n.img" &&
			cp "$(host "$n")/units/vm1.conf" "$kept/$n.conf" || fail "the disk of $n is not kept" || return
	done
}

gets_hashes() { ! is_since 0.6.0 "$VERSION" || workers_hashes_hold store; }

record_apart() {
	if is_since 0.4.0 "$VERSION"; then
		flip_byte "$(store b)/data/disk" 777 && verified 'f0.repaired=1' && shown b "SECOND green" || return
	fi
	gets_hashes || return
	# No map has this write, so only the written segments tell of it.
	! is_since 0.6.0 "$VERSION" || fill_with "$(mounted a)/disk" "written as a pair" 1 200 || return
	leaves && fill_with "$(mounted a)/disk" "written alone" 2 100 && mv "$(mounted a)"/{base,renamed} && rm "$(mounted a)/spare" || return
	stops a && expects_files_of a && keeps a b
}

record_crashed() {
	gets_hashes && fill_with "$(mounted a)/disk" "written before the crash" 2 && worker kill a || return
	answered b promote rc=0 && shown b "ALONE green" && fill_with "$(mounted b)/disk" "written after the takeover" 2 4 || return
	stops b && expects_files_of b && keeps a b
}

record_resyncing() {
	leaves && expects_files_of b && fill_with "$(mounted a)/disk" "written alone" 256 || return
	echo 'resync_max_mbps = 4' >>"$(host a)/units/vm1.conf"
	worker start b
	shown b "SECOND orange older=[0-9]" && wait_for 60 grep -q "written alone" "$(store b)/data/disk" && worker kill b || return
	grep -q "the disk" "$(store b)/data/disk" || fail "the resync has ended too early" || return
	keeps b
}

record_in() { # FOLDER
	local FS_MIB=128 MKFS=without_journal FILL=repeating_files state kept
	local -A PROGRAMS=([a]=$RELEASED [b]=$RELEASED)
	for state in apart crashed resyncing; do
		[ "$state" != resyncing ] || is_since 0.1.1 "$VERSION" || continue
		kept=$1/$state
		mkdir -p "$kept" && workers_up && "record_$state" || fail "$state is not recorded" || return
		workers_end
	done
	tar -c --sparse --sort=name -C "$1" . | xz -9e >"tests/stored/$VERSION/stores.tar.xz"
}
record_stores() { in_the_stored_place record_in "$WORK/kept"; }
