# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # variables of lib.sh; bash -c gets its own
# The mounts of two real workers in a live move from a to b. Shells under their names play QEMU and swtpm. Sourced by run.sh.

as() { "$WORK/$1" -c "$2" - "${@:3}"; } # PROGRAM SCRIPT WORD...
refused() { not "$@" 2>>"$WORK/err" || fail "it was allowed: $*"; }
# As a and b show it, and as b stores it.
owners_are() { [ "$(stat -c %u "$(mounted a)/disk" "$(mounted b)/disk" "$(store b)/data/disk" | xargs)" = "$1" ]; }
reopens() { as qemu-system-test 'exec 5<"$1" 6>>"$1"' "$1"; } # FILE: as QEMU does with qcow2
is_held() { [ -e "$WORK/holds" ]; }
# a's QEMU has its disk open until release.
hold() {
	rm -f "$WORK"/{holds,release} && mkfifo "$WORK/release"
	as qemu-system-test 'exec 5>>"$1"; : >"$2/holds"; read -r <"$2/release"' "$(mounted a)/disk" "$WORK" 9>&- &
	wait_for 30 is_held || fail "QEMU does not open its disk"
}
release() { echo >"$WORK/release"; }
move_begins() { hold && answered a move-begin rc=0 && wait_for 30 is_arriving; }
is_arriving() { answered b monitor '' && grep '^reply b monitor' "$WORK/out" | tail -n 1 | grep -q move=arrives; }

role_follows_the_open() {
	local opener
	workers_up && cp "$BASH" "$WORK/qemu-system-test" && cp "$BASH" "$WORK/swtpm" || return
	answered a move-begin 'no file of the unit open' && move_begins || return
	refused chown 1 "$(mounted a)/disk" || return
	chown 0 "$(mounted a)/disk" && chown 7 "$(mounted b)/disk" && owners_are "0 7 0" || fail "owners in a move" || return
	setfattr -n trusted.libvirt.security.dac -v 1 "$(mounted a)/disk" || fail "libvirt's attribute is refused" || return
	refused getfattr -n trusted.libvirt.security.dac "$(mounted a)/disk" || return
	refused bash -c ': >>"$1"' - "$(mounted b)/disk" || return

	# There and back, since nothing is written.
	reopens "$(mounted b)/disk" &
	opener=$!
	release
	wait $opener && answered b monitor role=primary && answered a monitor role=secondary || fail "the role has not moved" || return
	reopens "$(mounted a)/disk" && answered a monitor role=primary || fail "the role has not come back" || return
	answered a move-end rc=0 && wait_for 30 owners_are "0 0 0" || fail "b still shows its owner" || return
	move_begins && chown 7 "$(mounted b)/disk" && release || return

	answered a move-park rc=0 && as swtpm 'echo state >"$1"' "$(mounted a)/volatile" || return
	as swtpm 'echo state >"$1"' "$(mounted b)/new" || fail "swtpm cannot make a file" || return
	echo guest >>"$(mounted b)/disk"
	refused reopens "$(mounted a)/disk" || return
	answered a monitor move-left=1 && same_files "$(store a)/data" "$(store b)/data" || return
	owners_are "0 7 0" && chgrp 1 "$(mounted b)/disk" && owners_are "7 7 7" || fail "owners after the move"
}
test_role_follows_the_open() { role_follows_the_open; workers_end; }

# As QEMU does with a raw image: it has it open on HOST from now on, and appends a line each time that it is asked to.
keeps_open() { # HOST
	mkfifo "$WORK/"{to,from}-"$1"
	as qemu-system-test 'exec 5>>"$1"; echo open >"$3"; while read -r line <"$2" && [ "$line" != end ]; do
		if echo "$line" >&5; then echo written; else echo refused; fi >"$3"; done' \
		"$(mounted "$1")/disk" "$WORK/to-$1" "$WORK/from-$1" 2>>"$WORK/err" 9>&- &
	says_back "$1" open
}
says_back() { [ "$(timeout 60 cat "$WORK/from-$1")" = "$2" ] || fail "the QEMU on $1 does not say $2"; }
appends() { echo "from $1" >"$WORK/to-$1" && says_back "$1" "$2"; } # HOST RESULT

role_follows_the_write() {
	workers_up && cp "$BASH" "$WORK/qemu-system-test" || return
	keeps_open a && answered a move-begin rc=0 && wait_for 30 is_arriving && keeps_open b && appends a written || return
	answered a move-park rc=0 && appends b written && answered a monitor move-left=1 && appends a refused || return
	# Not when the role is back, either.
	answered b demote rc=0 && answered a promote rc=0 && appends a refused || return
	echo end | tee "$WORK/to-a" >"$WORK/to-b"
	[ "$(tail -c 7 "$(store a)/data/disk")" = "from b" ] || fail "the disk has other writes"
}
test_role_follows_the_write() { role_follows_the_write; workers_end; }

writer_is() { [ "$(getfattr --absolute-names --only-values -n user.vmtwin.writer "$(store b)/data/disk")" = "$1" ]; }
asks_for_writer() { setfattr -n user.vmtwin.writer -v open "$(mounted a)/disk"; }

close_is_recorded() {
	workers_up && cp "$BASH" "$WORK/qemu-system-test" && hold && asks_for_writer || return
	reopens "$(mounted a)/disk" && echo other >>"$(mounted a)/disk" && sync "$(mounted a)/disk" || return
	writer_is open || fail "QEMU still has the file" || return
	release
	wait_for 30 writer_is closed || fail "the other host does not learn of the close" || return
	asks_for_writer && sync "$(mounted a)/disk" && writer_is closed || fail "a file that is closed counts as open"
}
test_close_is_recorded() { close_is_recorded; workers_end; }
