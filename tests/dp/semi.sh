# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # variables of lib.sh
# Mode semi: the secondary acknowledges what it has in memory. Sourced by run.sh.

# With a file of 4 MiB, and the room that such acknowledgements need.
semi_up() {
	stores 1600 1600
	dd if=/dev/urandom of="$SA/f" bs=1M count=4 status=none
	pair_start && pair_up && must memory b on
}

# write BYTE BLOCK [COUNT [FLAGS]]: direct writes of 4 KiB
write() {
	head -c "$((${3:-1} * 4096))" /dev/zero | tr '\0' "$1" |
		timeout 60 dd of="$MA/f" bs=4096 seek="$2" iflag=fullblock conv="notrunc${4:+,$4}" oflag=direct status=none
}
byte() { dd if="$1/f" bs=4096 skip="$2" count=1 status=none | head -c 1; }

test_semi_waits_for_no_disk_there() {
	semi_up || return
	fsfreeze -f "$SB" || return
	local begun=$SECONDS flush many
	write a 0 8 || { fsfreeze -u "$SB"; fail "a write waits for the other disk" || return; }
	[ $((SECONDS - begun)) -lt 20 ] || { fsfreeze -u "$SB"; fail "a write waited for the other disk" || return; }
	write b 8 1 fsync &
	flush=$!
	write c 16 800 &
	many=$!
	let_run 2
	kill -0 $flush 2>/dev/null || { fsfreeze -u "$SB"; fail "a flush did not wait for the other disk" || return; }
	kill -0 $many 2>/dev/null || { fsfreeze -u "$SB"; fail "there is no limit to what the other disk lacks" || return; }
	timeout 20 dd if="$MA/f" of=/dev/null bs=4096 count=8 iflag=direct status=none ||
		{ fsfreeze -u "$SB"; fail "reads wait, too" || return; }
	fsfreeze -u "$SB"
	wait $flush && wait $many || fail "the writes did not go on" || return
	compare
}

# The primary and its link are gone. The second write to a block had to wait for the first one.
test_semi_outlives_the_primary() {
	semi_up || return
	fsfreeze -f "$SB" || return
	if ! write a 5 || ! write b 5; then
		fsfreeze -u "$SB"
		fail "a write waits for the other disk" || return
	fi
	cmd link down && cmd end
	fsfreeze -u "$SB"
	must flush b || return
	[ "$(byte "$SB" 5)" = b ] || fail "an acknowledged write is missing on the other host"
}

test_semi_link_drops_under_load() {
	semi_up || return
	local i mix_pid
	mix "$MA" 14 $((SECS * 2)) &
	mix_pid=$!
	for ((i = 0; i < SECS; i++)); do
		let_run 1
		must link drop && must wait up 10 || return
	done
	wait $mix_pid || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	grep -q 'broken\|lacks' "$WORK/out" && { fail "the stream broke" || return; }
	compare
}

test_semi_hand_over() {
	semi_up || return
	mix "$MA" 15 "$SECS" || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	must drain a && must policy a readonly && must flush b && must turn && must policy b pair && must memory a on || return
	mix "$MB" 16 "$SECS" || fail "the mix after it failed: $(tail -n 2 "$WORK/mix")" || return
	must drain b && must flush a && must flush b && same_files "$SA" "$SB"
}
