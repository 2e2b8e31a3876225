# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # variables of lib.sh
# The older copy of a host that is resynchronised: two real workers, and tests/worker-pair plays the cluster. Sourced by run.sh.
# Host a has the VM, host b returns. Each has a store on a file system of its own.

host() { echo "$WORK/w/$1"; }
store() { echo "$WORK/w/$1/fs/.vmtwin/vm1"; }
mounted() { echo "$WORK/w/$1/fs/vm1"; }
sum() { (cd "$1" && find . -type f -print0 | sort -z | xargs -0 cksum | sha256sum); } # names and content

worker() { # start|kill HOST
	local dir
	dir=$(host "$2")
	if [ "$1" = start ]; then
		"${PROGRAMS[$2]:-$BUILD}/vmtwin-worker" --conf-dir "$dir/units" --run-dir "$dir/run" --log-dir "$dir/log" vm1 2>>"$WORK/err" 9>&- &
		WORKERS[$2]=$!
		return
	fi
	kill -9 "${WORKERS[$2]}"
	wait "${WORKERS[$2]}" 2>/dev/null
	umount -l "$(mounted "$2")"
	# Nobody must take what it showed for the word of its successor.
	wait_for 60 end_is_noticed "$2" || fail "the end of $2 is not noticed"
}
end_is_noticed() { [[ $(grep -E "^(status|ended) $1" "$WORK/out" | tail -n 1) != status* ]]; } # HOST
declare -A WORKERS PROGRAMS # of each host: its pid; the directory with its programs, if not BUILD

shown() { # HOST PATTERN: it is what the host shows now. SHOWN_S: how long it may take
	local until=$((SECONDS + ${SHOWN_S:-60})) file line part='' last='' never
	# Without starting programs: they would take the processor from what is measured.
	exec {file}<"$WORK/out" {never}<> <(:)
	while :; do
		while IFS= read -r -u $file line; do
			[[ ! $part$line =~ ^(status|ended)\ $1 ]] || last=$part$line # not what a worker showed that has ended
			part=
		done
		part+=$line
		[[ ! $last =~ $2 && $SECONDS -lt $until ]] || break
		read -r -t 0.01 -u $never
	done
	exec {file}<&- {never}<&-
	[[ $last =~ $2 ]] || fail "$1 does not show '$2'"
}
tell() { echo "$*" >&9; }
replies() { grep -c "^reply $1 $2 " "$WORK/out"; } # HOST CMD
has_replied() { [ "$(replies "$1" "$2")" -gt "$3" ]; } # HOST CMD BEFORE
answered() { # HOST CMD PATTERN: in the reply to this request, not to an earlier one
	local before
	before=$(replies "$1" "$2")
	tell ask "$1" "$2"
	wait_for 60 has_replied "$1" "$2" "$before"
	grep "^reply $1 $2 " "$WORK/out" | tail -n +$((before + 1)) | grep -q -- "$3" || fail "$1 does not answer '$3' to $2"
}

workers_end() {
	local n
	exec 9>&-
	for n in a b; do
		[ -z "${WORKERS[$n]:-}" ] || kill -9 "${WORKERS[$n]}" 2>/dev/null
		wait "${WORKERS[$n]:-}" 2>/dev/null
		WORKERS[$n]=
		umount -l "$(mounted $n)" 2>/dev/null
		chattr -i "$(mounted $n)" 2>/dev/null
		umount -l "$(host $n)/fs" 2>/dev/null
	done
	umount /etc/corosync 2>/dev/null
	rm -rf "$WORK/w" "$WORK/held" {"$WORK","$DRIVES"}/drive-w-*
}

one_image() { dd if=/dev/urandom of="$1/disk" bs=1M count=24 status=none; } # DIRECTORY
with_reflinks() { mkfs.xfs -q "$1"; }
without_reflinks() { mkfs.ext4 -qF -b 4096 -m 0 "$1"; }
with_btrfs() { mkfs.btrfs -q "$1" >/dev/null; }
has_btrfs() {
	{ grep -qw btrfs /proc/filesystems || modinfo btrfs; } >/dev/null 2>&1 || { skip "this kernel has no btrfs"; return 1; }
	command -v mkfs.btrfs >/dev/null || { skip "no mkfs.btrfs"; return 1; }
}

