# shellcheck shell=bash disable=SC2154 # variables of lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Disk space through a resync. Sourced by lib.sh.

kib() { du -k "$1" | cut -f1; }

# What takes its space on the source takes it on the target, and nothing else does.
test_space_after_resync() {
	stores 300 300
	fallocate -l 40M "$SA/falloc" # as libvirt makes a raw image
	dd if=/dev/urandom of="$SA/falloc" bs=64k seek=100 count=5 conv=notrunc status=none
	dd if=/dev/zero of="$SA/full" bs=1M count=20 status=none # qemu-img: preallocation=full
	truncate -s 1G "$SA/sparse"
	dd if=/dev/urandom of="$SA/sparse" bs=1M seek=900 count=10 conv=notrunc status=none
	qemu-img create -q -f qcow2 -o preallocation=falloc "$SA/q" 30M || fail "qemu-img" || return
	touch -d 2026-01-02T03:04:05 "$SA"/*
	local file a b
	sync
	pair_start && pair_up || return
	compare || return
	for file in falloc full sparse q; do
		a=$(kib "$SA/$file") b=$(kib "$SB/$file")
		[ $((a > b ? a - b : b - a)) -le $((a / 100)) ] || fail "$file has $a KiB here, $b KiB there" || return
		[ "$(stat -c %Y "$SA/$file")" = "$(stat -c %Y "$SB/$file")" ] || fail "$file: another time there" || return
	done
}

# A target that is too small for preallocated files still gets a complete copy, and keeps the space that is left.
test_no_space_to_preallocate() {
	stores 200 60
	fallocate -l 100M "$SA/falloc"
	dd if=/dev/urandom of="$SA/falloc" bs=1M seek=50 count=5 conv=notrunc status=none
	pair_start && pair_up || return
	compare_content || return
	[ "$(df -k --output=avail "$SB" | tail -n 1)" -gt 30000 ] || fail "the target's disk was filled: $(df -k "$SB")" || return
	dd if=/dev/urandom of="$MA/more" bs=1M count=10 conv=fsync status=none || fail "no more writes"
	compare_content
}

# Four files would just fit. One of them stays sparse, so that later writes find space.
test_preallocation_leaves_space() {
	stores 200 100
	local i
	for i in {1..3}; do fallocate -l 18M "$SA/falloc$i"; done
	fallocate -l 31M "$SA/falloc4"
	pair_start && pair_up || return
	compare_content || return
	local left most
	left=$(df -k --output=avail "$SB" | tail -n 1)
	most=$(du -k "$SB"/falloc* | sort -n | tail -n 1 | cut -f1)
	[ "$left" -ge 4500 ] || fail "the target's disk was filled: $left KiB left" || return
	[ "$most" -ge 18000 ] || fail "no file was preallocated: $(du -k "$SB"/falloc*)"
}

compare_content() { must drain a && must flush a && must flush b && same_files "$SA" "$SB"; }

# Progress counts what takes time: data. A hole of a terabyte is done at once. The total is the space that the files take, and so
# includes the list of their extents, which ext4 keeps in a block of its own from the fifth on.
test_progress_counts_data() {
	local data=$((40 * 1048576 + 5 * 4096)) space total came sent i
	truncate -s 1T "$SA/sparse"
	dd if=/dev/urandom of="$SA/sparse" bs=1M seek=500000 count=30 conv=notrunc status=none
	for i in {1..5}; do dd if=/dev/urandom of="$SA/sparse" bs=4k seek=$((i * 900000)) count=1 conv=notrunc status=none; done
	dd if=/dev/urandom of="$SA/dense" bs=1M count=10 status=none
	sync -f "$SA"
	space=$(($(kib "$SA/sparse") * 1024 + 10 * 1048576))
	pair_start && pair_up && must stat a || return
	read -r total came sent < <(grep '^stat a' "$WORK/out" | tail -n 1 | awk '{ print $4, $6, $8 }')
	[ "$total" = $space ] || fail "$total bytes to compare, and the files take $space" || return
	[ "$came" = "$total" ] || fail "$came of $total bytes compared" || return
	[ "$sent" = $data ] || fail "$sent bytes sent of $data" || return
	grep -q 'resynchronisation: complete after .* s, 40.0 MiB compared, 40.0 MiB sent' "$WORK/err" || fail "the log: $(cat "$WORK/err")"
}

# resync_max_mbps: a resync of 20 MiB at 5 MB/s takes four seconds, but not much more.
test_resync_limit() {
	dd if=/dev/urandom of="$SA/dense" bs=1M count=20 status=none
	sync -f "$SA"
	local began took_ms
	pair_start && must link up && must wait up 10 && must policy a solo && must limit a 40 || return
	began=${EPOCHREALTIME/[.,]/}
	must sync a && must wait synced 60 || return
	took_ms=$(((${EPOCHREALTIME/[.,]/} - began) / 1000))
	[ $took_ms -ge 3900 ] || fail "20 MiB took $took_ms ms, and the limit is 5 MB/s" || return
	[ $took_ms -lt 20000 ] || fail "20 MiB took $took_ms ms" || return
	must link down && must policy a solo && must end && must limit a 1 && must link up && must wait up 10 || return
	began=${EPOCHREALTIME/[.,]/}
	must sync a || return
	let_run 1
	must limit a 0 && must wait synced 60 || return # it counts at once, not after the 160 s of the old limit
	took_ms=$(((${EPOCHREALTIME/[.,]/} - began) / 1000))
	[ $took_ms -lt 20000 ] || fail "a limit that was taken away still counts: $took_ms ms" || return
	must policy a pair && compare
}
