# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Two real workers send no more than they have to: compression, zeroes, renamed images. Sourced by run.sh.

link_at() { tc qdisc replace dev lo root tbf rate "$1mbit" burst 256k latency 50ms; } # MBIT
compress_is() { sed -i -e "\$a compress = $1" -e '/^compress/d' "$(host a)/units/vm1.conf" && answered a mode rc=0; } # auto|off

written_bytes() { awk '/^write_bytes/ { print $2 }' "/proc/${WORKERS[$1]}/io"; } # HOST: to the disk, by its worker

# costs WHAT LEAST MOST COMMAND...: KiB on the link
costs() {
	local before sent
	before=$(link_bytes)
	"${@:4}" || fail "$1 failed" || return
	sent=$((($(link_bytes) - before) / 1024))
	say "$1: $sent KiB"
	[ "$sent" -ge "$2" ] || fail "$1: only $sent KiB were sent" || return
	[ "$sent" -le "$3" ] || fail "$1: $sent KiB were sent"
}
put() { dd if="$2" of="$(mounted a)/disk" bs=1M count="$1" oflag=direct conv=notrunc,fsync status=none; } # MIB FILE
b_returns() { worker start b && shown b "SECOND green"; }

compresses() {
	local IMAGE_MIB=32 FILL=full_image
	seq 3000000 >"$WORK/text"
	on_real_disks "$IMAGE_MIB" workers_up || return
	costs zeroes 0 256 put 16 /dev/zero || return
	link_at 50 && costs "text on a slow link" 0 8192 put 16 "$WORK/text" && same_data || return
	# A resync may queue its first 16 MiB before the new connection is known to be slow.
	leaves && tac "$WORK/text" "$WORK/text" >"$WORK/other" && put 32 "$WORK/other" || return
	costs "a resync of 32 MiB" 0 24576 b_returns && same_data || return
	link_at 200 && compress_is off && costs "with compress = off" 16384 20480 put 16 "$WORK/text" && same_data
}
test_compression_when_the_link_is_slow() { compresses; workers_end; }

# Random writes of data that shrinks and random operations, while the link's speed and the key change. RELEASED: host b has these programs.
stays_equal() {
	local IMAGE_MIB=32 FILL=full_image loads step sent written
	local -A PROGRAMS=([a]=$BUILD [b]=${RELEASED:-$BUILD})
	on_real_disks "$IMAGE_MIB" workers_up && mkdir "$(mounted a)/mix" || return
	sent=$(link_bytes) written=$(written_bytes b)
	guest_writes --rw=randwrite --bsrange=4k-1m --buffer_compress_percentage=70 --refill_buffers --time_based --runtime=16 &
	loads=$!
	mix "$(mounted a)/mix" 23 16 &
	loads="$loads $!"
	for step in "link_at 100" "link_at 800" "compress_is off" "link_at 100" "compress_is auto" "link_at 100000"; do
		$step && let_run 2 || fail "$step" || return
	done
	for step in $loads; do wait "$step" || fail "a load failed" || return; done
	! grep -E 'data link to .* is lost' "$WORK/err" || fail "the link broke" || return
	sent=$(($(link_bytes) - sent))
	say "sent $(ratio "$sent" $(($(written_bytes b) - written))) times what was written"
	[ "$sent" -lt $(($(written_bytes b) - written)) ] || fail "nothing was compressed" || return
	same_data
}
test_equal_with_compression_on_and_off() { stays_equal; workers_end; }

# renamed WHAT LINE: typed in the unit's directory while b is away. Then the image is written to.
renamed() {
	leaves && (cd "$(mounted a)" && eval "$2") || fail "$1" || return
	costs "$1" 0 $((IMAGE_MIB * 1024 / 100)) b_returns && same_data
}
sends_nothing_twice() {
	local IMAGE_MIB=${MIB:-64} FILL=full_image
	on_real_disks "$IMAGE_MIB" workers_up || return
	renamed "renamed" 'mv disk disk2' &&
		renamed "moved into new directories, written and grown" 'mkdir -p x/y && mv disk2 x/y/disk && echo more >>x/y/disk' &&
		renamed "its directory renamed" 'mv x z' &&
		renamed "a new file in its place" 'mv z/y/disk base && echo new >z/y/disk' &&
		renamed "swapped" 'mv base t && mv z/y/disk base && mv t z/y/disk' &&
		renamed "a second name" 'ln z/y/disk z/y/again'
}
test_renamed_image_is_not_sent() { sends_nothing_twice; workers_end; }