cluster_begins() {
	[ -d /etc/corosync ] || { fail "no /etc/corosync"; return; }
	mkdir -p "$WORK/key"
	head -c 256 /dev/zero >"$WORK/key/authkey"
	mount --bind "$WORK/key" /etc/corosync # in the mount namespace of run.sh
	: >"$WORK/err"
	: >"$WORK/out" # before anybody looks at it
	rm -f "$WORK/in"
	mkfifo "$WORK/in"
	"$BUILD/tests/worker-pair" vm1 "$(host a)/run" "$(host b)/run" <"$WORK/in" >"$WORK/out" 2>&1 &
	exec 9>"$WORK/in"
}

# A unit on both hosts, whose workers are not started yet. [LINE...]: of its file. MKFS: who makes the file systems; FS_MIB: size of each
# host's disk; DISKS: who adjusts them when they are mounted; FILL: who makes the VM's files
workers_made() {
	local n dir line
	for n in a b; do
		dir=$(host $n)
		mkdir -p "$dir"/{run,fs,units,log}
		new_drive "$dir/img" "${FS_MIB:-400}"
		if ! "${MKFS:-with_reflinks}" "$dir/img" || ! mount -o loop "$dir/img" "$dir/fs"; then
			fail "no file system"
			return
		fi
		mkdir "$(mounted $n)"
	done
	"${DISKS:-true}"
	echo "<domain type='qemu'><name>vm1</name></domain>" >"$(mounted a)/vm1.xml"
	"${FILL:-one_image}" "$(mounted a)" || { fail "no files"; return; }
	for n in a b; do
		"${PROGRAMS[$n]:-$BUILD}/vmtwin" create vm1 --unit-dir "$(host $n)/units" --directory "$(mounted $n)" --hosts a,b --good-host a --host $n --port "$PORT" >>"$WORK/err" ||
			{ fail "the unit is not created on $n"; return; }
		for line; do
			sed -i -e "\$a $line" -e "/^${line%% *} /d" "$(host $n)/units/vm1.conf"
		done
	done
	cluster_begins
}

# Both hold the same, and a has the VM.
workers_up() { # as workers_made
	workers_made "$@" || return
	worker start a
	worker start b
	shown b "SECOND green" && answered a promote rc=0 && shown a "PRIM green"
}

# Host b is away, and its resync will be slow; $old is what it has.
away_and_changed() {
	old=$(sum "$(store b)/data")
	worker kill b
	shown a "ALONE green" || return
	dd if=/dev/urandom of="$(mounted a)/disk" bs=1M count=20 conv=notrunc oflag=direct status=none
	echo 'resync_max_mbps = 4' >>"$(host a)/units/vm1.conf"
	rm "$(mounted a)/vm1.xml"
	echo new >"$(mounted a)/new"
}
overwritten_in_part() {
	shown b "SECOND orange older=[0-9]" || return
	wait_for 60 is_neither_old_nor_new || fail "the resync does not begin"
}
is_neither_old_nor_new() { [ -e "$(store b)/data/new" ] && [ "$old" != "$(sum "$(store b)/data")" ]; }
resync_begins() { away_and_changed && worker start b && overwritten_in_part; }
source_is_lost() {
	worker kill a
	tell lose a
}
# Without reflinks, only the return to it shows that.
keeps_old() { [ "${MKFS:-}" = without_reflinks ] || [ "$old" = "$(sum "$(store b)/before/data")" ] || fail "the older copy has changed"; }
leave_free() { fallocate -l $(($(df --output=avail -B1 "$(store b)" | tail -n 1) - $1)) "$(host b)/fs/full"; } # BYTES
in_store() { (cd "$(store b)" && printf '%s\n' * | paste -sd ' '); }
# Nothing is left but the unit's own. SETS_ASIDE: the test makes the source lack files.
is_tidy() { [[ $(in_store) == "data meta" || (-n ${SETS_ASIDE:-} && $(in_store) == "data meta replaced") ]]; }
tidied() { wait_for 60 is_tidy || fail "left in the store: $(in_store)"; }
undo_file_kib() { du -k --apparent-size "$(store b)/before/old.0" | cut -f1; }
undo_file_exceeds() { [ "$(undo_file_kib)" -gt "$1" ]; } # KIB
returns_to_older_copy() {
	source_is_lost
	shown b "WAIT red older=[0-9]" && answered b force rc=0 && shown b "WAIT orange older=-" && answered b promote rc=0 && shown b "ALONE green" || return
	[ "$old" = "$(sum "$(mounted b)")" ] || fail "it is not the older copy" || return
	tidied
}
older_copy_is_used() {
	workers_up && resync_begins && keeps_old || return
	worker kill b # and begins anew
	worker start b
	shown b "SECOND orange older=[0-9]" && keeps_old || return
	source_is_lost
	shown b "WAIT red older=[0-9]" || return
	answered b explain 'loses=all that the VM has written since 20.* returns to the one from before' || return
	answered b explain 'brief=state: WAIT red.*link is down.*used: no, because.*what changes it: .*would lose: all that the VM' || return
	answered b force rc=0 && shown b "WAIT orange older=-" && answered b promote rc=0 && shown b "ALONE green" || return
	[ "$old" = "$(sum "$(mounted b)")" ] || fail "it is not the older copy" || return
	echo x >"$(mounted b)/x" || fail "it can't be written to" || return
	[ -e "$(store b)/data/x" ] || fail "what is written goes elsewhere" || return
	tidied
}
test_older_copy_is_used() { older_copy_is_used; workers_end; }
test_older_copy_is_used_without_reflinks() { MKFS=without_reflinks older_copy_is_used; workers_end; }

