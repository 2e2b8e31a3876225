# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh
# Two real workers (older.sh) on disks that lose sectors or hang. Sourced by run.sh.

# shellcheck source=tests/lib/sector.sh
. tests/lib/sector.sh

sick_disks() {
	local dir
	for dir in "$(host a)" "$(host b)"; do
		touch "$dir/sick" && health_line well >"$dir/health" && umount "$dir/fs" &&
			"$BUILD/tests/sick-disk" "$dir/img" "$dir/health" "$dir/sick" && mount -o loop "$dir/sick" "$dir/fs"
	done
}
files_to_spoil() { # DIRECTORY
	head -c 4M /dev/urandom >"$1/disk" && fallocate -p -o 1028K -l 8K "$1/disk" && head -c 5000 /dev/urandom >"$1/small" &&
		cp "$1/disk" "$1/small" "$WORK"
}
on_sick_disks() { # MKFS COMMAND...
	local said mark n
	MKFS=$1 DISKS=sick_disks FILL=files_to_spoil workers_up ${LIMIT_S:+"disk_timeout_s = $LIMIT_S"} && "${@:2}"
	for n in a b; do health_line well >"$(host $n)/health" && umount -l "$(host $n)/sick"; done
	workers_end
}
extents() { xfs_io -r -c fsync -c 'fadvise -d 0 1g' -c fiemap "$(data "$1")/$2"; }                         # HOST FILE
spoil() { extents "$1" "$2" | bad_lines "${@:3}" >>"$(host "$1")/health" || fail "$2 is not spoilt on $1"; } # HOST FILE OFFSET...
is_right() { dd if="$1/$2" bs=1M iflag=direct status=none | cmp -s - "$WORK/$2"; }                          # DIRECTORY FILE
reads_right() { is_right "$@" || fail "$1/$2 is not read as it was written"; }
has_logged() { grep -q "$2" "$(host "$1")/log/vm1.log" || fail "$1 has not logged '$2'"; } # HOST PATTERN
is_whole() { reads_right "$(data "$1")" disk && reads_right "$(data "$1")" small; }        # HOST

readers_repair() {
	local n blocks
	mark=$(grep -c '^status b' "$WORK/out") blocks=$(stat -c %b "$(data a)/disk")
	spoil a disk 1048576 3145728 3149824 && spoil b disk 1064960 || return # in one grain, around a hole
	for n in a b; do
		spoil $n small 4096 && reads_right "$(mounted $n)" disk && reads_right "$(mounted $n)" small && is_whole $n || return
	done
	has_logged a 'disk cannot be read at offset 3145728, length 8192.*was repaired' && has_logged b 'small .* offset 4096, length 904' || return
	[ "$(stat -c %b "$(data a)/disk")" = "$blocks" ] || fail "a hole was filled" || return
	spoil a disk 8192 && spoil b disk 8192 || return
	! is_right "$(mounted a)" disk 2>/dev/null || fail "what both have lost is read" || return
	has_logged a 'offset 8192, length 4096.*lost it too' || return
	dd if="$WORK/disk" of="$(mounted a)/disk" bs=16k count=1 oflag=direct conv=notrunc status=none && is_whole a && is_whole b || return
	[ "$(states_of_b "$mark")" = "SECOND green" ] || fail "the pair was not green all the time: $(states_of_b "$mark")"
}
verification_repairs() {
	spoil a disk 65536 2097152 && spoil b disk 69632 1048576 && spoil b small 4096 && verified 'state=done .*resync=0 .*found=5' || return
	[[ $said != *repaired=0* ]] || fail "something is left: $said" || return
	is_whole a && is_whole b && shown b "SECOND green"
}
resync_overwrites() {
	local file
	answered b stop rc=0 && wait "${WORKERS[b]}" && spoil b disk 4096 && spoil b small 4096 || return
	for file in disk small; do echo new 1<>"$WORK/$file" && echo new 1<>"$(mounted a)/$file"; done
	spoil a disk 2097152 && ! is_right "$(mounted a)" disk 2>/dev/null && has_logged a 'no other up-to-date copy' || fail "alone" || return
	worker start b
	shown b "SECOND green" && is_whole b && has_logged b 'disk cannot be read.*overwritten' && reads_right "$(mounted a)" disk
}
older_bytes_are_not_fetched() {
	answered b stop rc=0 && wait "${WORKERS[b]}" && echo newest 1<>"$(mounted a)/disk" && spoil a disk 0 || return
	worker start b
	shown a "cannot become complete: disk" || return
	! dd if="$(mounted a)/disk" bs=4k count=1 iflag=direct >/dev/null 2>&1 || fail "what only a had is read"
}
all_repair() { readers_repair && verification_repairs && resync_overwrites && older_bytes_are_not_fetched; }
test_sectors_are_repaired_ext4() { on_sick_disks without_reflinks all_repair; }
test_sectors_are_repaired_xfs() { on_sick_disks with_reflinks all_repair; }

