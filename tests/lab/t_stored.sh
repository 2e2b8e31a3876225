# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The backups that each release has made (tests/stored/README.md) get a new one beside them. Then they are pruned, listed, drilled and
# restored, and their guest finds all that it had written. A stored snapshot is reverted to and deleted. Debian 13's borg takes over the
# archives that release 0.3.0 has marked by a rename. VT_PARTS: some of borg and restic. VT_RELEASES: some of bookworm and trixie.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
site=$world/site

# As new machines would, the hosts have no cache.
gets_repository() { # RELEASE ENGINE
	rm -rf "$site" "$world/nas/$2" && mkdir "$site" && tar -x -C "$site" -f "$repo/tests/stored/$1/site.tar.xz" &&
		cp -a "$site/nas/$2" "$world/nas/" && configure "$(<"$site/backup.conf.$2")" "keep = 1d" && forget_records &&
		on_both install -m 600 /run/world/site/etc/vmtwin/backup.password /etc/vmtwin/ &&
		on_both rm -rf /var/cache/vmtwin /var/lib/vmtwin/restic-roll.json /root/.config/borg /root/.cache
}
boots_by() { # WORD...
	local reads
	reads=$(founds)
	job host1 "$@" && read_back $((reads + 1)) && becomes_green
}
# A pair prunes only its own points. So the stored one gets twins, which have this pair's name and nothing else of their own.
gets_twins() { # ENGINE NAME...
	local twin='BORG_WORKAROUNDS=ignore_invalid_archive_tam borg recreate --target $name ::$stored'
	[ "$1" = borg ] || twin='restic -q tag --tag $stored --remove $stored --add $name; cp /run/world/site/nas/restic/snapshots/* $RESTIC_REPOSITORY/snapshots/'
	by_hand host1 "stored=$stored; for name in ${*:2}; do $twin; done"
}
comes_back() { # RELEASE ENGINE
	local what="$2 of $debian, $1" expired=$series-20200101T010000Z last=$series-20200102T010000Z
	repository=$nas/$2
	need "$what: its repository" gets_repository "$1" "$2"
	stored=$(points)
	need "$what: this pair has such points too" gets_twins "$2" "$expired" "$last"
	need "$what: the VM has a large file" on "$(vm_host)" dd if=/run/world/large of="$vm_dir/large" bs=1M conv=fsync status=none
	back_up
	# borg counts no day whose point is kept for being recent.
	[ "$2" = borg ] || last=''
	check "$what: this pair's old ones are pruned, and the others listed" are_equal "$(xargs <<<"$last $stored $point")" "$(points | xargs)"
	check "$what: the new one has segments" says 0 ' large$' by_hand host1 \
		"$([ "$2" = borg ] && echo "borg extract --stdout ::$point" || echo "restic dump --tag good,$point latest") segments.list"
	check "$what: ... and the file is whole" job host1 view vm1 --backup "$point" -- cmp large /run/world/large
	check "$what: the stored one is drilled" says 5 'unproven: the backup of' job host1 drill vm1 --point "$stored" --timeout 1
	need "$what: ... and restored" boots_by restore vm1 "$stored" --yes
	check "$what: the guest has all that it had flushed" follows "$site/vm1.log"
	on "$(vm_host)" rm -r "$vm_dir/unused"
}

uses_snapshot() { # RELEASE
	need "two more snapshots follow that of $1" eval 'job host1 snapshot vm1 second && job host1 snapshot vm1 third'
	check "... which is the first of their line" says 0 '^snapshot unnamed of vm1' eval 'job host1 snapshot vm1 --list | head -n 1'
	need "the second one is deleted" job host1 snapshot vm1 second --delete
	need "the snapshot of $1 is reverted to" boots_by revert vm1 unnamed --yes
	check "... so later writes are gone" not follows "$site/vm1.log"
	need "... and it is deleted" job host1 snapshot vm1 --delete
	check "... with all its files" says_nothing on "$(vm_host)" find "$vm_dir" -maxdepth 1 -name 'vmtwin-snapshot*'
}

repairs_old_tags() {
	check "a backup warns of the old tag" says 0 'would DELETE them' job host1 backup vm1
	check "only the stored point has it" diff <(echo "$stored") \
		<(by_hand host1 "$(guide "Old tags" 'borg upgrade --check-archives')" 2>&1 | awk '/TAM missing/ { print $4 }')
	check "the guide repairs it" by_hand host1 "$(guide "Old tags" | grep -v -- --check-archives | sed "s/POINT/$stored/")"
	check "borg has no objection now" by_hand host1 "borg check && borg extract --dry-run ::$stored"
}

# Both have format 2, so in the short form each Debian takes only one of them.
declare -rA left_to_soak=([bookworm]=0.4.0 [trixie]=0.5.0)
head -c 5M /dev/urandom >"$world/large"
use_engine borg
back_up
series=${point%-*}
for debian in ${VT_RELEASES:-bookworm trixie}; do
	use_engines_of "$debian"
	for archive in "$repo"/tests/stored/*/site.tar.xz; do
		release=$(basename "${archive%/*}")
		[[ $(tar -t -f "$archive") = *./nas/* ]] || continue
		[[ $VT_SOAK = yes || $release != "${left_to_soak[$debian]}" ]] || continue
		for engine in ${VT_PARTS:-borg restic}; do
			comes_back "$release" "$engine"
			[ "$debian $release $engine" != "trixie 0.3.0 borg" ] || repairs_old_tags
		done
		! grep -q vmtwin-snapshot/ "$site/files.sha256" || uses_snapshot "$release"
	done
done
