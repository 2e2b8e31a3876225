# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The stores that each release has made (tests/stored/README.md), opened by the workers of this one. Sourced by run.sh.

is_since() { printf '%s\n' "$1" "$2" | sort -CV; } # FIRST-RELEASE RELEASE

# The unit files name their directories, so these are always in the same place.
in_the_stored_place() { # COMMAND...
	mount -t tmpfs -o mode=755 run /run && mkdir /run/stored && mount --bind "$WORK" /run/stored || fail "no /run/stored" || return
	local WORK=/run/stored
	"$@"
	workers_end
}

stored_hosts() { # FOLDER
	local n
	for n in a b; do
		mkdir -p "$(host $n)"/{run,fs,units,log}
		[ -e "$1/$n.img" ] || continue
		cp "$1/$n.conf" "$(host $n)/units/vm1.conf" && mount -o loop "$1/$n.img" "$(host $n)/fs" || fail "the disk of $n is not mounted" || return
	done
	cluster_begins
}

# for_each_release FIRST-RELEASE STATE COMMAND: the command finds its release in $release, and the state's folder in $stored.
for_each_release() {
	local archive release stored name=$VT_TEST
	for archive in tests/stored/*/stores.tar.xz; do
		release=$(basename "${archive%/*}") stored=$DRIVES/$release/$2 VT_TEST="$name of $release"
		is_since "$1" "$release" || continue
		mkdir "${stored%/*}" && tar -x -C "${stored%/*}" -f "$archive" "./$2" || fail "it is not unpacked" || return
		stored_hosts "$stored" && "$3" && pass
		workers_end
		rm -r "${stored%/*}"
	done
}

has_stored_files() { # DIRECTORY
	(cd "$1" && sha256sum -- *) | diff "$stored/files.sha256" - || fail "$1 has other files"
}
both_have_stored_files() { # PRIMARY SECONDARY
	worker start a
	worker start b
	shown "$2" "SECOND green" && answered "$1" promote rc=0 && shown "$1" "PRIM green" || return
	has_stored_files "$(mounted "$1")" && has_stored_files "$(store "$2")/data"
}
# The unit has 17 MiB, which are all compared if a map or a log is not understood.
compares_at_most() { # MIB
	! is_since 0.1.1 "$release" || [ "$(last_compared)" -le "$1" ] || fail "$(last_compared) MiB were compared"
}
# The disk has 4 segments, which are all read if the written segments or the table of hashes are not understood. Reading too few leaves strays.
backups_read_at_most() { # SEGMENTS
	local n
	is_since 0.6.0 "$release" || return 0
	for n in a b; do
		hash_store "$(host $n)/run" vm1 "$(store $n)" look && has_no_strays $n || return
		[ "$written" -le "$1" ] || fail "$n would read $written of $segments segments" || return
	done
}

resyncs_by_map_and_hints() {
	local inode
	inode=$(stat -c %i "$(store b)/data/base")
	both_have_stored_files a b && compares_at_most 2 && backups_read_at_most 3 || return
	! is_since 0.2.0 "$release" || [ "$inode" = "$(stat -c %i "$(store b)/data/renamed")" ] || fail "the renamed file was sent" || return
	if is_since 0.5.0 "$release"; then
		wait_for 60 denies grep -rq "a spare file" "$(store b)" || fail "the deleted file was set aside"
	else
		grep -rq "a spare file" "$(store b)/replaced" || fail "the deleted file was not set aside"
	fi
}
test_stored_apart() { in_the_stored_place for_each_release 0.1.0 apart resyncs_by_map_and_hints; }

resyncs_by_log() { both_have_stored_files b a && compares_at_most 8 && backups_read_at_most 1; }
test_stored_crashed() { in_the_stored_place for_each_release 0.1.0 crashed resyncs_by_log; }

returns_to_stored_copy() {
	worker start b
	tell lose a
	shown b "WAIT red older=[0-9]" && answered b force rc=0 && shown b "WAIT orange older=-" && answered b promote rc=0 &&
		shown b "ALONE green" && has_stored_files "$(mounted b)"
}
test_stored_older_copy() { in_the_stored_place for_each_release 0.1.1 resyncing returns_to_stored_copy; }

# The command checks the kept bytes against their record before it asks. Only its claim would need a cluster.
offers_to_undo_repair() {
	local replay repair verify=("$BUILD/vmtwin" verify vm1 --unit-dir "$(host a)/units")
	repair=$(basename "$(store a)"/replaced/*)
	mkdir -p "$WORK/replies"
	printf '%s\n' rc=0 unit0.name=vm1 unit0.host=a unit0.state=PRIM unit0.colour=green unit0.uptodate=1 >"$WORK/replies/status"
	"$BUILD/tests/ctl-replay" "$WORK/replies" >/dev/null 9>&- &
	replay=$!
	wait_for 30 test -S /run/vmtwin/vmtwind.ctl
	expect 0 "offset 777" "${verify[@]}" --list
	expect 1 "These ranges will get those bytes again" "${verify[@]}" --undo "$repair"
	kill $replay && wait $replay
}
test_stored_repair() { in_the_stored_place for_each_release 0.4.0 apart offers_to_undo_repair; }
