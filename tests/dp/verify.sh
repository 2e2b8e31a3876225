# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Comparing both copies while they are written. Sourced by run.sh.

found() { grep '^found' "$WORK/out" | sort; }

flip_byte() { # FILE OFFSET
	local old
	old=$(od -An -tu1 -j "$2" -N 1 "$1" | tr -d ' ')
	printf '%b' "\\x$(printf %02x $((old ^ 1)))" | dd of="$1" bs=1 seek="$2" conv=notrunc,fsync status=none
}

test_verify_equal() {
	seed_store "$SA"
	pair_start && pair_up && must verify a compare "$WORK/replaced/1" || return
	[ -z "$(found)" ] || fail "equal copies differ: $(found)" || return
	grep -q '^verified a \([0-9]*\) of \1 bytes, 10 names, 0 found' "$WORK/out" || fail "not all was looked at: $(grep ^verified "$WORK/out")"
}

test_verify_finds_and_repairs_a_byte() {
	seed_store "$SA"
	pair_start && pair_up || return
	flip_byte "$SB/dense" 3210987
	flip_byte "$SB/sparse" 500000000 # where the source has a hole
	flip_byte "$SB/dir/odd" 70000    # the last one
	cp "$SB/dense" "$WORK/dense.before"
	must verify a compare "$WORK/replaced/1" || return
	[ "$(found | sed 's/repaired [1-3]/repaired/; s,dir/odd,hard,')" = "found content 3210987 3210988 repaired dense
found content 500000000 500000001 repaired sparse
found content 70000 70001 repaired hard" ] || fail "found: $(found)" || return
	[ "$(sort "$WORK/replaced/1/list" | sed 's/^[0-9]*//' | grep -c 'as the peer had them')" = 3 ] || fail "no list of what was replaced" || return
	local kept
	kept=$(sed -n 's/^\([0-9]*\): offset 3210987, length 1 of dense, .*/\1/p' "$WORK/replaced/1/list")
	cmp "$WORK/replaced/1/$kept" <(tail -c +3210988 "$WORK/dense.before" | head -c 1) || fail "the replaced byte was not kept" || return
	compare
}

test_verify_names_and_attributes() {
	seed_store "$SA"
	pair_start && pair_up || return
	chmod 600 "$SB/dense" && chown 3:4 "$SB/dir" && setfattr -n trusted.a -v 9 "$SB/hard" && truncate -s 8M "$SB/sparse" || return
	rm "$SB/soft" && rmdir "$SB/empty" && rm -r "$SB/dir/sub" && echo x >"$SB/dir/more" && mkdir "$SB/extra" && echo x >"$SB/extra/y" || return
	touch "$SB/new" && mv "$SB/new" "$SB/fifo" || return # another file under a name that is right
	must verify a compare "$WORK/replaced/1" || return
	[ "$(found | grep -v '^found content')" = "found attributes 0 0 left 0 dense
found attributes 0 0 left 0 dir
found attributes 0 0 left 0 dir/odd
found attributes 0 0 left 0 fifo
found attributes 0 0 left 0 hard
found attributes 0 0 left 0 sparse
found extra 0 0 left 0 dir/more
found extra 0 0 left 0 extra
found missing 0 0 left 0 dir/sub
found missing 0 0 left 0 empty
found missing 0 0 left 0 soft" ] || fail "found: $(found)" || return
	grep -q 'broken: .* a resynchronisation is to repair it' "$WORK/out" || fail "no resync is asked for" || return
	grep -rqx x "$WORK/replaced" || fail "what the resync would delete is not kept"
}

# Changes of every kind, until $WORK/enough is there.
load_begins() {
	rm -f "$WORK/enough"
	(
		seed=20
		while [ ! -e "$WORK/enough" ]; do
			mix "$MA" $((seed++)) 2 || exit 1
		done
	) &
	mix_pid=$!
	(
		while [ ! -e "$WORK/enough" ]; do
			fio --name=w --filename="$MA/w" --size=4M --rw=randwrite --bsrange=512-64k --bs_unaligned=0 --iodepth=16 --ioengine=libaio \
				--direct=1 --runtime=2 --time_based --randrepeat=0 --fdatasync=200 >"$WORK/fio" 2>&1 || exit 1
		done
	) &
	fio_pid=$!
}
load_ends() {
	touch "$WORK/enough"
	[ -z "${mix_pid:-}" ] || wait "$mix_pid" || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	wait "$fio_pid" || fail "fio: $(tail -n 3 "$WORK/fio")"
}

# As a guest: bursts of writes all over the image that is compared, each followed by a flush.
bursts_begin() {
	rm -f "$WORK/enough"
	(
		while [ ! -e "$WORK/enough" ]; do
			fio --name=w --filename="$MA/image" --offset=1M --rw=randwrite --bs=4k --iodepth=16 --ioengine=libaio --direct=1 --runtime=5 \
				--time_based --randrepeat=0 --norandommap --fdatasync=256 --thinktime=500ms --thinktime_blocks=256 >"$WORK/fio" 2>&1 || exit 1
		done
	) &
	fio_pid=$!
}

# Everything that a verification compares changes meanwhile, and still both copies are the same at each moment of the stream. Then one
# byte is flipped. MIB: an image beside it; RUNS; LOAD: bursts_begin instead
test_verify_under_load() {
	local mix_pid fio_pid i began=$SECONDS mib=${MIB:-24}
	seed_store "$SA"
	full_file "$SA/image" "$mib"
	SYNC_S=900 && pair_start && pair_up || return
	"${LOAD:-load_begins}"
	for ((i = 0; i < ${RUNS:-5}; i++)); do
		ANSWER_S=900 cmd verify a compare "$WORK/replaced/1" || break
	done
	began=$((SECONDS - began))
	flip_byte "$SB/image" 700001
	ANSWER_S=900 cmd verify a compare "$WORK/replaced/load"
	load_ends || return
	[ "$(grep -c '^verified' "$WORK/out")" = $((${RUNS:-5} + 1)) ] || fail "a run did not end" || return
	[ "$(found)" = "found content 700001 700002 repaired 1 image" ] || fail "not just the flipped byte: $(found)" || return
	say "$i times $mib MiB compared under load in $began s: no false alarm; one flipped byte was found and repaired"
	compare
}

test_verify_survives_link_drops() {
	seed_store "$SA"
	dd if=/dev/urandom of="$SA/big" bs=1M count=300 status=none
	pair_start && pair_up || return
	mix "$MA" 12 "$SECS" &
	local mix_pid=$! i
	must verify a start - || return
	for ((i = 0; i < 4; i++)); do
		must link drop && must wait up 10 || return
	done
	cmd verify a compare "$WORK/replaced/1" && fail "a second one begins beside it"
	wait $mix_pid || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	grep -q broken "$WORK/out" && { fail "the stream broke" || return; }
	must verify a wait - || return
	[ -z "$(found)" ] || fail "found: $(found)" || return
	must end && cmd verify a compare "$WORK/replaced/1" && { fail "it begins without a copy there" || return; }
	grep -q 'has no complete copy' "$WORK/out" || fail "the reason is missing"
}
