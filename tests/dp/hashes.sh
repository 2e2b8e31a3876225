# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh
# The segments that backups need not read (S20): whatever happens, each one that does not count as written has its hash. Sourced by lib.sh.

segments=0 written=0 strays=0 hashed_by=''

hash_store() { # RUN_DIR UNIT STORE look|store: sets segments, written and strays
	local said
	said=$("$BUILD/tests/view-hash" "$@" 2>&1 9>&-) || fail "$3 cannot be hashed: $said" || return
	read -r segments written strays <<<"$said"
}
has_no_strays() { [ "$strays" = 0 ] || fail "$strays segments of $1 have changed, and do not count as written"; } # WHERE

# A view needs the data and the metadata in one folder.
hash_node() { # NODE look|store
	local store=$WORK/store-$1 data=$SA meta=${PAIR_MORE[0]} status
	[ "$1" = a ] || data=$SB meta=${PAIR_MORE[1]}
	[ "$hashed_by" = "$PAIR_PID" ] || { rm -f "$WORK"/dp-?.view && must views a "$WORK" && must views b "$WORK"; } || return
	hashed_by=$PAIR_PID
	mkdir -p "$store"/{data,meta} && mount --bind "$data" "$store/data" && mount --bind "$meta" "$store/meta" || return
	hash_store "$WORK" "dp-$1" "$store" "$2"
	status=$?
	umount -l "$store"/{data,meta}
	return $status
}
hashes_hold() { # look|store [NODE...]
	local node nodes=${*:2}
	for node in ${nodes:-a b}; do hash_node "$node" "$1" && has_no_strays "$node" || return; done
}
workers_hashes_hold() { # look|store
	local node
	for node in a b; do hash_store "$(host $node)/run" vm1 "$(store $node)" "$1" && has_no_strays $node || return; done
}
would_read() { # NODE FROM TO: so many segments, in its next backup
	hashes_hold look "$1" || return
	((written >= $2 && written <= $3)) || fail "$1 would read $written of $segments segments, and not $2 to $3"
}

hashed_pair() { hosts && disk_of "$SA" 100 && pair_start && pair_up && must era 1000 log && hashes_hold store; }

# Whatever changes a file, in a few of its segments.
change_segments() { # FILE SEED COUNT
	local i at
	RANDOM=$2
	for ((i = 0; i < $3; i++)); do
		at=$((RANDOM % 25 * 1024 + RANDOM % 1024))
		case $((RANDOM % 16)) in
		0) fallocate -p -o $((at * 4096)) -l $((RANDOM * 200 + 1)) "$1" ;;
		1) fallocate -z -o $((at * 4096)) -l $((RANDOM * 20 + 1)) "$1" ;;
		2) truncate -s $((24 * 4194304 + RANDOM * 100)) "$1" && truncate -s $((25 * 4194304 + RANDOM)) "$1" ;;
		3 | 4 | 5) dd if=/dev/urandom of="$1" bs=5001 seek=$((at * 4096)) count=1 conv=notrunc oflag=seek_bytes status=none ;;
		*) dd if=/dev/urandom of="$1" bs=4k seek=$at count=1 conv=notrunc oflag=direct status=none ;;
		esac 2>/dev/null || return 0
	done
}

# The new log lists none of the earlier writes.
make_checkpoint() {
	local log_id
	log_id=$(id_of_log a)
	mkdir "$MA/dir" && mv "$MA/dir" "$MA/dir2" && rmdir "$MA/dir2" && must checkpoint a || return
	wait_for 60 logs_are_newer "$log_id" || fail "no checkpoint is made"
}

