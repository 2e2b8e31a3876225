# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# One sector of the repository's disk cannot be read. No backup that needs it counts as good, and the advice leads to whole backups again.
# VT_PARTS: some of borg and restic. VT_FAULTS: some of the functions below. VT_RELEASES: some of bookworm and trixie.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
# shellcheck source=SCRIPTDIR/../lib/sector.sh
. "$repo/tests/lib/sector.sh"

# Both hosts mount one file system, as they would a share.
sick_share() {
	local loop
	truncate -s 2G "$lab_dir/share" && mkfs.ext4 -q "$lab_dir/share" && echo well >"$lab_dir/share.health" && : >"$lab_dir.share" &&
		"$build/tests/sick-disk" "$lab_dir/share" "$lab_dir/share.health" "$lab_dir.share" && loop=$(losetup -f --show "$lab_dir.share") &&
		on_both mount "$loop" /run/world/nas && losetup -d "$loop"
}
goes_bad() { # FILE OFFSET
	on "$second" sync -f "$1" && quiet_on "$second" xfs_io -r -c fiemap "$1" | bad_lines "$2" >"$lab_dir/share.health" &&
		on "$second" dd "if=$1" iflag=nocache count=0 status=none && says 1 'Input/output error' on "$second" dd "if=$1" of=/dev/null bs=1M
}
files_in() { quiet_on "$second" find "$repository/$1" -type f -printf '%s %p\n' | sort -n | cut -d' ' -f2; } # FOLDER: the largest last
status_has() { grep -E "$1" <(job "$second" status); }                                                       # PATTERN
repair() { job "$second" backup --repair --yes "$@"; }                                                       # OPTION...
saves_again() {
	back_up
	check "$what: the next backup is whole" can_fetch "$point"
	check "$what: it is the last good one" status_has 'backup of vm1: last good one'
	check "$what: the repository is sound" says 0 'is sound' job "$second" backup --check
}
begins_anew() {
	check "$what: the repair advises a new repository" says 1 'Begin a new repository.*backup --init' repair
	repository=$repository-new
	need "$what: that is done" make_repository "$engine"
	saves_again
}