needs_its_undo_file() { undo_file_exceeds 512 && [ "$old" != "$(sum "$(store b)/before/data")" ]; }

# What it needs to return there is damaged: force says so and touches nothing. Its advice leads to the incomplete copy.
older_copy_is_damaged() {
	local half
	MKFS=without_reflinks workers_up && resync_begins || return
	wait_for 60 needs_its_undo_file
	source_is_lost
	shown b "WAIT red older=[0-9]" || return
	dd if=/dev/zero of="$(store b)/before/old.0" bs=512 count=1 conv=notrunc status=none
	half=$(sum "$(store b)/data")
	answered b force "rc=-[0-9]* .*is damaged.*mv $(store b)/before " || return
	wait "${WORKERS[b]}"
	[ "$half" = "$(sum "$(store b)/data")" ] || fail "the files were changed" || return
	worker start b
	shown b "WAIT red older=[0-9]" || return
	mv "$(store b)/before" "$(store b)/before.damaged"
	answered b explain 'loses=[^=]*partly' && answered b force rc=0
}
test_older_copy_is_damaged() { older_copy_is_damaged; workers_end; }

# Without knowing of it, the worker would overwrite the files and keep nothing, and a later one would return to that.
older_copy_is_unreadable() {
	local about
	MKFS=without_reflinks workers_up && resync_begins || return
	worker kill b
	about=$(store b)/before/about
	mv "$about" "$WORK/about" && mkdir "$about" # a read fails
	worker start b
	timeout 20 tail -s 0.05 --pid "${WORKERS[b]}" -f /dev/null || fail "the worker goes on" || return
	grep -q 'older copy in .* cannot be read' "$(host b)/run/vm1.error" || fail "it does not say why" || return
	rmdir "$about" && mv "$WORK/about" "$about"
	worker start b
	shown b "SECOND orange older=[0-9]" && returns_to_older_copy
}
test_older_copy_is_unreadable() { older_copy_is_unreadable; workers_end; }

# Its worker is stopped in order, while old bytes are being kept.
older_copy_outlasts_a_stop() {
	MKFS=without_reflinks workers_up && resync_begins && answered b stop rc=0 || return
	wait "${WORKERS[b]}" || fail "the worker ends with an error" || return
	worker start b
	shown b "SECOND orange older=[0-9]" && returns_to_older_copy
}
test_older_copy_outlasts_a_stop() { older_copy_outlasts_a_stop; workers_end; }

# The worker was killed after the exchange and before it was recorded: the operator has no answer, so nothing has happened.
exchange_is_recorded_or_not_made() {
	workers_up && resync_begins || return
	local half
	worker kill b
	half=$(sum "$(store b)/data")
	source_is_lost
	mv "$(store b)/data" "$(store b)/x" && mv "$(store b)/before/data" "$(store b)/data" && mv "$(store b)/x" "$(store b)/before/data"
	worker start b
	shown b "WAIT red older=[0-9]" && keeps_old || return
	[ "$half" = "$(sum "$(store b)/data")" ] || fail "the incomplete copy is not in its place" || return
	answered b force rc=0 && shown b "WAIT orange older=-" || return
	[ "$old" = "$(sum "$(mounted b)")" ] || fail "it is not the older copy"
}
test_older_copy_exchange_is_recorded() { exchange_is_recorded_or_not_made; workers_end; }

