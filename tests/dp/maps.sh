# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# A resync by the maps of changes: whatever was changed while the two were apart, both are equal afterwards. Sourced by run.sh.

with_maps() { # SINCE
	mkdir -p "$WORK/meta/a" "$WORK/meta/b"
	PAIR_MORE=("$WORK/meta/a" "$WORK/meta/b" "$1")
}

# The link breaks in the middle of it, and a goes on alone.
part() { must link down && must end && must flush a && must fold a && must policy a solo; }

# Back in a pair, as the decision core does it. ID: the new era.
join() { must link up && must wait up 10 && resync "$1"; }
resync() { must sync a maps && must wait synced 60 && must policy a frozen && must era "$1" && must policy a pair; }

build_twin() {
	TWIN=$WORK/fs-twin
	[ -x "$TWIN" ] || ${CC:-cc} -std=gnu2x -O2 -D_GNU_SOURCE -D_FILE_OFFSET_BITS=64 -o "$TWIN" tests/dp/fs-twin.c || fail "fs-twin can't be built"
}

# Random operations of every kind: while the link breaks, while a is alone, and during the resync. Many of them name everything, by a
# directory's new name; the fewer there are, the more is left out. ROUNDS, SEED.
test_maps_random() {
	local round seed=${SEED:-1} ops twin less=0 all
	build_twin && with_maps 0 || return
	seed_store "$SA"
	all=$(du -sB1 "$SA" | cut -f1)
	mkdir "$SA/twin" "$WORK/plain" && pair_start && pair_up && must era 1000 && hashes_hold store || return
	for ((round = 1; round <= ${ROUNDS:-$(short_or_long 10 20)}; round++)); do
		ops=$((1 << round % 10))
		twin_runs $((seed * 1000 + round)) $((ops * 4)) &
		twin=$!
		let_run "0.0$((round * 37 % 10))"
		part && wait $twin && twin_runs $((seed * 2000 + round)) $ops || fail "seed $seed, round $round" || return
		twin_runs $((seed * 3000 + round)) $ops &
		twin=$!
		join $((1000 + round * 10)) && must stat a && wait $twin || fail "seed $seed, round $round" || return
		[ "$(grep '^stat' "$WORK/out" | tail -n 1 | awk '{ print $4 }')" -lt $((all / 2)) ] && less=$((less + 1))
		compare || fail "seed $seed, round $round: the copies differ" || return
		hashes_hold store || fail "seed $seed, round $round" || return
	done
	grep -q 'event . disk\|broken' "$WORK/out" && { fail "a disk failed, or the stream broke" || return; }
	say "$less of $((round - 1)) resyncs left most of the data out"
	[ $less -gt 0 ] || fail "each resync compared everything" || return
	same_files "$SA/twin" "$WORK/plain"
}

twin_runs() { # SEED OPERATIONS
	"$TWIN" "$MA/twin" "$WORK/plain" "$1" "$2" >"$WORK/twin" || fail "seed $1: $(cat "$WORK/twin")"
}

compared() { # what the last resync has compared, in bytes
	must stat a && grep '^stat' "$WORK/out" | tail -n 1 | awk '{ print $4 }'
}

# Both end in order, and start again: nothing is compared. Then a writes alone and is killed: what it had named is on its disk.
test_maps_outlive_the_process() {
	local bytes
	seed_store "$SA"
	with_maps 0 && pair_start && pair_up && must era 1000 || return
	dd if=/dev/urandom of="$MA/dense" bs=64k seek=9 count=5 conv=notrunc oflag=direct status=none
	pair_stop
	with_maps 1000 && pair_start && join 1100 && bytes=$(compared) || return
	[ "$bytes" = 0 ] || fail "after an orderly stop, $bytes bytes were compared" || return
	pair_stop
	with_maps 1100 && pair_start && must flush a && must fold a && must policy a solo || return
	dd if=/dev/urandom of="$MA/dense" bs=64k seek=70 count=1 conv=notrunc oflag=direct status=none
	mv "$MA/hard" "$MA/moved" && echo new >"$MA/new" && rm "$MA/soft" && truncate -s 100M "$MA/sparse" || return
	kill -9 "$PAIR_PID"
	wait "$PAIR_PID" 2>/dev/null
	PAIR_PID=
	pair_start && join 1200 && bytes=$(compared) || return
	say "after a kill, $bytes bytes were compared"
	[ "$bytes" -lt 4500000 ] || fail "more than the log names" || return
	compare
}

# In a pair nothing is named on the disk, so the file of before does not count any more.
test_maps_end_with_a_crash_in_a_pair() {
	local bytes
	seed_store "$SA"
	with_maps 0 && pair_start && pair_up && must era 1000 || return
	pair_stop
	with_maps 1000 && pair_start && join 1100 || return
	kill -9 "$PAIR_PID"
	wait "$PAIR_PID" 2>/dev/null
	PAIR_PID=
	with_maps 1100 && pair_start && join 1200 && bytes=$(compared) || return
	[ "$bytes" -gt 8000000 ] || fail "only $bytes bytes were compared" || return
	grep -q 'did not stop in order' "$WORK/err" || fail "no word of the reason"
}

damage() { # STORE BYTE
	printf '%s' "$2" | dd of="$1/dense" bs=1 seek=5000000 conv=notrunc status=none
}

