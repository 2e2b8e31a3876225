# shellcheck shell=bash disable=SC2154 # variables of lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# What a finding of a verification does to two real workers (older.sh). Sourced by run.sh.

data() { echo "$(store "$1")/data"; }
states_of_b() { grep '^status b' "$WORK/out" | tail -n +"$1" | cut -d ' ' -f 3,4 | uniq | paste -sd ,; } # from this one on

verification_has_ended() { # or the worker does not answer; sets said
	said='no answer'
	answered a verify-look rc=0 || return 0
	said=$(grep '^reply a verify-look' "$WORK/out" | tail -n 1)
	[[ $said != *state=running* ]]
}

verified() { # PATTERN: of the last reply, which is then in $said
	mark=$(($(grep -c '^status b' "$WORK/out") + 1))
	answered a verify rc=0 || return
	wait_for 300 verification_has_ended
	[[ $said =~ $1 ]] || fail "the comparison does not end with '$1': $said"
}

# It was not green in between, and holds the same now.
is_repaired() {
	shown b "SECOND green" && shown a "PRIM green" || return
	[[ $(states_of_b "$mark") = "SECOND orange"* ]] || fail "b has not left green: $(states_of_b "$mark")" || return
	same_files "$(data a)" "$(data b)"
}

kept_on() { # HOST LINE: prints where that is kept
	local list
	list=$(grep -l -- "$2" "$(store "$1")"/replaced/*/list) || return
	echo "${list%list}$(grep -- "$2" "$list" | cut -d : -f 1)"
}

some_files() { # DIRECTORY
	mkdir "$1/dir" && head -c 2M /dev/urandom >"$1/disk" && echo a | tee "$1"/{lost,longer,swapped,dir/mode} >/dev/null
}

each_finding_is_repaired() {
	local said mark b
	FILL=some_files workers_up && b=$(data b) || return
	flip_byte "$b/disk" 777
	verified 'found=1 .*f0.repaired=1' && is_repaired || return
	[ "$(states_of_b "$mark")" = "SECOND orange,SECOND green" ] || fail "a resync for one byte: $(states_of_b "$mark")" || return
	[ -s "$(kept_on a 'offset 777, length 1 of disk')" ] || fail "the byte is not kept" || return
	rm "$b/lost"
	verified 'resync=1 .*found=1 .*f0.kind=missing' && is_repaired || return
	chmod 600 "$b/dir/mode"
	verified 'resync=1 .*found=1 .*f0.differs=mode' && is_repaired || return
	mkdir "$b/dir/extra" && echo only >"$b/dir/extra/x" && chattr +i "$b/dir/extra"
	echo more >>"$b/longer"
	echo other >"$b/new" && mv "$b/new" "$b/swapped"
	verified 'resync=1 .*found=3 .*aside-in=' && is_repaired || return
	[ "$(cat "$(kept_on b 'all of dir/extra,')/x" "$(kept_on b 'all of longer,')" "$(kept_on b 'all of swapped,')" | xargs)" = "only a more other" ] ||
		fail "not kept: $(cat "$(store b)"/replaced/*/list)" || return
	touch "$(store a)/replaced.x" && mv -T "$(store a)/replaced" "$WORK/replaced.a" && mv "$(store a)"/replaced{.x,} # nothing can be kept on a
	flip_byte "$b/disk" 999 && cp "$b/disk" "$WORK/flipped"
	verified 'resync=1 .*f0.kind=content .*f0.aside=' && is_repaired || return
	cmp "$(kept_on b 'all of disk,')" "$WORK/flipped" || fail "the file is not kept" || return
	verified 'state=done .*flawed=0 resync=0 .*found=0'
}
test_flaws_are_repaired() { each_finding_is_repaired; workers_end; }

# b can't keep what a resync would delete, so none begins.
b_stays_flawed() {
	FILL=some_files workers_up || return
	answered a explain 'brief=state: PRIM green, uptodate, since [^ ]* May .*: this host is primary$' || return
	touch "$(store b)/replaced" "$(data b)/extra" && rm "$(data b)/lost"
	verified 'flawed=1 resync=0 .*found=2' && shown b "SECOND orange older=- this copy differs" &&
		answered b explain 'not uptodate.*usable=no' && answered a monitor spare=0 || return
	[ -e "$(data b)/extra" ] || fail "it was deleted"
}
b_may_not_take_over() {
	shown b "WAIT red" && answered b promote 'rc=-1 .*incomplete'
}

flaw_outlasts_the_primary() {
	local said mark
	b_stays_flawed && source_is_lost && b_may_not_take_over
}
test_flaw_outlasts_the_primary() { flaw_outlasts_the_primary; workers_end; }

flaw_outlasts_both_workers() {
	local said mark
	b_stays_flawed || return
	kill -STOP "${WORKERS[a]}" # so b learns nothing more
	worker kill b && worker kill a || return
	worker start b
	b_may_not_take_over || return
	worker start a
	shown b "SECOND green" && same_files "$(data a)" "$(data b)" || return
	[ -e "$(data b)/lost" ] || fail "the flawed copy was the source"
}
test_flaw_outlasts_both_workers() { flaw_outlasts_both_workers; workers_end; }

flaw_is_repaired_by_the_next_run() {
	local said mark
	b_stays_flawed && rm "$(store b)/replaced" && verified 'resync=1 .*found=2' && shown b "SECOND green" || return
	[ -e "$(kept_on b 'all of extra,')" ] || fail "it is not kept" || return
	same_files "$(data a)" "$(data b)"
}
test_flaw_is_repaired_by_the_next_run() { flaw_is_repaired_by_the_next_run; workers_end; }

# More than are listed: the file is kept as a whole.
many_flaws_are_repaired() {
	local said mark
	FILL=some_files workers_up && truncate -s 70M "$(mounted a)/disk" || return
	dd if=/dev/urandom of="$(data b)/disk" bs=1M count=70 conv=notrunc status=none
	verified 'state=done .*resync=1 .*listed=1000 .*aside-in=' && is_repaired || return
	[ "$(states_of_b "$mark" | grep -o green | wc -l)" = 1 ] || fail "b was green between two findings" || return
	[ "$(stat -c %s "$(kept_on b 'all of disk,')")" = $((70 << 20)) ] || fail "the file is not kept"
}
many_flaws() { many_flaws_are_repaired; workers_end; }
