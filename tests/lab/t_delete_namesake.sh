# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# vmtwin delete promises that the VM's backups are kept. That also holds when another VM gets the same name, and is saved. Each VM also
# has backups without a note of its UUID, as those of format 1. `keep = 1d` stands for the time until any other rule has run out.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

listed() { quiet_on host1 vmtwin backup --list --json "$@" | jq -r '.points[].name'; } # [UNIT]
primary() { state_is host1 PRIM && echo host1 || echo host2; }
newest() { points | tail -n 1; }
# Saves a point's files again, whole as in the formats 1 and 2, under an earlier date, and prints the new name.
copy_point() { # POINT DAYS [NOTE]
	local name script
	name=${1%-*}-$(date -u -d "$2 days ago" +%Y%m%dT%H%M%SZ)
	script="borg create --comment '${3:-}' ::$name files unit.conf"
	[ "$engine" = borg ] || script="restic -q backup --tag good,$name${3:+,$3} files unit.conf"
	with_fetched host1 "$engine" "$1" "$script" >&2 && echo "$name"
}
delete_point() { # POINT
	if [ "$engine" = borg ]; then by_hand host1 "borg delete ::$1"; else by_hand host1 "restic forget \$(restic snapshots --tag $1 --json | jq -r '.[].id')"; fi
}
define_namesake() {
	on host1 bash -c 'qemu-img create -q -f qcow2 /var/lib/libvirt/images/new.qcow2 16M && virsh -q define /dev/stdin <<<"
	<domain type=\"qemu\"><name>vm1</name><memory>16384</memory><os><type>hvm</type></os><devices><disk type=\"file\" device=\"disk\">
	<driver type=\"qcow2\"/><source file=\"/var/lib/libvirt/images/new.qcow2\"/><target dev=\"vda\" bus=\"virtio\"/></disk></devices></domain>"'
}
# The backup goes to a repository of its own. It waits before its last step, for as long as $world/waits exists.
backup_waits() { # HOST
	repository=$nas/late
	make_repository restic &&
		on "$1" sed -i '1a [ "$1" != tag ] || { touch /run/world/waits; while [ -e /run/world/waits ]; do sleep 0.2; done; }' /usr/local/bin/restic &&
		on "$1" bash -c 'setsid bash -c "vmtwin backup vm1; echo \$? >/run/world/backup.code" >/run/world/backup.out 2>&1 </dev/null &' &&
		wait_for 120 test -e "$world/waits"
}

declare -A last plain
old_uuid=$(virsh_on "$(vm_host)" domuuid vm1)
for engine in borg restic; do
	use_engine $engine
	back_up
	last[$engine]=$(copy_point "$point" 7 "uuid=$old_uuid") plain[$engine]=$(copy_point "$point" 8)
	need "$engine: the VM's backups are a week old" delete_point "$point"
done
need "a last backup has read the VM, and waits" backup_waits "$(second)"
need "the VM is deleted" says 0 'backups and its log are kept' job host1 delete vm1 --yes
need "that backup ends" eval 'rm "$world/waits" && wait_for 120 test -s "$world/backup.code"'
need "restic no longer waits" nas_begins
need "another VM gets its name" define_namesake
need "... and is protected" job host1 protect vm1
need "... and started" job host1 start vm1
for host in host1 host2; do check "$host: the new VM has no last good backup" lacks 'last good one' job $host status; done
need "the new VM is off" eval 'job host1 set vm1 stop_tries=1 && job host1 stop vm1'

for engine in borg restic; do
	repository=$nas/$engine
	need "$engine: its repository" configure "$engine = $repository" "keep = 1d"
	forget_records
	check "$engine: the new VM has no backups" says_nothing listed vm1
	check "$engine: its list mentions the others" says 0 'other VMs that were called vm1: 2' job host1 backup --list vm1
	check "$engine: a restore takes none of them" says 1 'only of another one' job host1 restore vm1 --yes
	check "$engine: nor does a view" says 1 'only of another one' job host1 view vm1 --backup -- true
	check "$engine: a named one does not replace the new VM" says 1 'another VM; add --as' job host1 restore vm1 "${plain[$engine]}" --yes
	need "$engine: the new VM loses its definition" on "$(primary)" mv "$vm_dir/vm1.xml" /srv/
	check "$engine: a restore still takes none of them" says 1 'another' job host1 restore vm1
	need "$engine: the definition is back" on "$(primary)" mv /srv/vm1.xml "$vm_dir/"
	recent=$(copy_point "${last[$engine]}" 0 "uuid=$old_uuid") || fail "$engine: no backup of this night"
	need "$engine: the timer runs" on_both vmtwin backup --due
	need "$engine: the deleted VM's backup of this night does not count for the new VM" has_points 1

	expired=$(copy_point "$(newest)" 5)
	need "$engine: the new VM has older backups" copy_point "$(newest)" 3
	check "$engine: those without a note are listed too" says 0 "$expired" listed vm1
	need "$engine: it is saved again" job host2 backup vm1
	check "$engine: its own old backup is pruned" lacks "$expired" listed
	for name in "$recent" "${last[$engine]}" "${plain[$engine]}"; do check "$engine: the deleted VM still has $name" says 0 "$name" listed; done
	check "$engine: the list tells the VMs apart" says 0 " ${old_uuid::8} +${last[$engine]}" job host1 backup --list
	check "$engine: the deleted VM can be restored" job host1 restore vm1 "${plain[$engine]}" --as "old-$engine"
	check "$engine: ... with its own disk" on host1 test -s "${vm_dir%/*}/old-$engine/vm1.qcow2"
done