# The operator discards the branch in a resync, is told of its older copy at each step, and puts it back.
older_copy_is_discarded() {
	local branch older='it has a consistent older copy, last written to 20*that is all that remains'
	workers_up && resync_begins || return
	worker kill b
	discard_says "$older" --even-so --yes && discard_says "$older" --list --brief || return
	branch=$(echo "$(store b)".fork-*)
	discard_says "$older" --delete "$branch" && discard_says 'partly old and partly new' --export "${branch##*/}/disk" --output "$WORK/half" || return
	mv "$(store b)" "$(store b).aside" && mv "$branch" "$(store b)"
	worker start b
	shown b "SECOND orange older=[0-9]" && returns_to_older_copy
}
# When b has a complete copy again, nobody is sent back to that one.
older_copy_is_superseded() {
	local branch
	workers_up && resync_begins || return
	worker kill b
	discard_says 'that is all that remains' --even-so --yes || return
	sed -i /resync_max/d "$(host a)/units/vm1.conf"
	worker start b
	shown b "SECOND green" && discard_says 'it has a consistent older copy' --list --brief || return
	[[ $said != *'all that remains'* ]] || fail "discard-fork still recommends it: $said" || return
	worker kill b
	rm "$(store b)"/meta/slot* # then nobody knows
	discard_says 'that is all that remains' --list --brief || return
	branch=$(echo "$(store b)".fork-*)
	rm "$branch"/meta/slot*
	discard_says 'this branch may be incomplete' --export "${branch##*/}/disk" --output "$WORK/unknown"
}
discard_says() { # PATTERN OPTION...: on b, out of reach of a vmtwind that may run on this machine; all of it is then in $said
	said=$(unshare --mount sh -c 'mount -t tmpfs run /run && mount -t tmpfs lib /var/lib && mount -t tmpfs log /var/log && exec "$@"' - \
		"$BUILD/vmtwin" discard-fork vm1 --unit-dir "$(host b)/units" "${@:2}" 2>&1 </dev/null)
	[[ $said = *$1* ]] || fail "discard-fork ${*:2} does not say '$1': $said"
}
test_older_copy_is_superseded() { older_copy_is_superseded; workers_end; }
test_older_copy_is_discarded() { older_copy_is_discarded; workers_end; }

older_copy_makes_room() {
	workers_up && resync_begins || return
	leave_free 15000000
	shown b "SECOND orange older=- the older copy was deleted" && tidied || return
	sed -i /resync_max/d "$(host a)/units/vm1.conf"
	shown b "SECOND green" && same_files "$(store a)/data" "$(store b)/data"
}
test_older_copy_makes_room() { older_copy_makes_room; workers_end; }
test_older_copy_makes_room_without_reflinks() { MKFS=without_reflinks older_copy_makes_room; workers_end; }

# Not a block is left, and the files are overwritten further: nothing must lead back to them.
older_copy_on_a_full_disk() {
	workers_up && resync_begins || return
	leave_free 1000000
	dd if=/dev/zero of="$(host b)/fs/fuller" bs=4k oflag=direct status=none 2>/dev/null
	shown b "SECOND orange older=- the older copy was deleted" && tidied || return
	source_is_lost
	worker kill b
	rm "$(host b)"/fs/full*
	worker start b
	shown b "WAIT red older=- this copy is incomplete"
}
test_older_copy_on_a_full_disk() { MKFS=without_reflinks older_copy_on_a_full_disk; workers_end; }

# To make a file shorter, the older copy would need space.
returns_without_room() {
	worker kill b
	shown a "ALONE green" || return
	echo "<domain/>" >"$(mounted a)/vm1.xml"
	leave_free 15000000
	: >"$WORK/err"
	worker start b
}
older_copy_has_no_room() {
	workers_up && returns_without_room || return
	shown b "SECOND green" || return
	grep -q 'no older copy is kept .* nearly full' "$WORK/err" || fail "the log does not say it" || return
	! grep -q broken "$WORK/err" || fail "it took several attempts" || return
	same_files "$(store a)/data" "$(store b)/data"
}
test_older_copy_has_no_room() { MKFS=without_reflinks older_copy_has_no_room; workers_end; }

# One question may fall between two pauses.
explain_tells_of_failures() { answered a explain rc=0 && grep -q "^reply a explain .* of b has failed" "$WORK/out"; }

