# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# Views (replicator/backup/view): they stay as at their moment, and whatever happens to them, the guest notices nothing. Sourced by run.sh.

declare -A view_holder view_server

view_pair() { # MKFS MIB: stores as a worker has them
	local store
	for store in "$SA" "$SB"; do
		new_drive "$store.img" "$2" && $1 "$store.img" && mount -o loop "$store.img" "$store" && mkdir "$store/data" || return
		LOOPS+=("$store")
	done
	SA=$SA/data SB=$SB/data
	seed_store "$SA"
	pair_start && pair_up && must views a "$WORK" && must views b "$WORK"
}

view_try() { # NODE NAME
	local store=$SA
	[ "$1" = a ] || store=$SB
	rm -f "$WORK/$2.said"
	"$BUILD/tests/view-hold" "$WORK" "dp-$1" "${store%/data}" "$WORK/$2" >"$WORK/$2.said" 2>&1 9>&- &
	view_holder[$2]=$!
	wait_for 60 test -s "$WORK/$2.said"
	view_server[$2]=$(sed -n 's/^open //p' "$WORK/$2.said")
	[ -n "${view_server[$2]}" ]
}
view_open() { view_try "$@" || fail "no view: $(cat "$WORK/$2.said")"; }

view_close() { # NAME WORDS: that it ends with
	kill "${view_holder[$1]}" 2>/dev/null
	wait "${view_holder[$1]}"
	grep -q "$2" "$WORK/$1.said" || fail "the view $1 has not ended with '$2': $(cat "$WORK/$1.said")" || return
	[ ! -e "$WORK/$1" ] || fail "the view $1 has left its directory"
}

view_listing() { (cd "$1" && find . ! -type p -printf '%P|%y|%m|%U|%G|%l' \( -type f -printf '|%s|%n\n' -o -printf '\n' \) | sort); }
view_equals() { # NAME DIR; cp asks for holes, so both ways to read are tried
	local size name
	rm -rf "$WORK/copy" && cp -a --sparse=always "$WORK/$1" "$WORK/copy" || fail "the view $1 cannot be copied" || return
	diff <(view_listing "$WORK/$1") <(view_listing "$2") >"$WORK/diff" || fail "names differ in $1: $(head -n 5 "$WORK/diff")" || return
	while IFS=' ' read -r -d '' size name; do
		same_content "$WORK/$1/$name" "$2/$name" "$size" && same_content "$WORK/copy/$name" "$2/$name" "$size" ||
			fail "$name differs in the view $1" || return
	done < <(cd "$2" && find . -type f -printf '%s %p\0')
}

view_under_mix() { # MKFS
	local round node mix_pid
	view_pair "$1" 2000 || return
	for ((round = 1; round <= $(short_or_long 1 10); round++)); do
		mix "$MA" $((round + 100)) 2 && must drain a || fail "the mix failed" || return
		rm -rf "$WORK/moment" && cp -a "$SA" "$WORK/moment" && view_open a alone && view_open b second || return
		mix "$MA" $((round + 200)) "$SECS" &
		mix_pid=$!
		while ! has_ended $mix_pid; do view_equals second "$WORK/moment" || return; done
		wait $mix_pid || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
		truncate -s 100 "$MA/dense" "$MA/sparse" && rm -r "$MA/d1" && must drain a || return
		for node in alone second; do view_equals $node "$WORK/moment" && view_close $node lasted || return; done
		dd if=/dev/urandom of="$MA/dense" bs=1M count=40 status=none
	done
	compare
}
test_view_under_mix_ext4() { view_under_mix "mkfs.ext4 -qF"; }
test_view_under_mix_xfs() { view_under_mix "mkfs.xfs -qf"; }

# borg cuts its chunks from the ends of holes.
test_view_has_whole_holes() {
	view_pair "mkfs.ext4 -qF" 300 && view_open b holes || return
	[ "$(holes "$WORK/holes/sparse" | tail -n +2 | xargs)" = "HOLE 0 DATA 4848 HOLE 4864" ] || fail "they are $(holes "$WORK/holes/sparse" | xargs)"
	view_close holes lasted
}

# A guest writes each number to one file and then to another.
test_view_is_one_moment() {
	local i writer first second
	view_pair "mkfs.ext4 -qF" 500 || return
	(for ((i = 1; ; i++)); do
		printf %9d $i 1<>"$MA/first" && printf %9d $i 1<>"$MA/second" || exit
	done) 9>&- &
	writer=$!
	wait_for 30 test -s "$SB/second"
	for i in a b a b a b a b; do
		view_open $i now || break
		first=$(cat "$WORK/now/first") second=$(cat "$WORK/now/second")
		((second > 0 && (first == second || first == second + 1))) || fail "the view of $i has $first and $second"
		view_close now lasted || break
	done
	kill $writer || fail "the guest's write has failed"
	wait $writer 2>/dev/null
	compare
}

view_loses() { # NAME WORDS: the guest overwrites all without an error, and the reader gets one
	dd if=/dev/urandom of="$MA/dense" bs=1M count=8 oflag=direct conv=notrunc status=none || fail "the guest's write has failed" || return
	kill -CONT "${view_server[$1]}" 2>/dev/null
	! cat "$WORK/$1/dense" >/dev/null 2>&1 || fail "the view $1 is still read" || return
	! ls "$WORK/$1" >/dev/null 2>&1 || fail "the view $1 looks like a folder" || return
	view_close "$@"
}

test_view_gives_way() {
	local i
	view_pair "mkfs.ext4 -qF -m 0" 300 || return
	view_open b killed && kill -9 "${view_server[killed]}" && view_loses killed "was killed" || return
	view_open b slow && kill -STOP "${view_server[slow]}" && view_loses slow "as fast as" || return
	view_open b full && fallocate -l $(($(df -B1 --output=avail "$SB" | tail -n 1) - (18 << 20))) "$SB/../other" &&
		view_loses full "nearly full" && rm "$SB/../other" || return
	dd if=/dev/urandom of="$MA/big" bs=1M count=100 status=none && view_open b large &&
		dd if=/dev/urandom of="$MA/big" bs=1M count=100 conv=notrunc status=none || return
	fallocate -l 120M "$MA/more" && must drain a && [ "$(stat -c %s "$SB/more")" = $((120 << 20)) ] || fail "a view has kept space from the guest" || return
	view_close large "nearly full" && rm "$MA/more" "$MA/big" && must flush a && must flush b || return
	view_open b synced && must policy a solo && must sync a && must wait synced 60 && must policy a pair &&
		view_loses synced resynchronised || return
	view_open b orphan && kill -9 "${view_holder[orphan]}" || return
	wait_for 30 test ! -e "$WORK/orphan" || fail "a view has outlived its owner" || return
	for i in 1 2 3 4; do view_open b "many$i" || return; done
	! view_try b fifth || fail "there is a fifth view" || return
	view_close fifth "too many" && compare && pair_stop || return
	for i in 1 2 3 4; do view_close "many$i" "has stopped" || return; done
}