# ROUNDS, SEED. The hashes are tested before the resync, which could hide a fault, and after it.
test_hashes_random() {
	local SA=$WORK/host-a/data SB=$WORK/host-b/data round era=1000 seed=${SEED:-1} ways way writer mode spared=0 changed=0
	ways=(stop kill cut-a cut-b cut-both checkpoint alone resync)
	hashed_pair || return
	for ((round = 0; round < ${ROUNDS:-$(short_or_long 8 48)}; round++)); do
		way=${ways[(round + seed) % ${#ways[@]}]} mode=store
		((RANDOM = seed * 100 + round, RANDOM % 3)) || mode=look
		change_segments "$MA/disk" $((seed * 1000 + round)) 3
		case $way in
		checkpoint) make_checkpoint ;;
		alone | resync) part && change_segments "$MA/disk" $((seed * 2000 + round)) 3 && hashes_hold $mode a ;;
		esac || return
		change_segments "$MA/disk" $((seed * 3000 + round)) 8 9>&- &
		writer=$!
		case $way in
		stop) wait $writer && settle && pair_stop ;;
		resync) must link up && must wait up 10 && must limit a 1 && must sync a maps && era=$((era + 1)) && kill_pair ;;
		cut-*) hashes_hold $mode && kill_pair ;;
		*) kill_pair ;;
		esac || return
		wait $writer
		case $way in
		cut-a | cut-b) power_cut "${way#cut-}" ;;
		cut-both | checkpoint | alone | resync) power_cut a b ;;
		esac || return
		PAIR_MORE[2]=$era era=$((era + 100))
		pair_start && hashes_hold look || fail "seed $seed, round $round, $way" || return
		((written == segments)) || spared=$((spared + 1)) changed=$((changed + written))
		must link up && must wait up 10 && must policy a solo && must sync a maps && must wait synced 60 && must policy a frozen &&
			must era $era log && must policy a pair && hashes_hold $mode || fail "seed $seed, round $round, $way, after the resync" || return
	done
	say "after $spared of $round faults some segments were spared, and $changed were not"
	((spared * 2 > round && changed > spared)) || fail "that is too rare"
}

test_hashes_follow_the_writes() {
	local SA=$WORK/host-a/data SB=$WORK/host-b/data
	hashed_pair && would_read a 0 0 && write_regions "$MA" 3 9 && would_read a 2 2 && would_read b 2 2 || return
	hashes_hold store a && would_read a 0 0 && would_read b 2 2 || return
	# After a power cut, the log is added.
	write_regions "$MA" 12 && kill_pair && power_cut a b && meet 1000 a 1100 && would_read a 3 3 && would_read b 3 3 || return
	hashes_hold store && write_regions "$MA" 15 && make_checkpoint && write_regions "$MA" 18 || return
	kill_pair && power_cut a b && meet 1100 a 1200 && would_read a 2 2 && would_read b 2 2 || return
	# After an orderly stop, it is not.
	write_regions "$MA" 21 && hashes_hold store && write_regions "$MA" 6 && settle && pair_stop && meet 1200 a 1300 && would_read a 1 1 || return
	# What a resync brings counts as written.
	hashes_hold store && part && write_regions "$MA" 1 && must link up && must wait up 10 && must sync a && must wait synced 60 && would_read b 1 1
}

test_hashes_find_an_unmarked_write() {
	local SA=$WORK/host-a/data SB=$WORK/host-b/data
	hashed_pair && write_regions "$SB" 5 && fallocate -p -o 40M -l 4M "$SB/disk" && hash_node b look || return
	[ "$strays" = 2 ] || fail "$strays of 2 are found" || return
	# The hole is found without a reading, and has all the others read.
	hash_node b store && would_read b 0 0
}

# The previous release keeps no bits, which a pair without their files stands for here.
test_hashes_end_when_others_have_written() {
	local SA=$WORK/host-a/data SB=$WORK/host-b/data meta=$WORK/host-a/meta
	hashed_pair && settle && pair_stop && mv "$meta/written" "$meta/aside" || return
	meet 1000 a 1100 && write_regions "$MA" 4 && settle && pair_stop && mv "$meta/aside" "$meta/written" || return
	meet 1100 a 1200 && would_read a 25 25 && would_read b 1 1
}
