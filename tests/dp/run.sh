#!/bin/bash
# SPDX-License-Identifier: GPL-2.0-or-later
# The data path from end to end, on this machine: two stores, two mounts, two links over loopback.
# Needs root and FUSE. Usage: tests/dp/run.sh [TEST...]; BUILD and SECS (length of the mixes) count.
# Each test has a network and mounts of its own, and VT_JOBS of them (3) run side by side. Loop devices lie in memory.
# VT_SOAK=yes is the long form: one test after the other, all on the machine's disk, with more rounds.
set -u
cd "$(dirname "$0")/../.." || exit 1
if [ "$(id -u)" != 0 ] || ! [ -c /dev/fuse ]; then
	echo "dp: needs root and /dev/fuse"
	exit 77
fi
VT_SOAK=${VT_SOAK:-no}
if [ "${1:-}" != --inside ]; then
	# shellcheck source=tests/lib/suite.sh
	. tests/lib/suite.sh
	VT_RESULTS=$(mktemp) || exit 1
	trap 'rm -f "$VT_RESULTS"' EXIT
	inside() { unshare --net --mount bash tests/dp/run.sh --inside "$1"; }
	tests=("$@") jobs=3
	[ $# != 0 ] || mapfile -t tests < <(grep -ho '^test_[a-z_0-9]*' tests/dp/*.sh | sort)
	[ "$VT_SOAK" = no ] || jobs=1
	if [ ${#tests[@]} = 1 ]; then # it may take hours: what it says is shown at once
		VT_RESULTS=$VT_RESULTS inside "$1" || [ "$(recorded failed)" != 0 ] || fail "$1: it ended badly"
	else
		side_by_side "${VT_JOBS:-$jobs}" inside "${tests[@]}"
	fi
	summary
	exit
fi
VT_TEST=$2
ip link set lo up
# Tests count the bytes on the link. If a busy receiver is a few milliseconds late, a tail loss probe would send 64 KiB again.
echo 0 >/proc/sys/net/ipv4/tcp_early_retrans
# A worker's guard looks for the QEMU of its domain, and this machine may have a VM of that name.
[ ! -d /run/libvirt ] || mount -t tmpfs none /run/libvirt || exit 1
. tests/dp/lib.sh
trap cleanup EXIT
SECS=${SECS:-5}
if [ "$VT_SOAK" = no ]; then
	DRIVES=$WORK/memory
	mkdir "$DRIVES" && mount -t tmpfs drives "$DRIVES" || exit 1
	LOOPS+=("$DRIVES")
fi

readonly retry_ms=1000 # RETRY_NS of path/resync/repair.c: between tries of what failed for lack of space

mix() { # DIR SEED SECONDS
	timeout $((${3} + 60)) "$BUILD/tests/fs-mix" "$1" "$2" "$3" 6 >>"$WORK/mix" 2>&1
}

seed_store() { # DIR: something of every kind
	mkdir -p "$1/dir/sub" "$1/empty"
	dd if=/dev/urandom of="$1/dense" bs=1M count=8 status=none
	truncate -s 1G "$1/sparse"
	dd if=/dev/urandom of="$1/sparse" bs=4k seek=77777 count=3 conv=notrunc status=none
	dd if=/dev/urandom of="$1/dir/odd" bs=1 count=70001 status=none
	ln "$1/dir/odd" "$1/hard"
	ln -s dir/odd "$1/soft"
	mkfifo "$1/fifo"
	setfattr -n trusted.a -v 1 "$1/dense"
	setfattr -n trusted.b -v 2 "$1/dir"
	setfattr -h -n trusted.c -v 3 "$1/soft"
	chown 7:8 "$1/hard"
	chmod 4711 "$1/dense"
}

test_solo_mix() {
	pair_start && must policy a solo || return
	mix "$MA" 1 "$SECS" || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	diff <(cd "$MA" && find . | sort) <(cd "$SA" && find . | sort) >/dev/null || fail "names differ"
	must drain a && must flush a
}

# What the guest wants on the disk before the answer (dsync) is flushed; other writes aren't.
test_durable_writes() {
	local how
	pair_start && pair_up || return
	for how in direct direct,dsync; do
		dd if=/dev/zero of="$MA/f" bs=4k count=50 conv=notrunc oflag=$how status=none && must stat a || return
	done
	grep '^stat a' "$WORK/out" | awk '{ print $16 }' | paste -sd ' ' | grep -qx '0 50' || fail "flushes are not 0 and then 50" || return
	compare
}

test_pair_mix() {
	seed_store "$SA"
	pair_start && pair_up || return
	mix "$MA" 2 "$SECS" || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	compare
}

test_sync_empty_target_under_load() {
	seed_store "$SA"
	pair_start && must link up && must wait up 10 && must policy a solo || return
	mix "$MA" 3 $((SECS * 2)) &
	local mix_pid=$!
	let_run 1
	must sync a && must wait synced 60 && must policy a pair || return
	wait $mix_pid || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	compare
}

test_sync_diverged_target_under_load() {
	seed_store "$SA"
	cp -a "$SA/." "$SB/"
	rm -r "$SB/dir"
	echo file >"$SB/dir"              # a file where a directory belongs
	mkdir -p "$SB/dense.d/x" "$SB/n1" # what isn't there any more
	echo x >"$SB/n1/y"
	dd if=/dev/urandom of="$SB/sparse" bs=1M seek=100 count=3 conv=notrunc status=none
	dd if=/dev/urandom of="$SB/dense" bs=4k seek=5 count=2 conv=notrunc status=none
	rm "$SB/hard"
	ln "$SB/dense" "$SB/hard"
	ln "$SB/dense" "$SB/extra"
	setfattr -n trusted.z -v 9 "$SB/dense"
	pair_start && must link up && must wait up 10 && must policy a solo || return
	mix "$MA" 4 $((SECS * 2)) &
	local mix_pid=$!
	must sync a && must wait synced 60 && must policy a pair || return
	wait $mix_pid || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	compare
}

test_sync_stale_target_sends_little() {
	seed_store "$SA"
	pair_start && pair_up && compare || return
	must link down && must policy a solo && must end || return
	dd if=/dev/urandom of="$MA/dense" bs=64k seek=3 count=1 conv=notrunc oflag=direct status=none
	must link up && must wait up 10 && must sync a && must wait synced 30 || return
	must stat a
	local sent
	sent=$(grep '^stat' "$WORK/out" | tail -n 1 | awk '{ print $8 }')
	[ "$sent" -le 65536 ] || fail "sent $sent bytes for 65536 changed" || return
	must policy a pair && compare
}

test_link_drops_under_load() {
	seed_store "$SA"
	pair_start && pair_up || return
	mix "$MA" 5 $((SECS * 2)) &
	local mix_pid=$! i
	for ((i = 0; i < 5; i++)); do
		let_run 1
		must link drop && must wait up 10 || return
	done
	wait $mix_pid || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	grep -q broken "$WORK/out" && { fail "the stream broke" || return; }
	[ "$(grep -c 'event a carried' "$WORK/out")" = 5 ] || fail "not each link that came back was told to carry writes" || return
	compare
}

test_link_lost_then_solo_then_resync() {
	pair_start && pair_up || return
	mix "$MA" 6 $((SECS * 3)) &
	local mix_pid=$!
	let_run 1
	must link down && must policy a frozen && let_run 1 && must policy a solo && must end || return
	let_run 1
	must link up && must wait up 10 && must sync a && must wait synced 60 && must policy a pair || return
	wait $mix_pid || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	compare
}

test_link_lost_while_syncing() {
	dd if=/dev/urandom of="$SA/big" bs=1M count=400 status=none
	pair_start && must link up && must wait up 10 && must policy a solo && must sync a || return
	must link drop && must wait broken 10 && must wait up 10 || return
	must end && must sync a && must wait synced 60 && must policy a pair && compare
}

test_frozen_reads_and_failed() {
	pair_start && must policy a solo || return
	echo old >"$MA/f"
	must policy a frozen || return
	timeout 20 dd if=/dev/zero of="$MA/f" bs=4096 count=1 conv=notrunc oflag=direct 2>"$WORK/dd" &
	local dd_pid=$!
	write_is_held || return
	[ "$(timeout 5 cat "$MA/f")" = old ] || fail "a read while frozen fails" || return
	must policy a failed || return
	wait $dd_pid && { fail "the held write succeeded" || return; }
	grep -q 'Input/output error' "$WORK/dd" || fail "the held write ended otherwise: $(cat "$WORK/dd")" || return
	must drain a
}

# What other accounts may do; tests/dp/kernel does the same on Debian's own kernel.
test_rights() {
	pair_start && must policy a solo || return
	"$BUILD/tests/dp-rights" "$MA" >"$WORK/rights" || fail "$(grep FAILED "$WORK/rights")"
}

# Whoever may write in the directory must not be able to keep the unit from starting again.
test_too_deep() {
	pair_start && must policy a solo || return
	mkdir -p "$MA/$(printf 'd/%.0s' {1..64})" "$MA/e/f" || fail "64 directories inside each other are refused" || return
	(cd "$MA/$(printf 'd/%.0s' {1..64})" && mkdir more) 2>"$WORK/e" && { fail "one more was made" || return; }
	grep -q 'File name too long' "$WORK/e" || fail "wrong error: $(cat "$WORK/e")" || return
	mv "$MA/e" "$MA/$(printf 'd/%.0s' {1..63})" 2>"$WORK/e" && { fail "two were moved there" || return; }
	pair_stop
	pair_start && must policy a solo
}

test_secondary_is_readonly() {
	seed_store "$SA"
	pair_start && pair_up || return
	cmp "$MA/dense" "$MB/dense" || fail "the secondary reads something else" || return
	(echo x >"$MB/new") 2>"$WORK/e" && { fail "a write on the secondary succeeded" || return; }
	grep -q 'Read-only' "$WORK/e" || fail "wrong error: $(cat "$WORK/e")"
}

test_hand_over() {
	seed_store "$SA"
	pair_start && pair_up || return
	mix "$MA" 7 "$SECS" || fail "the mix failed" || return
	must policy a frozen && must policy a solo && must policy a pair && must drain a || return
	must policy a readonly && must turn && must policy b pair || return
	mix "$MB" 8 "$SECS" || fail "the second mix failed: $(tail -n 2 "$WORK/mix")" || return
	must drain b && compare
}

# The writer doesn't hear of it: its host goes on alone, until the other one has space.
test_peer_disk_full() {
	stores 200 60
	pair_start && pair_up || return
	timeout 60 dd if=/dev/urandom of="$MA/f" bs=1M count=100 oflag=direct 2>"$WORK/dd" &
	local dd_pid=$!
	must wait broken 30 && must policy a frozen && must policy a solo && must end || return
	wait $dd_pid || fail "the writer heard of it: $(cat "$WORK/dd")" || return
	must link down && must link up && must wait up 10 && must sync a || return
	cmd wait synced 4 && { fail "synced to a full disk" || return; }
	must stat a && awk '/^stat a/ { left = $4 - $6 } END { exit left <= 0 }' "$WORK/out" || fail "what was refused counts as done" || return
	rm "$MA/f"
	must wait synced 30 && must policy a pair || return
	dd if=/dev/urandom of="$MA/g" bs=1M count=20 oflag=direct status=none || fail "no space after rm" || return
	compare
}

# A peer that has everything, but is no member of a pair yet; then a file whose end only a can write.
fill_peer() {
	pair_start && must link up && must wait up 10 && must policy a solo && must sync a && must wait synced 60 || return
	local i
	for ((i = 0; i < 20; i++)); do
		dd if=/dev/urandom of="$MA/pad$i" bs=1M count=1 oflag=direct status=none
	done
	for ((i = 0; i < 48; i++)); do
		dd if=/dev/urandom of="$MA/f" bs=1M seek=$i count=1 conv=notrunc oflag=direct 2>"$WORK/dd" || fail "$(cat "$WORK/dd")" || return
	done
	grep -q broken "$WORK/out" && fail "the stream broke"
	return 0
}

test_drain_ends_with_full_peer() {
	stores 200 60
	fill_peer || return
	must policy a failed || return
	ANSWER_S=10 must drain a || return
	grep -q 'event a broken' "$WORK/out" || fail "the difference was forgotten"
}

test_repair_survives_link_drops() {
	stores 200 60
	with_maps 0 # or it could not note that the pads are deleted
	fill_peer || return
	local i
	for ((i = 0; i < 12; i++)); do
		must link drop && must wait up 10 || return
		grep -q broken "$WORK/out" && break
		let_run 0.9$i
	done
	if grep -q broken "$WORK/out"; then # as the core goes on: a resync
		must end && rm "$MA"/pad* && must link down && must link up && must wait up 10 && must sync a && must wait synced 60 &&
			must policy a pair || return
	else
		rm "$MA"/pad* && wait_for 60 cmp "$SA/f" "$SB/f" # else compare tells
		must policy a pair || return
	fi
	compare
}

test_peer_disk_hangs() {
	local limit_ms=500
	stores 60 60
	pair_start && pair_up || return
	echo x >"$MA/f" && must check a $limit_ms || return
	fsfreeze -f "$SB" || return
	timeout 60 dd if=/dev/zero of="$MA/f" bs=4096 count=1 conv=notrunc oflag=direct 2>"$WORK/dd" &
	local dd_pid=$!
	wait_for 15 holds_a_request
	outlast $((2 * limit_ms))
	cmd check a 30000
	grep -q broken "$WORK/out" && { fsfreeze -u "$SB"; fail "given up too early" || return; }
	cmd check a $limit_ms && cmd wait broken 5 && cmd policy a frozen && cmd policy a solo && cmd end
	wait $dd_pid
	local rc=$?
	fsfreeze -u "$SB"
	[ $rc = 0 ] || fail "the write did not go on: $(cat "$WORK/dd")"
}

test_own_disk_hangs() {
	local limit_ms=500
	stores 60 60
	pair_start && pair_up || return
	echo x >"$MA/f" && must policy a frozen || return
	timeout 60 dd if=/dev/zero of="$MA/f" bs=4096 count=1 conv=notrunc oflag=direct 2>"$WORK/dd" &
	local dd_pid=$!
	write_is_held && outlast $((2 * limit_ms)) || return
	must check a $limit_ms || return # held is not hung
	grep -q 'event a disk' "$WORK/out" && { fail "a held write was taken for a hung disk" || return; }
	fsfreeze -f "$SA" || return
	cmd policy a pair
	outlast $((2 * limit_ms))
	cmd check a 30000
	grep -q 'event a disk' "$WORK/out" && { fsfreeze -u "$SA"; fail "given up too early" || return; }
	cmd check a $limit_ms && cmd policy a failed
	wait $dd_pid && fail "the write that hung succeeded"
	fsfreeze -u "$SA"
	grep -q 'Input/output error' "$WORK/dd" || fail "the write ended otherwise: $(cat "$WORK/dd")" || return
	grep -q 'event a disk' "$WORK/out" || fail "the hung disk was not told" || return
	must drain a
}

test_own_disk_full() {
	stores 60 200
	pair_start && pair_up || return
	dd if=/dev/urandom of="$MA/f" bs=1M count=100 oflag=direct 2>"$WORK/dd" &&
		{ fail "a full disk wasn't told" || return; }
	grep -q 'No space' "$WORK/dd" || fail "wrong error: $(cat "$WORK/dd")" || return
	mix "$MA" 9 "$SECS" || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
	rm "$MA/f"
	compare
}

# ext4 has no block there: both hosts refuse it, and that is the writer's answer.
test_limit_of_the_file_system() {
	stores 60 60
	pair_start && pair_up || return
	echo x >"$MA/f"
	timeout 20 dd if=/dev/zero of="$MA/f" bs=4096 seek=4294967295 count=1 conv=notrunc oflag=direct 2>"$WORK/dd" &&
		{ fail "a write beyond the last block succeeded" || return; }
	grep -q 'File too large' "$WORK/dd" || fail "wrong error: $(cat "$WORK/dd")" || return
	outlast $((retry_ms * 3 / 2)) # what only one could do would be repaired
	grep -q 'broken' "$WORK/out" && { fail "the stream broke" || return; }
	echo y >>"$MA/f"
	compare
}

test_sync_to_full_disk() {
	stores 200 60
	dd if=/dev/urandom of="$SA/big" bs=1M count=80 status=none
	pair_start && must link up && must wait up 10 && must policy a solo && must sync a || return
	cmd wait synced 4 && { fail "synced to a full disk" || return; }
	must stat a && awk '/^stat a/ { left = $4 - $6 } END { exit left <= 0 }' "$WORK/out" || fail "what was refused counts as done" || return
	rm "$MA/big"
	must wait synced 30 && must policy a pair && compare
}

test_qemu() {
	pair_start && pair_up || return
	qemu-img create -q -f qcow2 "$MA/q" 1G || fail "qemu-img create" || return
	qemu-io -t none -c 'write -P 7 0 3M' -c 'write -P 9 100001 777' -c 'discard 1M 1M' -c 'write -z 2M 64k' \
		-c flush "$MA/q" >/dev/null || fail "qemu-io write" || return
	qemu-io -t none -i native -c 'read -P 7 256k 64k' -c 'read -P 9 100001 777' "$MA/q" >"$WORK/q" || fail "qemu-io" || return
	grep -qi 'verification failed' "$WORK/q" && { fail "wrong bytes" || return; }
	qemu-img snapshot -c s1 "$MA/q" && qemu-img check -q "$MA/q" || fail "snapshot, check" || return
	qemu-img create -q -f raw -o preallocation=falloc "$MA/r" 64M || fail "falloc" || return
	compare || return
	qemu-img check -q "$SB/q" || fail "the copy is not sound"
}

# QEMU finds the alignment by trying reads, and refuses to write to a raw image whose size is no multiple of it.
test_alignment_is_the_stores() {
	local file size
	pair_start && pair_up || return
	for size in 512 1536 $((255 * 63 * 512)) 8M; do
		qemu-img create -q -f raw "$MA/r" "$size" || fail "qemu-img create" || return
		for file in "$SA/r" "$MA/r"; do
			qemu-io -t none -f raw -c 'read -q 0 512' "$file" || fail "QEMU does not open $file with $size bytes" || return
		done
	done
	qemu-io -t none -f raw -c 'write -q -P 7 512 512' "$MA/r" && compare
}

test_fio_overlapping() {
	pair_start && pair_up || return
	fio --name=a --filename="$MA/f" --size=8M --rw=randwrite --bsrange=512-64k --bs_unaligned=0 \
		--numjobs=3 --iodepth=32 --ioengine=libaio --direct=1 --runtime="$SECS" --time_based \
		--randrepeat=0 --fdatasync=100 >"$WORK/fio" 2>&1 || fail "fio: $(tail -n 3 "$WORK/fio")" || return
	compare
}

# 60 000 extents: the kernel needs seconds to free them.
test_deleting_a_fragmented_file() { free_fragmented rm; }
test_cutting_a_fragmented_file() { free_fragmented truncate -s 0; }

free_fragmented() { # COMMAND
	stores 900 900
	fio --name=f --filename="$SA/f" --rw=write:4k --bs=4k --io_size=234M --size=469M --fallocate=none >"$WORK/fio" 2>&1 &&
		rm -f "$SA/f.0" && pair_start && pair_up || fail "no file: $(tail -n 3 "$WORK/fio")" || return
	sync -f "$SA" "$SB" # the disk is busy with that file until here
	fio --name=w --filename="$MA/w" --size=4M --rw=randwrite --bs=4k --ioengine=libaio --direct=1 --runtime=6 --time_based \
		--output-format=terse --terse-version=3 --output="$WORK/lat" >"$WORK/fio" 2>&1 &
	local fio_pid=$! longest_ms extents
	extents=$(filefrag -v "$SA/f" | grep -c '^ *[0-9]*: ')
	let_run 2
	"$@" "$MA/f" || fail "$*" || return
	wait $fio_pid || fail "fio: $(cat "$WORK/fio" "$WORK/lat")" || return
	longest_ms=$(awk -F';' '/^3;/ { printf "%d", $80 / 1000 }' "$WORK/lat")
	[ "$extents" -gt 50000 ] || fail "the file has $extents extents" || return
	say "$extents extents freed; longest write beside it: $longest_ms ms"
	[ "$longest_ms" -le 100 ] || say "warning: more than 100 ms; is the machine busy?"
	grep -q 'broken' "$WORK/out" && { fail "the stream broke" || return; }
	compare
}

# People protect base images with chattr. They are read, copied and flushed like any other file; nobody writes them. A copy that
# differs from what the source has must follow it all the same.
test_protected_files() {
	stores 60 60
	echo base >"$SA/base" && cp -p "$SA/base" "$SB/base" && cp -p "$SA/base" "$SA/differs" && echo log >"$SA/log" || return
	echo older >"$SB/differs" && mkdir "$SB/gone" && : >"$SB/gone/x" || return
	chattr +i "$SA/base" "$SB/base" "$SB/differs" "$SB/gone/x" "$SB/gone" && chattr +a "$SA/log" "$SB" || fail "no chattr" || return
	pair_start && pair_up || return
	[ "$(cat "$MA/base" "$MA/log")" = $'base\nlog' ] || fail "they can't be read" || return
	(echo x >>"$MA/base") 2>"$WORK/e" && { fail "the protected file was written" || return; }
	grep -q 'Operation not permitted' "$WORK/e" || fail "wrong error: $(cat "$WORK/e")" || return
	truncate -s 0 "$MA/log" 2>/dev/null && { fail "the protected file was cut" || return; }
	compare || return
	lsattr -d "$SB/base" | grep -q '^[^ ]*i' || fail "an equal file lost its protection" || return
	chattr -i "$SA/base" && echo new >"$MA/base" || fail "it can't be written afterwards" || return
	grep -q 'event . disk\|broken' "$WORK/out" && { fail "a disk failed, or the stream broke" || return; }
	compare
}

# Any number of files is known by few descriptors, here and there; without the store's limit it would be six a file. A busy disk
# lets some thousands wait for their flush. FILES: how many; the figures are printed.
test_many_files() {
	local files=${FILES:-4000} began=$SECONDS
	stores $((200 + files / 16)) $((200 + files / 16)) # file systems that have handles, whatever this machine runs on
	mkdir "$SA/d" && (cd "$SA/d" && seq "$files" | split -l 1 -a 5 -) || fail "no files" || return
	pair_start && SYNC_S=300 pair_up || return
	find "$MA/d" -type f -size +0 -exec cat {} + | awk '{ n += $1 } END { print n }' >"$WORK/sum"
	[ "$(cat "$WORK/sum")" = $((files * (files + 1) / 2)) ] || fail "wrong content" || return
	few_descriptors "$files files in sync after $((SECONDS - began)) s" || return
	mkdir "$MA/e" && (cd "$MA/e" && seq $((files / 4)) | split -l 1 -a 5 -) || fail "no files on the mount" || return
	few_descriptors "$((files / 4)) more written" || return
	rm -r "$MA/d" || fail "rm" || return
	grep -q 'event . disk\|broken' "$WORK/out" && { fail "a disk failed, or the stream broke" || return; }
	compare
}

# The first flush after a start covers what was written before: a guest's writes go on meanwhile, however many files there are.
test_first_flush() {
	local files=${FILES:-20000} longest_ms began
	stores $((200 + files / 16)) 60
	mkdir "$SA/d" && (cd "$SA/d" && seq "$files" | split -l 1 -a 5 -) || fail "no files" || return
	pair_start && must policy a solo || return
	fio --name=w --filename="$MA/w" --size=4M --rw=randwrite --bs=4k --ioengine=libaio --direct=1 --runtime=4 --time_based \
		--output-format=terse --terse-version=3 --output="$WORK/lat" >"$WORK/fio" 2>&1 &
	local fio_pid=$!
	let_run 1
	began=$(date +%s%N)
	must flush a || return
	say "first flush of $files files: $((($(date +%s%N) - began) / 1000000)) ms"
	wait $fio_pid || fail "fio: $(cat "$WORK/fio" "$WORK/lat")" || return
	longest_ms=$(awk -F';' '/^3;/ { printf "%d", $80 / 1000 }' "$WORK/lat")
	[ "$longest_ms" -le 100 ] || say "warning: beside it a write took $longest_ms ms; is the machine busy?"
}

few_descriptors() { # WHEN
	local fds
	fds=$(find "/proc/$PAIR_PID/fd" | wc -l)
	say "$1: $fds descriptors, $(awk '/VmRSS/ { print int($2 / 1024) }' "/proc/$PAIR_PID/status") MiB, both hosts in one process"
	[ "$fds" -lt 14000 ] || fail "$fds descriptors"
}

# OPS operations, of which SEED decides which, on the mount and on a plain directory: both give the same answers.
test_like_a_plain_directory() {
	local twin=$WORK/fs-twin
	${CC:-cc} -std=gnu2x -O2 -D_GNU_SOURCE -D_FILE_OFFSET_BITS=64 -o "$twin" tests/dp/fs-twin.c || fail "fs-twin can't be built" || return
	mkdir -p "$WORK/plain"
	pair_start && pair_up || return
	"$twin" "$MA" "$WORK/plain" "${SEED:-1}" "${OPS:-$(short_or_long 30000 200000)}" >"$WORK/twin" || fail "seed ${SEED:-1}: $(cat "$WORK/twin")" || return
	grep -q 'event . disk\|broken' "$WORK/out" && { fail "a disk failed, or the stream broke" || return; }
	compare && same_files "$SA" "$WORK/plain" && say "seed ${SEED:-1}: $(cat "$WORK/twin")"
}

# Both are needed (path/fuse/mount.c): Debian 13 has them.
can_map() { printf '%s\n' 6.9 "$(uname -r)" | sort -CV && printf '%s\n' 3.17 "${FUSE_VERSION:-$(pkg-config --modversion fuse3)}" | sort -CV; }

# As vmtwin-unit(5) says: a file here can be shared memory on Debian 13, and can not on Debian 12.
test_shared_mapping() {
	pair_start && pair_up || return
	if can_map; then
		truncate -s 8192 "$MA/f"
		LC_ALL=C xfs_io -c 'mmap -rw 0 8192' -c 'mwrite -S 0x61 100 5000' -c 'msync -s' "$MA/f" >"$WORK/e" 2>&1 || fail "$(cat "$WORK/e")" || return
		[ "$(tr -d '\0' <"$SB/f" | wc -c)" = 5000 ] || fail "the other host has $(tr -d '\0' <"$SB/f" | wc -c) bytes of it: $(cat "$WORK/e")" || return
		mix "$MA" 10 "$SECS" || fail "the mix failed: $(tail -n 2 "$WORK/mix")" || return
		compare
		return
	fi
	echo x >"$MA/f"
	LC_ALL=C xfs_io -c 'mmap -rw 0 4096' "$MA/f" >"$WORK/e" 2>&1
	grep -q 'No such device' "$WORK/e" || fail "not ENODEV: $(cat "$WORK/e")" || return
	LC_ALL=C xfs_io -r -c 'mmap -r 0 4096' "$MA/f" >"$WORK/e" 2>&1
	grep -q 'No such device' "$WORK/e" || fail "reading, not ENODEV: $(cat "$WORK/e")" || return
	compare
}

test_mount_left_behind() {
	pair_start || return
	kill -9 "$PAIR_PID"
	wait "$PAIR_PID" 2>/dev/null
	PAIR_PID=
	pair_start && must policy a solo || return
	echo x >"$MA/x" || fail "a dead mount stops the next start"
}

test_close_while_open() {
	pair_start && must policy a solo || return
	sleep 60 >"$MA/held" &
	local holder=$!
	wait_for 30 grep -qx sleep "/proc/$holder/comm" || fail "the file is not opened" || return
	must policy a frozen || return
	timeout 20 dd if=/dev/zero of="$MA/held" bs=4096 count=1 conv=notrunc oflag=direct 2>/dev/null &
	write_is_held
	pair_stop
	kill $holder 2>/dev/null
	mountpoint -q "$MA" && fail "still mounted"
}

# shellcheck source=tests/dp/verify.sh
. tests/dp/verify.sh
# shellcheck source=tests/dp/semi.sh
. tests/dp/semi.sh
# shellcheck source=tests/dp/older.sh
. tests/dp/older.sh
# shellcheck source=tests/dp/resync.sh
. tests/dp/resync.sh
# shellcheck source=tests/dp/released.sh
. tests/dp/released.sh
# shellcheck source=tests/dp/squeeze.sh
. tests/dp/squeeze.sh
# shellcheck source=tests/dp/memory.sh
. tests/dp/memory.sh
# shellcheck source=tests/dp/replace.sh
. tests/dp/replace.sh
# shellcheck source=tests/dp/flaws.sh
. tests/dp/flaws.sh
# shellcheck source=tests/dp/move.sh
. tests/dp/move.sh
# shellcheck source=tests/dp/view.sh
. tests/dp/view.sh
# shellcheck source=tests/dp/sectors.sh
. tests/dp/sectors.sh
# shellcheck source=tests/dp/commits.sh
. tests/dp/commits.sh
# shellcheck source=tests/dp/lacking.sh
. tests/dp/lacking.sh
# shellcheck source=tests/dp/stored.sh
. tests/dp/stored.sh
# shellcheck source=tests/stored/record-stores.sh
. tests/stored/record-stores.sh

fresh
declare -F "$VT_TEST" >/dev/null || fail "there is no such test" || exit
"$VT_TEST"
pair_stop
[ -s "$VT_RESULTS" ] || pass "$SECONDS s"