sector_mix() { # SEED SECONDS
	local n words=()
	for n in a b; do words+=("$(mounted $n)/disk" "$(host $n)/health" "$(extents $n disk | places_of 0)"); done
	"$BUILD/tests/sector-mix" "$1" "$2" "${words[@]}" 2>&1
}
is_in_mode() { answered a mode rc=0 && answered b mode rc=0 && grep '^reply a mode' "$WORK/out" | tail -n 1 | grep -q "mode=$1"; }
writes_race_repairs() {
	local mode seed=${VT_SEED:-$RANDOM} counts
	for mode in sync semi flush async; do
		sed -i "s/^mode .*/mode = $mode/" "$WORK"/w/?/units/vm1.conf
		wait_for 60 is_in_mode $mode || fail "no mode $mode" || return
		counts=$(sector_mix "$seed" "$(short_or_long 1 20)") || fail "$mode, seed $seed: $counts" || return
		say "$mode: ${counts% *} sectors went bad, ${counts#* } reads met one on both hosts"
		same_files "$(data a)" "$(data b)" || return
	done
}
test_sectors_under_writes_ext4() { on_sick_disks without_reflinks writes_race_repairs; }
test_sectors_under_writes_xfs() { on_sick_disks with_reflinks writes_race_repairs; }

bad_left() { grep -c ^bad "$(host a)/health"; }
has_repaired_some() { [ "$(bad_left)" -lt 200 ]; }
power_fails_in_repairs() {
	local round n
	for ((round = 0; round < $(short_or_long 1 10); round++)); do
		health_line "slow 10" >"$(host a)/health"
		# shellcheck disable=SC2046 # words
		spoil a disk $(seq 0 4096 $((199 * 4096))) || return
		is_right "$(mounted a)" disk 2>/dev/null 9>&- &
		wait_for 60 has_repaired_some || fail "no repair begins" || return
		kill -STOP "${WORKERS[@]}"
		for n in a b; do xfs_io -x -c shutdown "$(host $n)/fs"; done
		for n in a b; do worker kill $n; done
		wait $!
		health_line well 1<>"$(host a)/health"
		for n in a b; do mount_again "$(host $n)/sick" "$(host $n)/fs" && worker start $n; done
		[ "$(bad_left)" -gt 0 ] || fail "the repair had ended" || return
		shown b "SECOND green" && answered a promote rc=0 && reads_right "$(mounted a)" disk && is_whole a && is_whole b || return
	done
}
test_sectors_and_power_cut_ext4() { on_sick_disks without_reflinks power_fails_in_repairs; }
test_sectors_and_power_cut_xfs() { on_sick_disks with_reflinks power_fails_in_repairs; }

monitor_says() { answered a monitor rc=0 && grep '^reply a monitor' "$WORK/out" | tail -n 1 | grep -q "$1"; }
hangs_in() { # WORDS-OF-MONITOR COMMAND...
	health_line hang 1<>"$(host a)/health"
	outlast 200 # TRUST_NAMES_NS of path/disk.c
	"${@:2}" 9>&- &
	wait_for 60 monitor_says "$1" || fail "a hang in $2 does not lead to $1"
	health_line well 1<>"$(host a)/health"
	wait $!
}
hangs_are_watched() {
	hangs_in 'failed=0 .*stalled=1' mv "$(mounted a)"/{small,renamed} && wait_for 60 monitor_says stalled=0 || fail "the rename fails" || return
	has_logged a 'did not answer for' && hangs_in failed=1 is_right "$(mounted a)" disk
}
test_disk_hangs_are_watched() { LIMIT_S=10 on_sick_disks without_reflinks hangs_are_watched; }
