# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# What a resync costs two real workers (older.sh). Bytes are judged; times are told beside what disk and link need, because other programs
# may use the machine. `make soak-resync` takes the large sizes. Sourced by run.sh.

link_bytes() { awk '/lo:/ { sub(/.*:/, ""); print $1 }' /proc/net/dev; }	     # both ways, with all headers
link_exceeds() { [ "$(link_bytes)" -ge "$1" ]; } # BYTES
read_bytes() { awk '/^read_bytes/ { print $2 }' "/proc/${WORKERS[$1]}/io"; } # HOST: from the disk, by its worker
ratio() { awk -v a="$1" -v b="$2" 'BEGIN { printf "%.2f", a / (b ? b : 1) }'; }
median() { printf '%s\n' "$@" | sort -n | awk '{ v[NR] = $1 } END { printf "%.2f", (v[int((NR + 1) / 2)] + v[int(NR / 2) + 1]) / 2 }'; }
mib_of() { echo $(($1 / 1048576)); }

# A file full of data. Random bytes take long, so the same 64 MiB come again and again. None of it stays in the cache.
full_file() { # FILE MIB
	local at
	head -c 64M /dev/urandom >"$WORK/random" || return
	for ((at = 0; at < $2; at += 64)); do
		dd if="$WORK/random" of="$1" bs=1M seek=$at count=$(($2 - at)) conv=fsync status=none || return
		dd if="$1" iflag=nocache count=0 status=none
	done
	rm "$WORK/random"
}
# The image of the VM: IMAGE_MIB
full_image() { full_file "$1/disk" "$IMAGE_MIB"; }

# The hosts' file systems lie in files: the machine's memory must not answer instead of its disk.
real_disks() {
	local n
	for n in a b; do
		losetup --direct-io=on "$(findmnt -no SOURCE "$(host $n)/fs")" || say "warning: the disk of $n is cached"
	done
}

# With room for MIB of data and for what is kept of it. They have no cache from the start: else the machine may be busy freeing gibibytes of
# it just while a resync is timed.
on_real_disks() { FS_MIB=$(($1 * 2 + 700)) DRIVES=$WORK DISKS=real_disks "$2"; } # MIB workers_made|workers_up

# Host b leaves in order, so both know what changes from now on.
leaves() {
	answered b stop rc=0 || return
	wait "${WORKERS[b]}"
	WORKERS[b]=
	shown a "ALONE green"
}

# FIO-OPTION...: writes to the VM's image, whole grains
guest_writes() {
	fio --name=g --filename="$(mounted a)/disk" --bs=64k --ioengine=libaio --iodepth=8 --direct=1 --randrepeat=0 "$@" >"$WORK/fio" 2>&1 ||
		fail "fio: $(tail -n 3 "$WORK/fio")"
}

# The time for BYTES: a reads them in random grains while b writes as many, or the link alone; the slower one.
needed_ms() { # BYTES
	local options="--size=$1 --bs=64k --ioengine=libaio --iodepth=16 --direct=1 --output-format=terse --terse-version=3" reader
	local on_a="--name=r --filename=$WORK/w/a/fs/probe" on_b="--name=w --filename=$WORK/w/b/fs/probe"
	# shellcheck disable=SC2086 # words
	{
		fio $on_a --rw=write --end_fsync=1 $options >"$WORK/fio"
		fio $on_a --rw=randread $options &
		reader=$!
		fio $on_b --rw=randwrite --end_fsync=1 $options
		wait $reader
		"$BUILD/tests/link-bench" --cpu 65536 32 $(($1 / 65536))
	} 2>/dev/null | awk -F';' -v n=$(($1 / 65536)) '/^3;/ { ms = $9 + $50 } / time / { sub(/.*time /, ""); ms = $0 * n / 1000 }
		ms > most { most = ms } END { printf "%d", most + 1 }'
	rm -f "$(host a)/fs/probe" "$(host b)/fs/probe"
}

# Files that the older copy has too have another number of links.
same_data() { tidied && same_files "$(store a)/data" "$(store b)/data"; }

