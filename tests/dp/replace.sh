# shellcheck shell=bash disable=SC2154 # variables of lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Programs that replace a file without a flush, as swtpm does, and then a power cut of both hosts. On XFS, which makes a name durable
# without its data. Sourced by run.sh.

WAYS="renamed exchanged linked after_backup in_directory rewritten"

on_xfs() {
	local dir way
	for dir in "$SA" "$SB"; do
		truncate -s 2G "$dir.xfs" && mkfs.xfs -qf "$dir.xfs" && mount -o loop "$dir.xfs" "$dir" || fail "no XFS" || return
		LOOPS+=("$dir")
	done
	for way in $WAYS; do
		mkdir "$SA/$way" && echo old >"$SA/$way/state"
	done
	echo x >"$SA/disk"
}

replace_by() { # WAY DIRECTORY
	case $1 in
	renamed) echo new >"$2/temp" && mv "$2/temp" "$2/state" ;;
	exchanged) echo new >"$2/temp" && "$BUILD/tests/exchange" "$2/state" "$2/temp" ;;
	linked) echo new >"$2/temp" && rm "$2/state" && ln "$2/temp" "$2/state" ;;
	after_backup) echo new >"$2/temp" && mv "$2/state" "$2/backup" && mv "$2/temp" "$2/state" ;;
	in_directory) mkdir "$2.new" && echo new >"$2.new/state" && "$BUILD/tests/exchange" "$2.new" "$2" ;;
	rewritten) exec 8>"$2/state" && echo new >&8 && sync "$MA/disk" ;; # still open at the guest's next flush
	esac
}

# Somebody else's flush on the same file system takes all names to the disk.
both_lose_power() {
	local dir
	for dir in "$SA" "$SB"; do
		echo x >"$dir/other" && sync "$dir/other" && xfs_io -x -c shutdown "$dir" || fail "no power cut" || return
	done
	kill -9 "$PAIR_PID"
	wait "$PAIR_PID" 2>/dev/null
	PAIR_PID=
	exec 8>&-
	umount -l "$MA" "$MB"
	for dir in "$SA" "$SB"; do
		mount_again "$dir.xfs" "$dir" 2>/dev/null || fail "not mounted again" || return
	done
}

alone() { must policy a solo; }
in_mode_sync() { pair_up; }
in_mode_semi() { pair_up && must memory b on; }
in_mode_async() { pair_up && must ahead a 16 60000; }

survives() { # MODE WAY...: a cut for each, because the flush for one would help those before it
	local way dir lost=
	on_xfs || return
	for way in "${@:2}"; do
		sync -f "$SA" && pair_start && "$1" || return
		replace_by "$way" "$MA/$way" || fail "$way: it is refused" || return
		both_lose_power || return
		for dir in "$SA" "$SB"; do
			[ "$1$dir" = "alone$SB" ] || [ "$(tr -d '\0' <"$dir/$way/state")" = new ] || lost+=" ${dir##*/}/$way"
		done
	done
	[ -z "$lost" ] || fail "the new content is lost in:$lost"
}

# shellcheck disable=SC2086
test_replaced_file_survives_a_power_cut() { survives in_mode_sync $WAYS; }
test_replaced_file_survives_in_mode_semi() { survives in_mode_semi renamed; }
test_replaced_file_survives_in_mode_async() { survives in_mode_async renamed; }
test_replaced_file_survives_alone() { survives alone renamed; }
