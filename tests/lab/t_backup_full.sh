# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# The repository's disk fills up with old points. The administrator keeps fewer of them, and the next backup makes room by itself. If
# that is not enough, the newest point stays. VT_PARTS: some of borg, served (borg, through its server) and restic.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

old_point() { # DAY
	local name=${point%-*}-2020010$1T010000Z save
	save="borg create --timestamp 2020-01-0$1T01:00:00 ::$name"
	[ "$engine" = borg ] || save="restic backup --time '2020-01-0$1 01:00:00' --host ${point%-*} --tag good,$name"
	by_hand "$second" "head -c 40M /dev/urandom >/srv/old && $save /srv/old && rm /srv/old"
}
leave_room() { on "$second" bash -c 'mount -o remount,size=$(($(df -k --output=used /srv/small | tail -n 1) + $1 * 1024))k /srv/small' - "$1"; } # MIB
new_data() { on "$host" dd if=/dev/urandom of="$vm_dir/new.raw" bs=1M count="$1" conv=fsync status=none; } # MIB
keep() { configure "$engine = $address" "keep = $1" "environment = BORG_RSH=sh -c 'exec borg serve'"; }

host=$(vm_host) second=$(second) repository=/srv/small/vms
for what in ${VT_PARTS:-borg served restic}; do
	# borg wants 520 MiB to stay free until it has compacted.
	engine=borg spare=520 address=$repository
	[ "$what" != restic ] || engine=restic spare=0
	[ "$what" != served ] || address=ssh://nas$repository
	need "$what: a disk" on "$second" bash -c 'mkdir -p /srv/small && mount -t tmpfs -o size=1G small /srv/small'
	need "$what: a repository" eval 'nas_begins && keep all && make_local_repository "$second" && copy_settings "$second"'
	need "$what: a backup" job "$second" backup vm1
	point=$(points "$second")
	for day in 1 2 3; do need "$what: an old point" old_point $day; done
	need "$what: room for 16 MiB" leave_room $((spare + 16))
	need "$what: 24 MiB of new data" new_data 24
	check "$what: a backup fails" says 1 "no free space.*lower 'keep'" job "$second" backup vm1
	check "$what: keep = all prunes nothing" has_points 4 "$second"
	keep 1d
	need "$what: now the data itself does not fit" leave_room 16
	check "$what: with keep = 1d it is made" says 0 'is full; freeing' job "$second" backup vm1
	before=$(points "$second")
	check "$what: the oldest point is pruned" eval '[[ $before == *$point* && $before != *20200101* ]]'

	need "$what: more data than the disk takes" new_data 200
	check "$what: that fails" says 1 'no backup was made: .*there is no free space' job "$second" backup vm1
	check "$what: the points stay" test "$(points "$second")" = "$before"
	on "$host" rm "$vm_dir/new.raw"
	check "$what: what it has left is not in the way" says 0 'saved as' job "$second" backup vm1
	check "$what: the repository is whole" says 0 'is sound' job "$second" backup --check
	on "$second" umount /srv/small
	check "$what: no backups are configured any more" backups_end
done
