# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # variables of lib.sh
# Modes async and flush: the guest is answered by this host alone, up to a bound. Sourced by lib.sh; what it calls is there when it runs.

# async_up MIB MS: with a file of 4 MiB, and the room that such acknowledgements need.
async_up() {
	stores 1600 1600
	dd if=/dev/zero of="$SA/f" bs=1M count=4 status=none
	pair_start && pair_up && must ahead a "$1" "$2"
}
ahead() { must stat a && grep '^stat a' "$WORK/out" | tail -n 1 | awk '{ print $18 }'; }

# The other disk stands still: neither writes nor flushes wait, up to the bound. Both hosts are one process here, and the kernel does few
# waiting operations of a process at once: no more before the flush, and no command until the disk goes on.
test_async_waits_for_nothing_there() {
	async_up 2 60000 || return
	fsfreeze -f "$SB" || return
	local many begun=$SECONDS
	if ! write a 0 2 || ! write b 2 1 fsync; then
		fsfreeze -u "$SB"
		fail "a write or a flush waits for the other disk" || return
	fi
	[ $((SECONDS - begun)) -lt 20 ] || { fsfreeze -u "$SB"; fail "they waited for the other disk" || return; }
	write c 16 800 & # more than 2 MiB
	many=$!
	let_run 2
	kill -0 $many 2>/dev/null || { fsfreeze -u "$SB"; fail "there is no bound" || return; }
	fsfreeze -u "$SB"
	wait $many || fail "the writes did not go on" || return
	compare || return
	[ "$(ahead)" = 0 ] || fail "$(ahead) are left"
}

# Nothing is held while the link is away, and then nothing is missing: no resync is needed.
test_async_link_away() {
	async_up 16 60000 || return
	write a 0 100 && must link down && write b 50 300 && write c 0 1 fsync ||
		fail "the guest waits for the link" || return
	must link up && must wait up 10 && compare || return
	grep -q 'broken' "$WORK/out" && { fail "the stream broke" || return; }
	[ "$(byte "$SB" 349)$(byte "$SB" 0)" = bc ] || fail "what was written meanwhile is missing"
}

# waits_for_the_link WHAT DD-OPTION...
waits_for_the_link() {
	local writer
	must link down || return
	dd if=/dev/urandom of="$MA/f" bs=4k count=1 status=none "${@:2}" &
	writer=$!
	write_is_held && ! has_ended $writer || fail "$1 does not wait for the other host" || return
	must link up && must wait up 10 && wait $writer
}
test_flush_waits_for_what_is_not_cached() {
	async_up 16 60000 && must cache a 16 60000 && must link down || return
	timeout 60 dd if=/dev/urandom of="$MA/f" bs=4k count=100 oflag=direct conv=notrunc status=none &&
		timeout 60 xfs_io -d -c 'fpunch 64k 64k' "$MA/f" || fail "a disk's write waits for the link" || return
	must link up && must wait up 10 || return
	waits_for_the_link "a flush" oflag=direct conv=notrunc,fdatasync && waits_for_the_link O_DSYNC oflag=direct,dsync conv=notrunc &&
		waits_for_the_link "a write without O_DIRECT" conv=notrunc && compare
}

test_async_link_drops_under_load() {
	async_up 4 1000 || return
	local i mix_pid
	mix "$MA" 17 $((SECS * 2)) &
	mix_pid=$!
	for ((i = 0; i < SECS; i++)); do
		let_run 1
		must link drop && must wait up 10 || return
	done
	wait $mix_pid || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	grep -q 'broken' "$WORK/out" && { fail "the stream broke" || return; }
	compare
}

has_block() { dd if="$1/f" bs=4096 skip="$2" count=1 iflag=direct status=none | grep -qa a; } # STORE BLOCK: it was written

# The primary ends in the midst of its writes. What the other host has is all up to some moment, and nothing later.
test_async_leaves_a_tail() {
	async_up 16 60000 || return
	local writer there writes
	writes=$(short_or_long 400 900)
	for ((there = 0; there < writes; there++)); do write a "$there" || break; done &
	writer=$!
	wait_for 60 has_block "$SB" 10 || fail "nothing reaches the other host" || return
	must link down || return
	wait $writer
	[ "$(byte "$SA" $((writes - 1)))" = a ] || fail "the guest waits for the link" || return
	must end && must flush b || return
	there=$(tr -d '\0' <"$SB/f" | wc -c)
	[ "$there" -gt 0 ] && [ "$there" -lt $((writes * 4096)) ] || fail "$((there / 4096)) of $writes writes are there" || return
	cmp -n "$there" "$SA/f" "$SB/f" || fail "something in the middle is missing"
}
