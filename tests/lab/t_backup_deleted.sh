# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Backups are deleted by name. The data of a restic snapshot whose file is absent for a while is not freed.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

host=$(vm_host)
gets_new_data() { on "$host" dd if=/dev/urandom of="$vm_dir/data" bs=1M count=2 conv=fsync status=none; }
files_of() { by_hand host1 "restic snapshots --json --tag $1" | jq -r '.[].id'; } # POINT
hide() { local id; mkdir -p "$world/hidden" && for id in $(files_of "$1"); do mv "$world/nas/restic/snapshots/$id" "$world/hidden/" || return; done; } # POINT

for engine in borg restic; do
	use_engine $engine
	back_up
	first=$point
	need "new data" gets_new_data
	back_up
	check "$engine: a wrong name deletes nothing" says 1 'nothing was changed' job "$host" backup --delete "${first%Z}" --yes
	check "$engine: nor does a command that is not confirmed" says 1 'nothing was changed' job "$host" backup --delete "$first"
	check "$engine: one backup is deleted" says 0 "$first is deleted" job "$host" backup --delete "$first" --yes
	check "$engine: the other one stays" eval 'are_equal "$point" "$(points)" && can_fetch "$point"'
	[ $engine = restic ] && break
	check "$engine: all of a VM are deleted by its UUID" job "$host" backup --delete "$(uuid_on "$host" | cut -c 1-8)" --yes
	check "$engine: ... and none counts as good" eval 'has_points 0 && lacks "last good one" with_line . job "$host" status'
done

absent=$point
need "a snapshot's file is absent" hide "$absent"
need "new data" gets_new_data
check "the next backup says so" says 0 "backups have vanished.*$absent" job "$host" backup vm1
check "so does status" says 0 'backup repository: backups have vanished' with_line . job "$(second)" status
check "the check fails, also on the other host" says 1 'backups have vanished' job "$host" backup --check
need "the file returns" mv "$world"/hidden/* "$world/nas/restic/snapshots/"
check "its backup is whole" can_fetch "$absent"
check "all is well again" eval 'job "$host" backup --check && lacks vanished with_line . job "$host" status'
need "it is deleted by hand" hide "$absent"
check "that can be confirmed" says 0 'are given up' job "$host" backup --delete missing --yes
check "... for both hosts" on_both vmtwin backup --check
configure "restic = $repository" "keep = all"
need "with keep = all the server prunes" hide "$(points | head -n 1)"
check "... and that is no fault" job "$host" backup --check