# The same, but the unit's file insists: each resync fails at its beginning. The source says why, and does not try all the time.
older_copy_waits_for_room() {
	workers_up "undo = required" && returns_without_room || return
	shown a "ALONE green .* of b has failed [4-9] times: .*No space left" && shown b "WAIT red older=[0-9]* waiting for a to begin" || return
	wait_for 30 explain_tells_of_failures || fail "explain does not say it" || return
	[ "$(grep -c 'resynchronising b from' "$WORK/err")" -lt 15 ] || fail "it is tried too often" || return
	rm "$(host b)/fs/full"
	SHOWN_S=120 shown b "SECOND green" && same_data
}
test_older_copy_waits_for_room() { MKFS=without_reflinks older_copy_waits_for_room; workers_end; }

# When the resync has ended, it goes.
older_copy_ends() {
	workers_up && old=x || return
	worker kill b
	shown a "ALONE green" || return
	echo new >"$(mounted a)/new"
	worker start b
	shown b "SECOND green" && tidied || return
	grep -q 'is kept until the resynchronisation has ended' "$WORK/err" || fail "none was kept" || return
	[ "$(sum "$(store a)/data")" = "$(sum "$(store b)/data")" ] || fail "the copies differ"
}
test_older_copy_ends() { older_copy_ends; workers_end; }

# A file system that can't share blocks: what is overwritten is kept in a file. The unit's file insists on it.
older_copy_in_a_file() {
	MKFS=without_reflinks workers_up "undo = required" || return
	mix "$(mounted a)" "${SEED:-1}" 1 && resync_begins && mix "$(mounted a)" "${SEED:-1}0" 2 || return # all kinds of changes
	[ -e "$(store b)/before/old.0" ] || fail "nothing is kept" || return
	worker kill b # and begins anew
	worker start b
	shown b "SECOND orange older=[0-9]" || return
	let_run 2
	leave_free 15000000
	# The resync may compare equal files for minutes before it overwrites something: their order is the file system's. So the VM
	# overwrites what is not kept yet, as much as lies between two looks at the free space.
	dd if=/dev/urandom of="$(mounted a)/disk" bs=1M seek=20 count=4 conv=notrunc oflag=direct status=none || fail "the VM is hindered" || return
	shown b "SECOND orange older=[0-9]* b has no space" || return
	rm "$(host b)/fs/full"
	shown b "SECOND orange older=[0-9]* resynchronising" || return
	truncate -s 15M "$(mounted a)/disk" || fail "the VM is hindered" || return
	let_run 2
	returns_to_older_copy
}
test_older_copy_in_a_file() { older_copy_in_a_file; workers_end; }

# Whoever makes or deletes copies on b waits until lock_ends, or for ten minutes.
store_is_locked() {
	# shellcheck disable=SC2016 # expanded there
	flock -o "$(store b)" bash -c '. tests/lib/wait.sh; touch "$1"; wait_for 600 test ! -e "$1"' - "$WORK/held" 9>&- &
	LOCK_PID=$!
	wait_for 60 test -e "$WORK/held" || fail "the store is not locked"
}
lock_ends() { rm "$WORK/held"; wait "$LOCK_PID" || fail "the lock has ended too early"; }
job_runs() { job=$(pgrep -P "${WORKERS[b]}" -f -- "--older-copy .* $1 "); }
job_waits() { wait_for 60 job_runs "$1" || fail "b does not begin to $1"; } # WORD: of the process that is started for it, then in $job

# Sharing the blocks takes too long, as with millions of extents: the process gets its alarm, and leaves half of a copy.
older_copy_is_too_slow() {
	local job
	workers_up "undo = required" && tidied && away_and_changed && store_is_locked || return
	worker start b
	job_waits keep || return
	cp -a --reflink=always "$(store b)/data" "$(store b)/before.new" && kill -ALRM "$job" || fail "no half of a copy is left" || return
	lock_ends && overwritten_in_part || return
	grep -q 'no reflinks for the older copy of the data: it took too long' "$WORK/err" || fail "the log does not say it" || return
	# More than a record for the small file.
	wait_for 60 undo_file_exceeds 256 || fail "nothing of the image is kept in a file" || return
	returns_to_older_copy
}
test_older_copy_is_too_slow() { older_copy_is_too_slow; workers_end; }