# resync_of BYTES TIMES: b returns. No more is sent than these bytes and a twentieth. Host a reads them once, and so does b, or twice if it
# keeps what it overwrites in a file. Its time, as a multiple of what disk and link need, is added to RATIOS.
resync_of() {
	local dirty=$1 link reads began ms sent on_a on_b need
	link=$(link_bytes) reads=$(read_bytes a) began=$(now_ms)
	worker start b
	shown b "SECOND green" || return
	ms=$(($(now_ms) - began)) sent=$(($(link_bytes) - link)) on_a=$(($(read_bytes a) - reads)) on_b=$(read_bytes b)
	need=$(needed_ms "$dirty")
	RATIOS+=("$(ratio "$ms" "$need")")
	say "$(mib_of "$dirty") MiB changed: sent $(ratio "$sent" "$dirty") times that, read $(ratio "$on_a" "$dirty") and $(ratio "$on_b" "$dirty") times;" \
		"green after $ms ms, disk and link need $need ms"
	# A few mebibytes take less time than a worker's start.
	[ "$ms" -le $((need * $2 + (dirty < 64 * 1048576 ? 200 : 0))) ] || say "warning: more than $2 times that; docs/reference/PERFORMANCE.md says what is usual"
	[ "$ms" -le $((need * 4 + 1000)) ] || tail -n 20 "$WORK/err" # it stood still: where?
	[ $((sent * 100)) -le $((dirty * 105)) ] || fail "$sent bytes were sent" || return
	[ $((on_a * 10)) -le $((dirty * 11)) ] || fail "a read $on_a bytes" || return
	[ $((on_b * 10)) -le $((dirty * 21)) ] || fail "b read $on_b bytes"
}

# Flushed: both hosts have one disk here, and the first flush of the one that returns would pay for it.
guest_rewrites() { guest_writes --rw=randwrite --io_size=$(($1 * 64))k --end_fsync=1; } # GRAINS
hundredth() { echo $((IMAGE_MIB * 16 / 100 < 64 ? 64 : IMAGE_MIB * 16 / 100)); } # of the image, in grains

