# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Two data paths under test: starts dp-pair on fresh directories, talks to it line by line.

# shellcheck source=tests/lib/suite.sh
. tests/lib/suite.sh

WORK=${WORK:-$(mktemp -d "${DP_DIR:-/var/tmp}/vmtwin-dp.XXXXXX")} # DP_DIR: on a file system with direct I/O
BUILD=${BUILD:-build}
PORT=${PORT:-7811}
SA=$WORK/sa MA=$WORK/ma SB=$WORK/sb MB=$WORK/mb
PAIR_PID=
LOOPS=()
PAIR_MORE=() # further arguments of dp-pair
DRIVES=$WORK # where the images of loop devices lie

say() { printf '%s\n' "$*"; }

after_failure() {
	tail -q -n 20 "$WORK/out" "$WORK/err" 2>/dev/null | sed 's/^/         | /'
	pair_stop
}

has_ended() { ! kill -0 "$1" 2>/dev/null; } # PID

# FILE becomes a link to an empty image.
new_drive() { # FILE MIB
	local image=${1#"$WORK"/}
	image=$DRIVES/drive-${image//\//-}
	rm -f "$image"
	truncate -s "${2}M" "$image" && ln -sf "$image" "$1"
}

# Empty stores and mount directories.
fresh() {
	local dir
	for dir in "$MA" "$MB"; do
		mkdir -p "$dir"
		chattr -i "$dir" 2>/dev/null || true
	done
	for dir in "$SA" "$SB"; do
		mountpoint -q "$dir" && umount "$dir"
		rm -rf "$dir"
		mkdir -p "$dir"
	done
}

# Gives each store a file system of its own, sizes in MiB.
stores() {
	small_fs "$SA" "$1"
	small_fs "$SB" "$2"
}

small_fs() { # DIR MIB
	new_drive "$1.img" "$2"
	mkfs.ext4 -qF -m 0 "$1.img"
	mount -o loop "$1.img" "$1"
	rmdir "$1/lost+found"
	LOOPS+=("$1")
}

# What was not flushed is gone. The kernel may hold the files of a killed process a moment longer, for its io_uring.
cut_and_mount() { xfs_io -x -c shutdown "$2" && mount_again "$@"; } # IMAGE DIR
mount_again() { wait_for 30 umount "$2" && mount -o loop "$1" "$2"; }

pair_is_ready() { grep -q '^ready' "$WORK/out"; }
pair_start() {
	rm -f "$WORK/in"
	mkfifo "$WORK/in"
	: >"$WORK/out"
	"$BUILD/tests/dp-pair" "$SA" "$MA" "$SB" "$MB" "$PORT" "${PAIR_MORE[@]}" <"$WORK/in" >"$WORK/out" 2>"$WORK/err" &
	PAIR_PID=$!
	exec 9>"$WORK/in"
	wait_for 60 or_pair_ended pair_is_ready
	pair_is_ready || fail "dp-pair doesn't start"
}
or_pair_ended() { "$@" || has_ended "$PAIR_PID"; }

pair_stop() {
	local pid=$PAIR_PID
	[ -n "$pid" ] || return 0
	PAIR_PID=
	echo quit >&9 2>/dev/null || true
	exec 9>&-
	wait_for 60 has_ended "$pid" || { kill -9 "$pid"; fail "dp-pair did not end by itself"; }
	wait "$pid" 2>/dev/null || fail "dp-pair ended with an error"
	umount -l "$MA" "$MB" 2>/dev/null || true
}

# Sends a line, waits for its answer (ANSWER_S seconds at most).
cmd() {
	local answers before
	read_answers
	before=${#answers[@]}
	echo "$*" >&9
	wait_for "${ANSWER_S:-120}" or_pair_ended has_more_answers "$before"
	has_more_answers "$before" && [ "${answers[before]}" = ok ]
}
read_answers() { # sets answers, and starts no program
	local word
	answers=()
	while read -r word _; do
		[[ $word != ok && $word != fail ]] || answers+=("$word")
	done <"$WORK/out"
}
has_more_answers() { read_answers && [ ${#answers[@]} -gt "$1" ]; }

must() { cmd "$@" || fail "'$*' was not done"; }

holds_a_request() { cmd stat a && awk '/^stat a/ { held = $10 } END { exit !held }' "$WORK/out"; }
write_is_held() { wait_for 15 holds_a_request || fail "the write is not held"; }

# From nothing to a pair with a as the source.
pair_up() {
	must link up && must wait up 10 && must policy a solo && must sync a &&
		must wait synced "${SYNC_S:-60}" && must policy a pair
}

# Everything that has to be equal on both hosts, as text.
listing() {
	(
		cd "$1" || exit 1
		find . -printf '%P|%y|%m|%U|%G|%l|%n' \( -type f -printf '|%s' -o -printf '|-' \) -printf '\n' | sort
		find . -print0 | sort -z | xargs -0 getfattr -h -d -m - 2>/dev/null
		find . -type f -links +1 -printf '%i %P\n' | sort -k2 |
			awk '{ if (!($1 in s)) s[$1] = ++n; print "same", s[$1], $2 }'
	)
}

# Data extents of a file, as "start-end" in grains.
holes() { xfs_io -r -c 'seek -a -r 0' "$1" 2>/dev/null | awk '{ printf "%s %d\n", $1, $2 / 65536 }'; }

# Of the same size. cmp would read every hole.
same_content() { # FILE FILE SIZE
	if [ "$3" -lt $((64 << 20)) ]; then cmp -s "$1" "$2"; else qemu-img compare -q -U -f raw -F raw "$1" "$2"; fi
}

same_files() { # DIR DIR
	if ! diff <(listing "$1") <(listing "$2") >"$WORK/diff"; then
		cp "$WORK/diff" "$WORK/diff.names"
		fail "names or attributes differ: $(head -n 5 "$WORK/diff")"
		return 1
	fi
	local size f
	while IFS=' ' read -r -d '' size f; do
		same_content "$1/$f" "$2/$f" "$size" || {
			fail "content differs: $f: $(cmp "$1/$f" "$2/$f" 2>&1)"
			return 1
		}
	done < <(cd "$1" && find . -type f -printf '%s %p\0')
}

compare() {
	must drain a && must flush a && must flush b && same_files "$SA" "$SB" || return 1
	local a b
	a=$(du -s "$SA" | cut -f1) b=$(du -s "$SB" | cut -f1)
	[ $((b - a)) -lt $((a / 4 + 2048)) ] || {
		fail "not sparse: $a KiB here, $b KiB there"
		return 1
	}
}

cleanup() {
	pair_stop
	local dir
	for dir in "${LOOPS[@]}"; do
		mountpoint -q "$dir" && umount -l "$dir"
	done
	chattr -i "$MA" "$MB" 2>/dev/null || true
	rm -rf "$WORK"
}

# shellcheck source=tests/dp/space.sh
. tests/dp/space.sh
# shellcheck source=tests/dp/maps.sh
. tests/dp/maps.sh
# shellcheck source=tests/dp/log.sh
. tests/dp/log.sh
# shellcheck source=tests/dp/hashes.sh
. tests/dp/hashes.sh
# shellcheck source=tests/dp/async.sh
. tests/dp/async.sh