in_data() {
	local first=$point
	need "$what: a sector goes bad" goes_bad "$(files_in data | tail -n 1)" $((4 << 20))
	check "$what: the next backup fails" says 1 'damaged.*backup --repair' job "$second" backup vm1
	check "$what: it leaves no point" are_equal "$first" "$(points)"
	check "$what: the older one no longer counts" status_has 'backup of vm1: DAMAGED, no good one is left'
	check "$what: the repair asks" says 1 'add --yes' job "$second" backup --repair
	check "$what: the repair works" says 1 'the damaged data is taken out' repair
	check "$what: the unreadable file is kept" says 0 data- files_in unreadable-files
	saves_again
	check "$what: the older backup is whole again" can_fetch "$first"
}
in_index() {
	local first=$point file
	file=$(files_in . | grep -m1 -E '/(index/|integrity\.)')
	need "$what: a sector goes bad" goes_bad "$file" 0
	check "$what: the next backup fails" says 1 'damaged.*backup --repair' job "$second" backup vm1
	check "$what: the older one no longer counts" status_has 'backup of vm1: DAMAGED, no good one is left'
	check "$what: the repair works" says 0 'would be taken out' repair --shared
	saves_again
	check "$what: the older backup is whole again" can_fetch "$first"
}
# That is a snapshot of restic, or borg's last commit.
in_list() {
	local file
	file=$(if [ "$engine" = borg ]; then files_in data | sort -V | tail -n 1; else files_in snapshots; fi)
	need "$what: a sector goes bad" goes_bad "$file" 0
	check "$what: the check finds it" says 1 'damaged.*backup --repair' job "$second" backup --check
	check "$what: the backup no longer counts" status_has 'backup of vm1: DAMAGED, no good one is left'
	[ "$engine" = restic ] || { begins_anew; return; }
	check "$what: the repair works" says 0 'would be taken out' repair --shared
	saves_again
}
in_config() {
	need "$what: a sector goes bad" goes_bad "$repository/config" 0
	check "$what: the next backup fails" says 1 'damaged.*backup --repair' job "$second" backup vm1
	check "$what: status" status_has 'backup repository: DAMAGED'
	begins_anew
}
on_server() {
	[ "$engine" = borg ] || return 0
	configure "borg = ssh://nas$repository" "environment = BORG_RSH=sh -c 'exec borg serve'" "environment = BORG_RELOCATED_REPO_ACCESS_IS_OK=yes"
	need "$what: a sector goes bad" goes_bad "$(files_in data | tail -n 1)" $((4 << 20))
	check "$what: the next backup fails" says 1 'server cannot read a file.*Begin a new repository' job "$second" backup vm1
	check "$what: it leaves no point" are_equal "$point" "$(points)"
	begins_anew
}
# The check is kept from its work, so the bad sector is found only when the new backup is read.
unchecked() {
	[ "$engine" = borg ] || return 0
	need "$what: a sector goes bad" goes_bad "$(files_in data | tail -n 1)" $((4 << 20))
	need "$what: the key cannot be kept" on "$second" bash -c 'rm /var/lib/vmtwin/borg.key && mkdir /var/lib/vmtwin/borg.key'
	check "$what: the next backup fails" says 1 'no backup was made.*damaged' job "$second" backup vm1
	check "$what: it leaves no point" are_equal "$point" "$(points)"
	on "$second" rmdir /var/lib/vmtwin/borg.key
}
# A point that claims a TiB makes the repository large, as that of every real site is.
in_large() {
	[ "$engine" = borg ] || return 0
	need "$what: a large point" by_hand "$second" "borg create --comment bytes=$((1 << 40)) ::vmtwin-00000000-large-20200101T010000Z /etc/hostname"
	need "$what: a sector goes bad" goes_bad "$(files_in data | tail -n 1)" $((4 << 20))
	need "$what: the backup cannot be restored" not can_fetch "$point"
	check "$what: the check finds it" says 1 'damaged.*backup --repair' job "$second" backup --check
	check "$what: the next backup fails" says 1 damaged job "$second" backup vm1
	check "$what: the older one no longer counts" lacks 'last good one' status_has 'backup of vm1'
}
# restic keeps a backup's list of files in a small pack of its own.
in_tree() {
	[ "$engine" = restic ] || return 0
	need "$what: a sector goes bad" goes_bad "$(files_in data | head -n 1)" 0
	check "$what: the check finds it" says 1 'damaged.*backup --repair' job "$second" backup --check
	check "$what: the backup no longer counts" lacks 'last good one' status_has 'backup of vm1'
}
# The repair is killed when it has moved the unreadable file away.
repair_is_cut() {
	local file
	[ "$engine" = borg ] || return 0
	file=$(files_in data | tail -n 1)
	need "$what: a sector goes bad" goes_bad "$file" $((4 << 20))
	quiet_on "$second" strace -o /dev/null -e trace=rename -e inject=rename:error=EINTR:signal=KILL:when=2 vmtwin backup --repair --yes >/dev/null
	check "$what: it is typed again" says 1 'the damaged data is taken out' repair
	check "$what: the repository still has the readable data" test "$(quiet_on "$second" du -sm "$repository/data" | cut -f1)" -ge 39
}
# A cable was loose, or the share was away.
comes_back() {
	[ "$engine" = borg ] || return 0
	need "$what: a sector goes bad" goes_bad "$(files_in data | tail -n 1)" $((4 << 20))
	need "$what: the check finds it" says 1 'damaged.*backup --repair' job "$second" backup --check
	need "$what: it can be read again" eval 'health_line well >"$lab_dir/share.health" && can_fetch "$point"'
	check "$what: the check says so" says 0 'all its backups are whole again' job "$second" backup --check
	check "$what: the backup counts again" says 0 'last good one' status_has 'backup of vm1'
}
is_listed() {
	[ "$engine" = borg ] || return 0
	need "$what: a sector goes bad" goes_bad "$(files_in data | tail -n 1)" $((4 << 20))
	check "$what: a view says so" says fail damaged job "$second" view vm1 --backup -- cp a.raw /dev/null
	need "$what: the check names the backup" says 1 "damaged: $point" job "$second" backup --check
	check "$what: the list does not offer it without a warning" says 0 'damaged' job "$second" backup --list vm1
}

host=$(vm_host) second=$(second)
need "the VM is off, so that only the test changes its data" job "$host" stop vm1
second() { echo "$second"; }
need "data" on "$host" dd if=/dev/urandom of="$vm_dir/a.raw" bs=1M count=40 conv=fsync status=none
need "a share" nas_begins
need "its disk can be sick" sick_share
# restic tries an unreadable file for minutes.
declare -A some_faults=([borg]="in_data in_index in_list in_config on_server unchecked in_large in_tree repair_is_cut comes_back is_listed" [restic]=in_data)
for release in ${VT_RELEASES:-bookworm $(short_or_long "" trixie)}; do
	use_engines_of "$release"
	for engine in ${VT_PARTS:-borg restic}; do
		for fault in ${VT_FAULTS:-$(short_or_long "${some_faults[$engine]}" "${some_faults[borg]}")}; do
			what="$engine of $release, $fault" repository=$nas/$engine-$release-$fault
			need "$what: a repository" make_repository "$engine"
			back_up
			"$fault"
		done
	done
done