# A hundredth of an image was rewritten at random while b was away. MIB: its size; ROUNDS; LINK_MBIT: a link as slow as a cable
returns() { # TIMES
	local times=$1 round dirty IMAGE_MIB=${MIB:-96} FILL=full_image
	dirty=$(hundredth)
	on_real_disks "$IMAGE_MIB" workers_up || return
	[ -z "${LINK_MBIT:-}" ] || tc qdisc replace dev lo root tbf rate "${LINK_MBIT}mbit" burst 256k latency 20ms ||
		fail "the link can't be slowed" || return
	for ((round = 0; round < ${ROUNDS:-1}; round++)); do
		leaves && guest_rewrites "$dirty" && resync_of $((dirty * 65536)) "$times" && tidied || return
	done
	[ -z "${LINK_MBIT:-}" ] || tc qdisc del dev lo root
	same_data
}
# Single times scatter widely. IMAGES: so often, each time on new disks
returns_on_each_image() { # TIMES
	local image RATIOS=()
	for ((image = 0; image < ${IMAGES:-1}; image++)); do
		[ $image = 0 ] || workers_end
		returns "$1" || return
	done
	[ ${#RATIOS[@]} = 1 ] || say "median of ${#RATIOS[@]} resyncs: $(median "${RATIOS[@]}") times what disk and link need; the aim is $1"
}
test_resync_after_absence() { returns_on_each_image 2; workers_end; }
test_resync_after_absence_undo_file() { MKFS=without_reflinks returns_on_each_image 4; workers_end; }

# How many regions the activity logs of both hosts name together, if only one file was written (docs/internals/DISK-FORMAT.md).
logged_regions() {
	local n
	for n in a b; do od -An -v -tu4 -w512 -j512 "$(store $n)/meta/log"; done |
		awk '{ for (i = 5; i < 125; i += 3) if ($i || $(i + 1)) named[$(i + 2)] } END { for (r in named) n++; print n + 0 }'
}
logs_name() { [ "$(logged_regions)" -ge "$1" ]; } # REGIONS

# The VM's host loses its power while the guest writes at random, and returns when the other one has the VM. MIB
after_a_power_cut() {
	local IMAGE_MIB=${MIB:-192} FILL=full_image guest logged reads began ms on_a on_b
	local regions=$(((IMAGE_MIB + 23) / 24)) # of 4 MiB: at least a sixth of the image
	on_real_disks "$IMAGE_MIB" workers_up || return
	fio --name=g --filename="$(mounted a)/disk" --rw=randwrite --bs=4k --ioengine=libaio --iodepth=8 --direct=1 --randrepeat=0 \
		--rate_iops=$((IMAGE_MIB / 48)) --runtime=120 --time_based >"$WORK/fio" 2>&1 &
	guest=$!
	wait_for 100 logs_name "$regions"
	worker kill a
	wait $guest
	disk_loses_power a && real_disks || return
	logged=$(($(logged_regions) << 22))
	[ $logged -ge $((regions << 22)) ] || fail "the logs name only $logged bytes: $(cat "$WORK/fio")" || return
	answered b promote rc=0 && shown b "ALONE green" || return
	reads=$(read_bytes b) began=$(now_ms)
	worker start a
	shown a "SECOND green" || return
	ms=$(($(now_ms) - began)) on_a=$(read_bytes a) on_b=$(($(read_bytes b) - reads))
	say "the logs name $(mib_of $logged) of $IMAGE_MIB MiB: $(last_compared) MiB compared, read $(ratio "$on_a" $logged) and $(ratio $on_b $logged)" \
		"times that; green after $ms ms"
	[ "$(last_compared)" -le "$(mib_of $logged)" ] || fail "more was compared than the logs name" || return
	[ $((on_a * 10)) -le $((logged * 11)) ] && [ $((on_b * 10)) -le $((logged * 11)) ] || fail "a read $on_a bytes, b $on_b" || return
	same_data
}
test_resync_after_a_power_cut() { after_a_power_cut; workers_end; }

# Data in pieces of a mebibyte, all over the image. MIB, DATA_MIB
sparse_image() {
	local i
	truncate -s "${MIB:-320}M" "$1/disk"
	for ((i = 0; i < ${DATA_MIB:-32}; i++)); do
		dd if=/dev/urandom of="$1/disk" bs=1M seek=$((i * ${MIB:-320} / ${DATA_MIB:-32})) count=1 conv=notrunc status=none || return
	done
	sync -f "$1"
}

# The other host has nothing yet.
first_sync() {
	local data=$((${DATA_MIB:-32} * 1048576)) link began ms sent need here there FILL=sparse_image
	on_real_disks "${DATA_MIB:-32}" workers_made || return
	worker start a
	shown a "WAIT orange" && answered a promote rc=0 && shown a "ALONE green" || return
	link=$(link_bytes) began=$(now_ms)
	worker start b
	shown b "SECOND green" || return
	ms=$(($(now_ms) - began)) sent=$(($(link_bytes) - link))
	here=$(kib "$(store a)/data/disk") there=$(kib "$(store b)/data/disk")
	need=$(needed_ms "$data")
	say "first sync of $(mib_of "$data") MiB in ${MIB:-320}: sent $(ratio "$sent" "$data") times that, $here KiB allocated here, $there there;" \
		"green after $ms ms, disk and link need $need ms"
	[ $((ms * 7)) -le $((need * 10 + 1400)) ] || say "warning: less than 70 % of their rate; is the machine busy?"
	[ $((sent * 100)) -le $((data * 102)) ] || fail "$sent bytes were sent" || return
	[ $((here > there ? here - there : there - here)) -le $((here / 100)) ] || fail "not the same space" || return
	same_data
}
test_resync_first() { first_sync; workers_end; }

# The operator mistypes the limit during a resync, and corrects it.
limit_is_mistyped() {
	local read_ms=5000 # READ_NS in resync_limit.c
	local said="vm1.conf:[0-9]*: resync_max_mbps = '1M': .*; resync_max_mbps stays 4;"
	workers_up && resync_begins || return
	sed -i 's/^resync_max_mbps.*/resync_max_mbps = 1M/' "$(host a)/units/vm1.conf"
	wait_for 60 grep -q "$said" "$WORK/err"
	outlast $((read_ms + 1000)) # it reads the file again
	sed -i /resync_max/d "$(host a)/units/vm1.conf"
	shown b "SECOND green" || return
	[ "$(grep -c "$said" "$WORK/err")" = 1 ] || fail "the error is not logged once"
}
test_resync_limit_is_mistyped() { limit_is_mistyped; workers_end; }

# Host b has no space for scattered changes, and then enough for them, but not for all that lies between them.
target_is_full() {
	local IMAGE_MIB=128 FILL=full_image link reads began sent most
	workers_up "undo = required" && leaves && guest_rewrites 128 && leave_free 2000000 || return
	link=$(link_bytes) reads=$(read_bytes a) began=$SECONDS
	worker start b
	shown b "has no space" && outlast $((3 * retry_ms)) && truncate -s -48M "$(host b)/fs/full" || return # some tries in vain
	shown b "SECOND green" || return
	sent=$(mib_of $(($(link_bytes) - link))) reads=$(mib_of $(($(read_bytes a) - reads))) most=$((2 * 8 + SECONDS - began))
	say "8 MiB changed, and the target was full at first: $sent MiB sent, $reads MiB read"
	((sent <= most && reads <= most)) || fail "more than each piece twice, and one a second" || return
	[ "$(grep -c 'host has no space for the copy' "$WORK/err")" = 2 ] || fail "it is not logged once by each host" || return
	same_data
}
test_resync_target_is_full() { target_is_full; workers_end; }

# Until it was noticed.
link_is_cut() {
	ip link set lo down
	wait_for 60 grep -q 'data link to . lost' "$WORK/err"
	ip link set lo up
}

# Half of an image was written while b was away. In the middle of the resync one of the two, or the link, is lost and returns.
interrupted() { # source|target|link
	local IMAGE_MIB=${MIB:-64} FILL=full_image dirty link sent limit on_a
	dirty=$((IMAGE_MIB * 524288))
	on_real_disks "$IMAGE_MIB" workers_up && leaves && guest_writes --rw=write --io_size=$dirty || return
	limit=$((IMAGE_MIB / 4)) # it takes 16 seconds at least: some stages
	echo "resync_max_mbps = $limit" >>"$(host a)/units/vm1.conf"
	link=$(link_bytes)
	: >"$WORK/err"
	worker start b
	wait_for 900 link_exceeds $((link + dirty / 2))
	wait_for_a_stage || return
	case $1 in
	source)
		worker kill a
		worker start a
		;;
	target)
		worker kill b
		worker start b
		;;
	link) link_is_cut ;;
	esac
	on_a=$(read_bytes a)
	sed -i /resync_max/d "$(host a)/units/vm1.conf"
	shown b "SECOND green" || return
	sent=$(($(link_bytes) - link)) on_a=$(($(read_bytes a) - on_a))
	say "$1 lost in the middle of $(mib_of "$dirty") MiB: sent $(ratio "$sent" "$dirty") times that in all; read after it: $(mib_of $on_a) MiB"
	[ $((sent * 100)) -le $((dirty * 105)) ] || fail "$sent bytes were sent" || return
	! grep -q 'everything' "$WORK/err" || fail "it began anew" || return
	same_data
}
test_resync_loses_source() { interrupted source; workers_end; }
test_resync_loses_target() { interrupted target; workers_end; }
test_resync_loses_link() { interrupted link; workers_end; }

