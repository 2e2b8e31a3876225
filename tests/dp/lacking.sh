# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh and older.sh
# Files that the source of a resync lacks. The target deletes those that were given up through the mount, and sets the others aside. With the
# workers of older.sh. Sourced by run.sh.

readonly lacking_names="gone cut folder/inner linked shorter"

several_files() { # DIRECTORY
	local name
	mkdir "$1/folder" || return
	for name in disk $lacking_names; do head -c 300K /dev/urandom >"$1/$name"; done
	head -c 8M /dev/urandom >"$1/shorter"
}
give_up_files() { rm -r "$1"/{gone,folder,linked} && : >"$1/cut" && truncate -s 5M "$1/shorter" && ln -s disk "$1/linked"; } # DIRECTORY
contents() { cksum "$@" | cut -d' ' -f1,2 | sort; } # FILE...
set_aside_on() { find "$(store "$1")" -path '*/replaced/*' -type f ! -name list; } # HOST

lost_files_are_kept() {
	local FILL=several_files SETS_ASIDE=yes before name kept
	workers_up && leaves || return
	# shellcheck disable=SC2086 # words
	before=$(cd "$(store b)/data" && contents $lacking_names)
	# None of this gives any data up.
	(cd "$(mounted a)" && truncate -s 1M cut && mv gone a && mv a gone && mv folder b && mv b folder) || fail "no changes" || return
	give_up_files "$(store a)/data" || fail "the files are not lost" || return
	chattr +i "$(store b)"/data/{folder/inner,folder} || fail "no chattr" || return
	b_returns && same_data || return
	mapfile -t kept < <(set_aside_on b)
	[ "$(contents "${kept[@]}" </dev/null)" = "$before" ] || fail "set aside are only: ${kept[*]}" || return
	"$BUILD/vmtwin" verify vm1 --list --unit-dir "$(host b)/units" >"$WORK/listed"
	for name in $lacking_names; do
		grep -q "all of $name, as this host had it" "$WORK/listed" || fail "verify --list lacks $name: $(<"$WORK/listed")" || return
	done
	grep -q "are kept in $(store b)/replaced" "$WORK/err" || fail "the log says nothing"
}
test_resync_keeps_what_the_source_has_lost() { lost_files_are_kept; workers_end; }

long_files() { several_files "$1" && head -c 9M /dev/urandom >"$1/holey" && truncate -s 100M "$1/holey" && head -c 9M /dev/urandom >>"$1/holey"; }

lost_ends_are_kept() {
	local FILL=long_files SETS_ASIDE=yes before kept
	workers_up && leaves || return
	before=$(cd "$(store b)/data" && contents <(tail -c 1001 shorter) <(tail -c 10M holey))
	(cd "$(store a)/data" && truncate -s -1001 shorter && truncate -s -10M holey) || fail "the ends are not lost" || return
	truncate -s -1001 "$(mounted a)/disk" || fail "no file is cut on purpose" || return
	b_returns && same_data || return
	mapfile -t kept < <(set_aside_on b)
	[ "$(contents "${kept[@]}" </dev/null)" = "$before" ] || fail "set aside are: ${kept[*]}" || return
	grep -q "the bytes from offset $((8 * 1024 * 1024 - 1001)) on of shorter" "$(store b)"/replaced/*/list || fail "the list lacks the offset"
}
test_resync_keeps_the_ends_that_the_source_has_lost() { lost_ends_are_kept; workers_end; }

deleted_files_go() {
	local FILL=several_files
	workers_up && leaves || return
	give_up_files "$(mounted a)" && mv "$(mounted a)/vm1.xml" "$(mounted a)/renamed.xml" || fail "the files are not deleted" || return
	(cd "$(mounted a)" && echo compact >new && rm disk && mv new disk) || fail "the image is not replaced" || return
	b_returns && same_data || return
	[ -z "$(set_aside_on b)" ] || fail "set aside are: $(set_aside_on b)" || return
	[ ! -e "$(store a)/meta/removals" ] || fail "the list of removals outlasts the resync"
}
test_resync_deletes_what_was_deleted() { deleted_files_go; workers_end; }