# While a guest writes. What no map names is not read, so a difference there stays.
test_maps_under_load() {
	local bytes mix_pid
	seed_store "$SA"
	dd if=/dev/urandom of="$SA/big" bs=1M count=24 status=none
	with_maps 0 && pair_start && pair_up && compare && must era 1000 && part || return
	dd if=/dev/urandom of="$MA/dense" bs=64k seek=3 count=1 conv=notrunc oflag=direct status=none
	dd if=/dev/urandom of="$MA/big" bs=1M count=24 conv=notrunc oflag=direct status=none
	damage "$SA" x && damage "$SB" y && must limit a 50 && must link up && must wait up 10 || return
	mix "$MA" 12 "$SECS" & # what it writes before the comparison begins is named, too
	mix_pid=$!
	resync 1100 || return
	wait $mix_pid || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	bytes=$(compared)
	say "compared $bytes bytes"
	[ "$bytes" -ge 25231360 ] && [ "$bytes" -lt 27000000 ] || fail "named are 25231360 bytes" || return
	cmp "$SA/dense" "$SB/dense" | grep -q ' 5000001,' || fail "what no map names was compared" || return
	damage "$SB" x
	compare
}

sent() { must stat a && grep '^stat' "$WORK/out" | tail -n 1 | awk '{ print $8 }'; }

# What a resync costs after one hundredth of an image was written at random, with maps and without. MIB: its size; SPREAD: in how many
# places. Times are told, not judged.
test_maps_spare_the_rest() {
	local mib=${MIB:-96} places=${SPREAD:-24} bytes sent began with_ms
	with_maps 0
	dd if=/dev/urandom of="$SA/disk" bs=1M count="$mib" status=none
	SYNC_S=900 && pair_start && pair_up && must era 1000 && part || return
	rewrite "$places" "$mib" && must flush a || return
	began=$(date +%s%N)
	join 1100 || return
	with_ms=$((($(date +%s%N) - began) / 1000000))
	bytes=$(compared) sent=$(sent)
	part && rewrite "$places" "$mib" && must flush a && must link up && must wait up 10 || return
	began=$(date +%s%N)
	must sync a && must wait synced 900 || return
	say "$mib MiB, $places grains written: compared $((bytes / 65536)), sent $((sent / 65536)) grains in $with_ms ms; without maps $((($(date +%s%N) - began) / 1000000)) ms"
	[ "$bytes" -le $((places * 65536)) ] && [ "$sent" -le $((places * 65536 * 105 / 100)) ] || fail "more than was written" || return
	compare
}

rewrite() { # PLACES MIB: grains spread over the image
	local i
	for ((i = 0; i < $1; i++)); do
		dd if=/dev/urandom of="$MA/disk" bs=64k seek=$((i * $2 * 16 / $1)) count=1 conv=notrunc oflag=direct status=none || return
	done
}

write_bytes() { awk '/^write_bytes/ { print $2 }' "/proc/$PAIR_PID/io"; }

# WRITES of 4 KiB all over a sparse image, 32 at a time: "RATE BYTES", what is written to the disks for each. No place is hit twice: that
# would spare only the small image work. The rate includes a flush: else only the run without a map could leave its data in the disk's cache.
scatter() { # pair|alone GIB maps|none
	local before rate bytes
	fresh
	sync -f "$WORK" # what the run before has left to do
	PAIR_MORE=()
	truncate -s "$2G" "$SA/disk"
	[ "$3" = none ] || with_maps 0
	{ pair_start && pair_up && must era 1000 && { [ "$1" = pair ] || part; }; } >&2 || return
	before=$(write_bytes)
	rate=$(fio --name=s --filename="$MA/disk" --rw=randwrite --bs=4k --iodepth=32 --ioengine=libaio --direct=1 --randrepeat=0 \
		--number_ios="$writes" --end_fsync=1 --output-format=terse --terse-version=3 2>"$WORK/fio" | awk -F';' '/^3;/ && $5 == 0 { print $49 }')
	must flush a >&2 && bytes=$((($(write_bytes) - before) / writes))
	pair_stop >&2 # before the answer: then the next one begins
	[ -z "$rate" ] || echo "$rate $bytes"
}

# What the map costs a guest. Bytes are judged, rates are told: they say something with many WRITES in several ROUNDS.
map_costs() { # pair|alone
	local round turn at writes=${WRITES:-2000} cases=("4 maps" "64 maps" "64 none") rate=() bytes=() sum=(0 0 0)
	for ((round = 0; round < ${ROUNDS:-1}; round++)); do
		for turn in 0 1 2; do
			at=$(((round + turn) % 3)) # each is the first in its turn
			# shellcheck disable=SC2086 # words
			read -r "rate[at]" "bytes[at]" < <(scatter "$1" ${cases[at]}) || fail "fio: $(cat "$WORK/fio")" || return
			sum[at]=$((sum[at] + rate[at]))
		done
		say "$1: ${rate[0]} writes a second over 4 GiB, ${rate[1]} over 64 GiB, ${rate[2]} without a map; it adds $((bytes[1] - bytes[2])) bytes to each write"
		# one block of the file for its own place, and some that other writes have changed since
		[ $((bytes[1] - bytes[2])) -le 16384 ] || fail "the map writes too much" || return
	done
	[ "$writes" -ge 100000 ] || return 0
	say "$1, all rounds: $((sum[1] * 100 / sum[0])) % of the rate over 4 GiB, $((sum[1] * 100 / sum[2])) % of the rate without a map"
	((sum[1] * 10 >= sum[0] * 9 && sum[1] * 10 >= sum[2] * 9)) || say "warning: less than 90 %; is the machine busy?"
}
test_maps_cost_little_in_a_pair() { map_costs pair; }
test_maps_cost_little_alone() { map_costs alone; }