# Until the mount fails, or $WORK/enough is there. Odd lengths stay in the page cache of both hosts.
scribble() { # SEED
	local dir
	dir=$(mounted a)
	RANDOM=$1
	while [ ! -e "$WORK/enough" ] && dd if=/dev/urandom of="$dir/disk" bs=1001 seek=$((RANDOM * 2)) count=1 conv=notrunc,nocreat status=none; do
		case $((RANDOM % 12)) in
		0) head -c $((RANDOM * 9)) /dev/urandom >"$dir/f$((RANDOM % 3))" ;;
		1) mv "$dir/f$((RANDOM % 3))" "$dir/f$((RANDOM % 3))" ;;
		2) truncate -s $((RANDOM * 9)) "$dir/f$((RANDOM % 3))" ;;
		esac
		let_run 0.03
	done 2>/dev/null
}

stage_of() { od -An -td8 -j50 -N8 "$(store b)/meta/maps"; } # its id, in the head of b's map

has_another_stage() { [ $(($(stage_of))) != $(($1)) ]; } # ID
wait_for_a_stage() { wait_for 120 has_another_stage "${1:-0}" || fail "no stage was reached in 120 s"; } # [ID]: another one than this

# One resync beside a guest, and again and again a worker or the power of one host ends. ROUNDS, SEED
interrupted_again_and_again() {
	local IMAGE_MIB=64 FILL=full_image SETS_ASIDE=yes round who last=0 guest
	workers_up && leaves && guest_writes --rw=write || return
	echo "resync_max_mbps = 4" >>"$(host a)/units/vm1.conf"
	worker start b
	for ((round = ${SEED:-1}; round < ${SEED:-1} + ${ROUNDS:-4}; round++)); do
		rm -f "$WORK/enough"
		scribble $round &
		guest=$!
		wait_for_a_stage "$last" || { touch "$WORK/enough"; return 1; }
		let_run "0.$((round * 37 % 10))"
		who=a
		[ $((round % 2)) = 0 ] || who=b
		touch "$WORK/enough"
		if [ $((round / 2 % 2)) = 0 ]; then host_loses_power $who || return; else worker kill $who; fi
		wait $guest
		last=$(stage_of)
		worker start $who
		[ $who = b ] || { shown a "WAIT orange" && answered a promote rc=0; } || return
	done
	sed -i /resync_max/d "$(host a)/units/vm1.conf"
	shown b "SECOND green" || return
	! grep 'crashed during\|do not agree' "$WORK/err" || fail "it began anew" || return
	same_data
}
test_resync_interrupted_again_and_again() { interrupted_again_and_again; workers_end; }

