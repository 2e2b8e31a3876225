# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The backups that each release has made (tests/stored/README.md) get a new one beside them. Then they are pruned, listed, restored and
# drilled, and their guest finds all that it had written. Stored snapshots are reverted to and deleted, a sealed image is repaired, and a
# stored roll misses its point. Debian 13's borg takes over the archives that release 0.3.0 has marked by a rename.
# VT_PARTS: some of borg and restic. VT_RELEASES: some of bookworm and trixie.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
site=$world/site base=$vm_dir/vm1.qcow2 roll=var/lib/vmtwin/restic-roll.json

# As new machines would, the hosts have no cache.
gets_repository() { # RELEASE ENGINE
	rm -rf "$site" "$world/nas/$2" && mkdir "$site" && tar -x -C "$site" -f "$repo/tests/stored/$1/site.tar.xz" &&
		cp -a "$site/nas/$2" "$world/nas/" && configure "$(<"$site/backup.conf.$2")" "keep = 1d" && forget_records &&
		on_both install -m 600 /run/world/site/etc/vmtwin/backup.password /etc/vmtwin/ &&
		on_both rm -rf /var/cache/vmtwin "/$roll" /root/.config/borg /root/.cache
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
forgets_keys() { on_both bash -c 'virsh -q secret-list | awk "{ print \$1 }" | xargs -rn 1 virsh -q secret-undefine'; }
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
	[ ! -e "$site/keys.sha256" ] || need "$what: the hosts have no key" forgets_keys
	need "$what: the stored one is restored" boots_by restore vm1 "$stored" --yes
	check "$what: the guest has all that it had flushed" follows "$site/vm1.log"
	[ ! -e "$site/keys.sha256" ] || check "$what: both hosts have its key" on_both sha256sum -c /run/world/site/keys.sha256
	# A drill needs the key that the restore has defined.
	check "$what: it is drilled" says 5 'unproven: the backup of' job host1 drill vm1 --point "$stored" --timeout 1
	on "$(vm_host)" rm -r "$vm_dir/unused"
}

has_label() { says 0 '^snapshot named of vm1: .*"a stored note"' job host1 snapshot vm1 --list; }
is_unsealed() { are_equal "$(<"$site/unsealed.stat")" "$(on "$1" stat -c '%a %.9Y' "$base")"; } # HOST
uses_seal_and_label() { # RELEASE
	local host restored
	host=$(vm_host)
	restored=$(on "$host" stat -c %.9Y "$base")
	check "a snapshot of $1 has its name and note" has_label
	need "the VM is stopped" job "$host" stop vm1
	need "its base is the one that $1 has sealed" on "$host" tar -x --xattrs -f /run/world/site/sealed.tar -C "$vm_dir"
	check "a repair gives it its permissions and its time back" eval 'job "$host" repair-disks vm1 && is_unsealed "$host"'
	need "it gets the time by which the restored inventory knows it" on "$host" touch -d "@$restored" "$base"
	need "the named snapshot is reverted to" job "$host" revert vm1 named --yes
	need "... and boots" boots_by start vm1
}

# The stored VM had a third snapshot, of which no file but the inventory tells.
skips_a_number() { on "$(vm_host)" grep -q '"second"' "$vm_dir/vmtwin-snapshot.4/label.json"; }
uses_snapshot() { # RELEASE
	need "two more snapshots follow that of $1" eval 'job host1 snapshot vm1 second && job host1 snapshot vm1 third'
	! grep -q inventory.json "$site/files.sha256" || check "... with the numbers that its inventory has left" skips_a_number
	check "... which is the first of their line" says 0 '^snapshot unnamed of vm1' eval 'job host1 snapshot vm1 --list | head -n 1'
	need "the second one is deleted" job host1 snapshot vm1 second --delete
	need "the snapshot of $1 is reverted to" boots_by revert vm1 unnamed --yes
	check "... so later writes are gone" not follows "$site/vm1.log"
	need "... and it is deleted" job host1 snapshot vm1 --delete
	check "... with all its files" says_nothing on "$(vm_host)" find "$vm_dir" -maxdepth 1 -name 'vmtwin-snapshot*'
}

misses_point() { # RELEASE
	gets_repository "$1" restic && stored=$(points) && rm "$world"/nas/restic/snapshots/* &&
		on_both install -m 600 "/run/world/site/$roll" "/$roll" &&
		says 0 "vanished from the repository: 1, such as $stored" job host1 backup --delete missing --yes
}

repairs_old_tags() {
	check "a backup warns of the old tag" says 0 'would DELETE them' job host1 backup vm1
	check "only the stored point has it" diff <(echo "$stored") \
		<(by_hand host1 "$(guide "Old tags" 'borg upgrade --check-archives')" 2>&1 | awk '/TAM missing/ { print $4 }')
	check "the guide repairs it" by_hand host1 "$(guide "Old tags" | grep -v -- --check-archives | sed "s/POINT/$stored/")"
	check "borg has no objection now" by_hand host1 "borg check && borg extract --dry-run ::$stored"
}

# In the short form, only one Debian takes each release from 0.4.0 on.
declare -rA left_to_soak=([bookworm]=0.4.0 [trixie]="0.5.0 0.6.0")
head -c 5M /dev/urandom >"$world/large"
use_engine borg
back_up
series=${point%-*}
for debian in ${VT_RELEASES:-bookworm trixie}; do
	use_engines_of "$debian"
	for archive in "$repo"/tests/stored/*/site.tar.xz; do
		release=$(basename "${archive%/*}")
		[[ $(tar -t -f "$archive") = *./nas/* ]] || continue
		[[ $VT_SOAK = yes || " ${left_to_soak[$debian]} " != *" $release "* ]] || continue
		for engine in ${VT_PARTS:-borg restic}; do
			comes_back "$release" "$engine"
			[ "$debian $release $engine" != "trixie 0.3.0 borg" ] || repairs_old_tags
		done
		[ ! -e "$site/sealed.tar" ] || uses_seal_and_label "$release"
		! grep -q vmtwin-snapshot/ "$site/files.sha256" || uses_snapshot "$release"
		[ ! -e "$site/$roll" ] || check "the roll of $release misses a point that has vanished" misses_point "$release"
	done
done