# Files from before this option have checksums, and share no blocks with new ones. With nodatacow that depends on the kernel.
older_copy_is_refused() {
	has_btrfs && MKFS=with_btrfs workers_up && tidied || return
	mount -o remount,nodatasum "$(host b)/fs" || fail "no nodatasum" || return
	resync_begins || return
	grep -q 'no reflinks for the older copy of the data' "$WORK/err" || fail "the log does not say it" || return
	returns_to_older_copy
}
test_older_copy_is_refused() { older_copy_is_refused; workers_end; }

# Both ways have failed. It may be the file that can't work on this disk, so the next resync tries reflinks again.
older_copy_tries_reflinks_again() {
	local job
	workers_up && tidied && leaves && store_is_locked || return
	worker start b
	job_waits keep && kill "$job" && job_waits link && kill "$job" && shown b "SECOND green" || return
	[ "$(grep -c 'older copy in .* was ended by signal 15' "$WORK/err")" = 2 ] || fail "the log does not say why" || return
	worker kill a
	worker start a
	job_waits keep && lock_ends
}
test_older_copy_tries_reflinks_again() { older_copy_tries_reflinks_again; workers_end; }

# In the middle of a resync, something is being deleted, and that does not end.
deletes_for_long() {
	local job
	MKFS=without_reflinks workers_up && resync_begins || return
	worker kill b
	mkdir "$(store b)/before.old" && store_is_locked || return
	worker start b
	job_waits tidy && shown b "SECOND orange older=[0-9]"
}
older_copy_makes_room_while_deleting() {
	deletes_for_long && leave_free 15000000 && shown b "SECOND orange older=- the older copy was deleted" && lock_ends && tidied
}
test_older_copy_makes_room_while_deleting() { older_copy_makes_room_while_deleting; workers_end; }

older_copy_is_used_while_deleting() {
	deletes_for_long && source_is_lost && shown b "WAIT red older=[0-9]" || return
	answered b force rc=0 && shown b "WAIT orange older=-" && lock_ends || return
	[ "$old" = "$(sum "$(store b)/data")" ] || fail "it is not the older copy"
}
test_older_copy_is_used_while_deleting() { older_copy_is_used_while_deleting; workers_end; }

# Its older copy can't be deleted yet.
resync_ends_while_deleting() {
	deletes_for_long || return
	sed -i /resync_max/d "$(host a)/units/vm1.conf"
	shown b "SECOND green"
}

has_undo_file_open() { [ -n "$(find "/proc/${WORKERS[b]}/fd" -lname '*/before/old.*')" ]; }

# No write must wait for that copy, or fail for its lack of space.
older_copy_ends_while_deleting() {
	resync_ends_while_deleting || return
	wait_for 30 not has_undo_file_open || fail "old bytes are still kept" || return
	lock_ends && same_data
}
test_older_copy_ends_while_deleting() { older_copy_ends_while_deleting; workers_end; }

target_is_not() { [ "$1" != "$(sum "$(store b)/data")" ]; } # SUM

# The next resync begins before the older copy of the last one could be deleted. What it overwrites belongs to the new one.
older_copy_follows_another() {
	local job
	resync_ends_while_deleting || return
	dd if=/dev/urandom of="$(mounted a)/disk" bs=1M count=24 conv=notrunc oflag=direct status=none # to be compared again
	old=$(sum "$(store b)/data")
	echo 'resync_max_mbps = 4' >>"$(host a)/units/vm1.conf"
	worker kill a
	worker start a
	job_waits link && lock_ends && shown b "SECOND orange older=[0-9]" && answered a promote rc=0 || return
	dd if=/dev/urandom of="$(mounted a)/disk" bs=64k count=2 conv=notrunc,fsync oflag=direct status=none || fail "the VM is hindered" || return
	# During a resync, a write is acknowledged before the target has it.
	wait_for 30 target_is_not "$old" || fail "nothing was overwritten" || return
	returns_to_older_copy
}
test_older_copy_follows_another() { older_copy_follows_another; workers_end; }

older_copy_is_not_wanted() {
	workers_up "undo = off" || return
	worker kill b
	shown a "ALONE green" || return
	echo new >"$(mounted a)/new"
	worker start b
	shown b "SECOND green" && tidied || return
	! grep -q 'is kept until the resynchronisation has ended' "$WORK/err" || fail "one was kept"
}
test_older_copy_is_not_wanted() { older_copy_is_not_wanted; workers_end; }
