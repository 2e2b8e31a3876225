# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The backups that each release has made (tests/stored/README.md) are restored, and their guest finds all that it had written. A stored
# snapshot is reverted to and deleted. Then Debian 13's borg takes over the archives that release 0.3.0 has marked by a rename.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
site=$world/site

# As new machines would, the hosts have no cache.
gets_repository() { # RELEASE ENGINE
	rm -rf "$site" "$world/nas/$2" && mkdir "$site" && tar -x -C "$site" -f "$repo/tests/stored/$1/site.tar.xz" &&
		cp -a "$site/nas/$2" "$world/nas/" && configure "$(<"$site/backup.conf.$2")" && forget_records &&
		on_both install -m 600 /run/world/site/etc/vmtwin/backup.password /etc/vmtwin/ &&
		on_both rm -rf /var/cache/vmtwin /root/.config/borg /root/.cache
}
boots_by() { # WORD...
	local reads
	reads=$(founds)
	job host1 "$@" && read_back $((reads + 1)) && becomes_green
}
comes_back() { # RELEASE ENGINE
	repository=$nas/$2
	need "$2 of $1: its repository" gets_repository "$1" "$2"
	need "$2 of $1: it is restored" boots_by restore vm1 "$(points)" --yes
	check "$2 of $1: the guest has all that it had flushed" follows "$site/vm1.log"
	on "$(vm_host)" rm -r "$vm_dir/unused"
}

uses_snapshot() { # RELEASE
	need "the snapshot of $1 is reverted to" boots_by revert vm1 --yes
	check "... so later writes are gone" not follows "$site/vm1.log"
	need "... and it is deleted" job host1 snapshot vm1 --delete
	check "... with all its files" says_nothing on "$(vm_host)" find "$vm_dir" -maxdepth 1 -name 'vmtwin-snapshot*'
}

repairs_old_tags() {
	local old
	use_engines_of trixie
	comes_back 0.3.0 borg
	old=$(points)
	check "a backup warns of the old tag" says 0 'would DELETE them' job host1 backup vm1
	check "only the stored point has it" diff <(echo "$old") \
		<(by_hand host1 "$(guide "Old tags" 'borg upgrade --check-archives')" 2>&1 | awk '/TAM missing/ { print $4 }')
	check "the guide repairs it" by_hand host1 "$(guide "Old tags" | grep -v -- --check-archives | sed "s/POINT/$old/")"
	check "borg has no objection now" by_hand host1 "borg check && borg extract --dry-run ::$old"
}

need "a place for repositories" nas_begins
for archive in "$repo"/tests/stored/*/site.tar.xz; do
	release=$(basename "${archive%/*}")
	[[ $(tar -t -f "$archive") = *./nas/* ]] || continue
	for engine in borg restic; do comes_back "$release" "$engine"; done
	! grep -q vmtwin-snapshot/ "$site/files.sha256" || uses_snapshot "$release"
done
repairs_old_tags
