# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The repository rots, or loses a file. vmtwin raises the alarm and changes nothing, and the way out works. VT_PARTS: borg, or
# restic. VT_RELEASES: some of bookworm and trixie, whose engines repair in different ways.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"

status_has() { grep -E "$1" <(job "${2:-$host}" status); } # PATTERN [HOST]
fill() { on "$host" dd if=/dev/urandom of="$vm_dir/a.raw" bs=1M count=96 conv=fsync status=none; }
# A file with a.raw's data.
file_with_data() {
	[ "$engine" = restic ] || { largest_file; return; }
	local blob pack
	blob=$(by_hand "$second" 'read -r id tree < <(restic snapshots --json | jq -r "last | .id + \" \" + .tree")
		for name in segments "$(restic dump "$id" /segments.list | sed -n "s/ .* a.raw$//p")" 000000; do
			tree=$(restic cat blob "$tree" | jq -er --arg name "$name" ".nodes[] | select(.name == \$name).subtree")
		done
		restic cat blob "$tree"' | jq -r '.nodes[] | select(.name | test("^0*\(48 * 1048576)-")).content[0]')
	pack=$(by_hand "$second" "restic find --blob --show-pack-id $blob" | sed -n 's/^Object belongs to pack //p')
	echo "$world/nas/restic/data/${pack::2}/$pack"
}
repository_files() { (cd "$world/nas/$engine/data" && find . -type f -exec cksum {} + | sort); }
keeps_files() { says_nothing comm -23 - <(repository_files) <<<"$1"; } # EARLIER-FILES
repair() { job "$host" backup --repair --yes "$@"; } # OPTION...
heals() {
	local files
	back_up
	first=$point
	need "$what: six bytes rot" rot "$(file_with_data)"
	files=$(repository_files)
	check "$what: a restore says so" says 1 'the repository is damaged.*backup --check' job "$host" restore vm1 --yes
	check "$what: the next backup advises the repair" says 1 'damaged.*backup --repair' job "$host" backup vm1
	check "$what: status too" wait_for 60 status_has 'DAMAGED.*backup --repair'
	check "$what: no point is deleted before it" says 1 'backup --repair. first' job "$host" backup --delete-damaged
	check "$what: the repair asks" says 1 'add --yes' job "$host" backup --repair
	check "$what: the repository is as it was" keeps_files "$files"
	check "$what: the repair names the point" says 1 "$first cannot be restored" repair
	check "$what: the next backup heals it" says 0 'all its backups are whole' job "$host" backup vm1
	check "$what: its own point is whole" can_fetch "$(points | tail -n 1)"
	check "$what: and so is the older one" can_fetch "$first"
	check "$what: status tells of it" wait_for 60 status_has 'backup repository: .*was damaged'
	check "$what: the check finds nothing now" says 0 'is sound' job "$second" backup --check
}
# One disk of a pool is away for a night.
is_away() {
	local file before
	file=$(file_with_data) before=$(points)
	need "$what: a file is away" mv "$file" "$world/away"
	check "$what: the check raises the alarm" says 1 'damaged' job "$second" backup --check
	check "$what: the other host knows" wait_for 60 status_has DAMAGED
	need "$what: it is back" mv "$world/away" "$file"
	check "$what: --delete-damaged reads again" says 0 'none was deleted' job "$host" backup --delete-damaged
	check "$what: all points are there" test "$(points)" = "$before"
	check "$what: the oldest is whole" can_fetch "$first"
}
# borg itself would go back to the commit before it.
commit_is_away() {
	local file files
	[ "$engine" = borg ] || return 0
	file=$(find "$world/nas/borg/data" -type f | sort -V | tail -n 1)
	need "$what: the last commit is away" mv "$file" "$world/away"
	need "$what: an interrupted backup has left a segment" dd if=/dev/urandom of="${file%/*}/$((${file##*/} + 1))" count=1 status=none
	files=$(repository_files)
	check "$what: the backup fails" says 1 'newest files .* are missing' job "$host" backup vm1
	check "$what: the repository is as it was" keeps_files "$files"
	rm "${file%/*}/$((${file##*/} + 1))"
	need "$what: it is back" mv "$world/away" "$file"
	check "$what: the newest point is whole" can_fetch "$(points | tail -n 1)"
}
is_lost() {
	need "$what: a file is lost" rm "$(file_with_data)"
	need "$what: the VM no longer has that data" fill
	check "$what: the check advises the repair" says 1 'damaged.*backup --repair' job "$second" backup --check
	check "$what: the repair names the points" says 1 "2 backups cannot be restored, from $first" repair
	check "$what: a VM's only points are not deleted" says 1 'no later backup' job "$second" backup --delete-damaged
	back_up
	check "$what: the next point is whole" can_fetch "$point"
	check "$what: status" wait_for 60 status_has 'DAMAGED.*2 backups.*--delete-damaged'
	check "$what: the way out" says 0 "$first is deleted" job "$host" backup --delete-damaged
	check "$what: it leaves the whole point" test "$(points)" = "$point"
	check "$what: a backup as ever" says 0 'is sound' job "$host" backup vm1
}
# A point that claims a TiB makes the repository large, so that a night reads only a share.
in_shares() {
	local name=vmtwin-00000000-large-20200101T010000Z note=bytes=$((1 << 40)) save file
	file=$(file_with_data)
	save="borg create --comment $note ::$name"
	[ "$engine" = borg ] || save="restic backup --tag good,$name,$note"
	need "$what: a large point" by_hand "$second" "$save /etc/hostname"
	need "$what: six bytes rot" rot "$file"
	# The night comes whose share has that file.
	need "$what: another night" on_both sed -i -E "s/\"time\": ?[0-9]+/\"time\":$((EPOCHSECONDS - 90000))/
		s/\"shares\": ?0/\"shares\":$((16#$(basename "$file" | cut -c-2) % 30))/" /var/lib/vmtwin/outcomes/vm1.read_back
	check "$what: its share finds them" says 1 'damaged.*backup --repair' job "$host" backup vm1
	check "$what: another pair's point keeps the repair away" says 1 'has not made \(1\).*--repair --shared' repair
	check "$what: unless its owner agrees" says 1 'the damaged data is taken out' repair --shared
	check "$what: the other host knows of the repair" wait_for 60 status_has 'DAMAGED.*--delete-damaged' "$second"
	check "$what: they heal" says 0 'was damaged, and all its backups are whole' job "$host" backup vm1
	check "$what: all is sound again" says 0 'is sound' job "$host" backup --check
	[ "$engine" != borg ] || need "$what: the repository is small again, for append_only" by_hand "$second" "borg delete ::$name"
}
# Such a server refuses the repair.
append_only() {
	local before there='borg check --repository-only --repair'
	[ "$engine" = borg ] || return 0
	configure "borg = ssh://nas$repository" "keep = all" "environment = BORG_RSH=sh -c 'exec borg serve --append-only'" \
		"environment = BORG_RELOCATED_REPO_ACCESS_IS_OK=yes"
	back_up
	before=$(points)
	need "$what: six bytes rot on an append-only server" rot "$(file_with_data)"
	check "$what: the backup fails" says 1 'damaged.*backup --repair' job "$second" backup vm1
	check "$what: it leaves no point" test "$(points)" = "$before"
	check "$what: the repair wants a copy first" says 1 'add --copied' repair
	check "$what: then it says what to do there" says 1 "$there" job "$second" backup --repair --copied --yes
	need "$what: that is done" by_hand "$second" "echo YES | $there"
	check "$what: the check names the points" says 1 'cannot be restored' job "$second" backup --check
	check "$what: the next backup heals all" says 0 'all its backups are whole again' job "$second" backup vm1
	check "$what: the server's check finds nothing" says 0 'is sound' job "$second" backup --check
}

host=$(vm_host) second=$(second)
need "the VM is off, so that only the test changes its data" job "$host" stop vm1
second() { echo "$second"; }
need "data" fill
need "alerts" alerts_begin
need "vmtwin-watch" watch_begins
for release in ${VT_RELEASES:-bookworm $(short_or_long "" trixie)}; do
	for engine in ${VT_PARTS:-borg}; do
		what="$engine of $release"
		backups_end
		use_engines_of "$release"
		use_engine "$engine"
		for fault in ${VT_FAULTS:-heals is_away commit_is_away is_lost in_shares append_only}; do "$fault"; done
	done
done
check "an alarm was sent" sent 'ALARM.*backup repository'
check "it ends" wait_for 600 grep 'has been read back' "$world/sent"
