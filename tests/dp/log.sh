# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The activity log: a process is killed or a host loses its power while the two are a pair. Then only what was written lately is
# compared, and both are equal afterwards. Each host has a file system of its own, which can forget its cache. Sourced by run.sh.

HOST_MIB=${HOST_MIB:-400}

# Tests set SA and SB to what lies there.
hosts() {
	local h
	for h in a b; do
		mountpoint -q "$WORK/host-$h" && umount "$WORK/host-$h"
		mkdir -p "$WORK/host-$h"
		small_fs "$WORK/host-$h" "$HOST_MIB"
		mkdir "$WORK/host-$h/data" "$WORK/host-$h/meta"
	done
	PAIR_MORE=("$WORK/host-a/meta" "$WORK/host-b/meta" 0)
}

kill_pair() {
	kill -9 "$PAIR_PID"
	wait "$PAIR_PID" 2>/dev/null
	PAIR_PID=
	umount -l "$MA" "$MB" 2>/dev/null
	true
}

# What was not flushed is gone. The process has ended.
power_cut() { # HOST...
	local h
	for h; do
		cut_and_mount "$WORK/host-$h.img" "$WORK/host-$h" || fail "the power of $h can't be cut" || return
	done
}

# The two meet again, and go by maps if they can.
meet() { # SINCE SOURCE NEW_ERA
	PAIR_MORE[2]=$1
	pair_start && must link up && must wait up 10 && must policy "$2" solo && must sync "$2" maps && must wait synced 60 &&
		must policy "$2" frozen && must era "$3" log && must policy "$2" pair
}

settle() { must drain a && must drain b && must flush a && must flush b; }

compared_by() { must stat "$1" && grep "^stat $1" "$WORK/out" | tail -n 1 | awk '{ print $4 }'; }

write_regions() { # DIR REGION...: a page in the midst of each
	local at dir=$1
	shift
	for at; do
		dd if=/dev/urandom of="$dir/disk" bs=4k seek=$((at * 1024 + 77)) count=1 conv=notrunc oflag=direct status=none || return
	done
}

disk_of() { dd if=/dev/urandom of="$1/disk" bs=1M count="$2" status=none; }

# Whoever loses what: no more is compared than the regions that were written.
test_log_names_what_was_written() {
	local SA=$WORK/host-a/data SB=$WORK/host-b/data lost bytes era=1000 source
	hosts && disk_of "$SA" 100 && pair_start && pair_up && must era $era log || return
	for lost in none a b "a b"; do
		write_regions "$MA" 1 9 15 17 || return
		kill_pair
		# shellcheck disable=SC2086
		[ "$lost" = none ] || power_cut $lost || return
		source=a
		[ "$lost" = a ] && source=b
		meet $era $source $((era + 100)) && bytes=$(compared_by $source) || return
		era=$((era + 100))
		say "lost cache: $lost; compared $((bytes >> 20)) MiB"
		[ "$bytes" -ge $((4 << 22)) ] && [ "$bytes" -le $((6 << 22)) ] || fail "4 regions of 4 MiB were written" || return
		settle && same_files "$SA" "$SB" || return
		[ $source = a ] || { pair_stop && meet $era a $((era + 100)) || return; }
		[ $source = a ] || era=$((era + 100))
	done
}

# Files of every kind change until the end comes, on either host or on both. Every other time the target answers before it writes.
test_log_random() {
	local SA=$WORK/host-a/data SB=$WORK/host-b/data round source=a era=1000 seed=${SEED:-1} how mix_pid M target
	hosts && seed_store "$SA" && pair_start && pair_up && must era $era log && hashes_hold store || return
	for ((round = 1; round <= ${ROUNDS:-$(short_or_long 6 8)}; round++)); do
		M=$MA target=b
		[ $source = a ] || M=$MB target=a
		[ $((round % 2)) = 0 ] || must memory $target on || return
		mix "$M" $((seed * 100 + round)) 5 &
		mix_pid=$!
		dd if=/dev/urandom of="$M/dense" bs=4k seek=$((round * 777 % 2048)) count=1 conv=notrunc status=none
		let_run "$((round % 3)).$((round * 37 % 10))"
		how=$(((round + seed) % 6))
		case $how in
		4) echo "die b" >&9 ;; # the other one ends in order
		5) echo "die a" >&9 ;;
		*) kill -9 "$PAIR_PID" ;;
		esac
		wait "$PAIR_PID" 2>/dev/null
		PAIR_PID=
		umount -l "$MA" "$MB" 2>/dev/null
		wait $mix_pid 2>/dev/null
		source=a
		case $how in
		1) power_cut a && source=b ;;
		2) power_cut b ;;
		3) power_cut a b ;;
		4) power_cut b ;;
		5) power_cut a && source=b ;;
		esac || return
		meet $era $source $((era + 100)) || fail "seed $seed, round $round, case $how" || return
		era=$((era + 100))
		settle && same_files "$SA" "$SB" || fail "seed $seed, round $round, case $how: the copies differ" || return
		hashes_hold store || fail "seed $seed, round $round, case $how" || return
	done
}