# Mean and 99th percentile of writes of 4 KiB, one after the other, in us. FILE
latency() {
	fio --name=l --filename="$1" --size=4M --rw=randwrite --bs=4k --ioengine=libaio --direct=1 --runtime="${SECS:-5}" --time_based \
		--output-format=terse --terse-version=3 2>"$WORK/fio" |
		awk -F';' '/^3;/ { for (i = 59; i < 79; i++) if ($i ~ /^99.0/) { sub(/.*=/, "", $i); printf "%d %d\n", $81, $i } }'
}

# A guest writes while the other host gets the whole image again, and does so before. MIB, SECS
writes_meanwhile() {
	local IMAGE_MIB=${MIB:-96} FILL=full_image before p99_before during p99_during still
	on_real_disks "$IMAGE_MIB" workers_up || return
	read -r before p99_before < <(latency "$(mounted a)/w") || fail "fio: $(cat "$WORK/fio")" || return
	leaves && guest_writes --rw=write || return
	worker start b
	shown b "SECOND orange" && read -r during p99_during < <(latency "$(mounted a)/w") || fail "fio: $(cat "$WORK/fio")" || return
	grep '^status b' "$WORK/out" | tail -n 1 | grep -q orange && still="" || still="; it ended before the writes did"
	shown b "SECOND green" || return
	say "a write takes $before us (99 %: $p99_before), during a resync $during us (99 %: $p99_during)$still"
	[ "$during" -le $((before * 2)) ] || say "warning: more than twice as long; is the machine busy?"
	same_data
}
test_resync_beside_writes() { writes_meanwhile; workers_end; }

many_files() {
	mkdir "$1/d" && (cd "$1/d" && seq "${FILES:-2000}" | split -l 1 -a 5 -)
}

# Time until a worker answers, however many files there are; and what a resync costs then, if nothing has changed. FILES
ready() {
	local FS_MIB=$((700 + ${FILES:-2000} / 64)) FILL=many_files began ms link sent
	workers_up && leaves || return
	link=$(link_bytes) began=$(now_ms)
	worker start b
	shown b "WAIT|SECOND" || return
	ms=$(($(now_ms) - began))
	shown b "SECOND green" || return
	sent=$(($(link_bytes) - link))
	say "${FILES:-2000} files: the worker answers after $ms ms; green after $(($(now_ms) - began)) ms and $sent bytes"
	[ $ms -le 5000 ] || say "warning: more than 5 s; is the machine busy?"
	[ $sent -le $((${FILES:-2000} * 300 + 100000)) ] || fail "contents were sent, or compared"
}
test_resync_ready_with_many_files() { ready; workers_end; }