id_of_log() { od -An -tu8 -j16 -N8 "$WORK/host-$1/meta/log"; } # HOST: of its last checkpoint (docs/internals/DISK-FORMAT.md)
logs_are_newer() { [ "$(id_of_log a)" != "$1" ] && [ "$(id_of_log b)" = "$(id_of_log a)" ]; } # ID

# b's disk is put back to what it was earlier in the same pair era. Its log has the same id, so a's log names what is missing; or it is
# from before a checkpoint, and everything is compared.
test_log_of_an_older_disk() {
	local SA=$WORK/host-a/data SB=$WORK/host-b/data era=1000 turn bytes log_id
	hosts && disk_of "$SA" 100 && pair_start && pair_up && must era $era log || return
	for turn in same-log before-a-checkpoint; do
		write_regions "$MA" 3 || return
		fsfreeze -f "$WORK/host-b" && cp --sparse=always "$WORK/host-b.img" "$WORK/older" && fsfreeze -u "$WORK/host-b" || return
		if [ $turn = before-a-checkpoint ]; then
			mkdir "$MA/dir" && mv "$MA/dir" "$MA/dir2" && log_id=$(id_of_log a) && must checkpoint a || return # names everything: it is due
			wait_for 60 logs_are_newer "$log_id" || fail "no checkpoint is made" || return
		fi
		write_regions "$MA" 8 || return
		echo "die b" >&9
		wait "$PAIR_PID" 2>/dev/null
		PAIR_PID=
		umount -l "$MA" "$MB" 2>/dev/null
		umount "$WORK/host-b" && cp --sparse=always "$WORK/older" "$WORK/host-b.img" && mount -o loop "$WORK/host-b.img" "$WORK/host-b" || return
		meet $era a $((era + 100)) && bytes=$(compared_by a) || return
		era=$((era + 100))
		say "$turn: compared $((bytes >> 20)) MiB"
		case $turn in
		same-log) [ "$bytes" -le $((4 << 22)) ] ;;
		*) [ "$bytes" -ge $((100 << 20)) ] ;;
		esac || fail "not what was expected" || return
		settle && same_files "$SA" "$SB" || return
	done
}

# ---- two real workers (older.sh has the words) ----

disk_loses_power() { # HOST, whose worker has ended
	cut_and_mount "$(host "$1")/img" "$(host "$1")/fs" || fail "the power of $1 can't be cut"
}
host_loses_power() { # HOST
	worker kill "$1"
	disk_loses_power "$1"
}

last_compared() { sed -n 's/.*resynchronisation: \([0-9]*\)\.[0-9] MiB are to be compared.*/\1/p' "$WORK/err" | tail -n 1; }

stores_are_equal() { [ "$(sum "$(store a)/data")" = "$(sum "$(store b)/data")" ]; }
same_stores() { wait_for 30 stores_are_equal || fail "the copies differ"; } # the last write may be on its way

# The VM is on $1. Its own host or the other one ends, and is there again.
workers_crash() { # PRIMARY SECONDARY HOW
	local who=$2 back
	case $3 in
	*primary*) who=$1 ;;
	esac
	case $3 in
	kill*) worker kill "$who" ;;
	*) host_loses_power "$who" || return ;;
	esac
	back=$who
	if [ "$who" = "$1" ]; then
		answered "$2" promote rc=0 && shown "$2" "ALONE green" || return
	else
		shown "$1" "ALONE green" || return
	fi
	worker start "$back"
	shown "$back" "SECOND green"
}

log_of_workers() {
	local vm=a other=b how mib mix_pid t
	workers_up && workers_hashes_hold store || return
	for how in kill-secondary cut-secondary kill-primary cut-primary; do
		dd if=/dev/urandom of="$(mounted $vm)/disk" bs=4k seek=3000 count=1 conv=notrunc oflag=direct status=none || return
		workers_crash $vm $other $how || fail "$how" || return
		case $how in *primary) t=$vm vm=$other other=$t ;; esac
		mib=$(last_compared)
		say "$how: compared $mib MiB"
		[ "$mib" -ge 4 ] && [ "$mib" -le 8 ] || fail "$how: one region of 4 MiB was written" || return
		same_stores && workers_hashes_hold store || return
		((written >= 1 && written <= 2)) || fail "$how: a backup would read $written of $segments segments" || return
	done
	for how in $(short_or_long "" "kill-secondary kill-primary") cut-secondary cut-primary; do
		mix "$(mounted $vm)" 7 4 &
		mix_pid=$!
		let_run 1.5
		workers_crash $vm $other "$how" || fail "$how under load" || return
		wait $mix_pid 2>/dev/null
		case $how in *primary) t=$vm vm=$other other=$t ;; esac
		same_stores && workers_hashes_hold store || fail "$how under load" || return
	done
}
test_log_of_workers() { log_of_workers; workers_end; }
