# shellcheck shell=bash disable=SC2154 # variables of run and lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# ocf:vmtwin:vm and incremental backups (virsh backup-begin): after an orderly failover they go on; after a crash the next one is a full one.

# shellcheck source=ocf-tester/guest.sh
. "$here/guest.sh" || return 0
backups=$work/backups
mkdir -p "$backups"

wrote() { # BYTE AT: 64 KiB that the VM writes
	snap_virt qemu-monitor-command snap --hmp "qemu-io libvirt-1-format \"write -P $1 $2 64k\"" >/dev/null
}
snap_is_off() { [ "$(snap_virt domstate snap | head -1)" = "shut off" ]; }
no_job() { [[ $(snap_virt domjobinfo snap) =~ "Job type:"[[:space:]]*None ]]; }
backup() { # NAME [SINCE]: with a checkpoint of that name
	local since=${2:+<incremental>$2</incremental>}
	echo "<domainbackup mode='push'>$since<disks><disk name='vda' type='file'><target file='$backups/$1'/><driver type='qcow2'/></disk></disks></domainbackup>" >"$work/backup.xml"
	echo "<domaincheckpoint><name>$1</name></domaincheckpoint>" >"$work/checkpoint.xml"
	snap_virt backup-begin snap "$work/backup.xml" "$work/checkpoint.xml" && wait_for 20 no_job
}
restored() { # FULL [INCREMENT...]: has what the VM's disk has, when the VM is off
	local below=$1 image
	for image in "${@:2}"; do
		qemu-img rebase -u -f qcow2 -F qcow2 -b "$backups/$below" "$backups/$image" || return 1
		below=$image
	done
	qemu-img compare "$backups/$below" "$snapdir/disk.qcow2"
}
checkpoints() { snap_virt checkpoint-list snap --name --topological | paste -sd ' '; }
knows() { [ "$(checkpoints | sed 's/ *$//')" = "$1" ] || { echo "it knows: $(checkpoints)"; return 1; }; }

snap_forgotten 2>/dev/null # what the part before left
snap_vm start
wrote 1 0
check "backup: a full one" backup full
wrote 2 1M
check "backup: an incremental one" backup one full
snap_vm monitor; ended "backup: monitor" 0
check "backup: ... saves the checkpoints" test -s "$snapdir/checkpoints/full.xml" -a -s "$snapdir/checkpoints/one.xml"
snap_vm stop
check "backup: both together are the VM's disk" restored full one
snap_forgotten

snap_vm start; ended "backup: start where libvirt has never known the VM" 0
check "backup: ... it knows the checkpoints" knows "full one"
wrote 3 2M
check "backup: ... and an incremental one goes on from there" backup two one
check "backup: ... with a checkpoint more" knows "full one two"
snap_vm stop
check "backup: all three together are the VM's disk" restored full one two

# libvirt takes no snapshot of a domain that is off and has a checkpoint.
story=/var/log/vmtwin/snap.log
snapshots_are() { diff <(echo "$1") <(snap_virt snapshot-list snap --name | xargs); }
snap_vm start
check "backup: a snapshot beside the checkpoints" snap_virt snapshot-create-as snap mine
snap_vm stop
snap_ran_elsewhere
snap_vm start; ended "backup: start on a host where it ran before" 0
check "backup: ... it knows the snapshot" snapshots_are mine
check "backup: ... and the checkpoints" knows "full one two"
snap_virt destroy snap >/dev/null
sed "/^<!-- Saved by vmtwin/,\$d; s/>mine</>by-hand</" "$snapdir/snapshots/mine.xml" >"$snapdir/snapshots/by-hand.xml"
echo "<domainsnapshot" >"$snapdir/snapshots/broken.xml"
snap_vm start; ended "backup: start with snapshots that a person put there" 0
check "backup: ... it knows them too" snapshots_are "by-hand mine"
check "backup: ... and the unit's log names the one that it does not take" grep -q "broken.xml was not made known" "$story"
rm "$snapdir/snapshots/broken.xml"
snap_virt snapshot-delete snap by-hand --metadata >/dev/null && snap_virt snapshot-delete snap mine >/dev/null
snap_vm monitor
check "backup: the log tells of a deleted snapshot" grep -q "snapshots/mine.xml is deleted" "$story"

# The VM dies: its image has no valid bitmaps.
wrote 4 3M
check "backup: one more, of which the image has no bitmap yet" backup three two
snap_vm monitor
kill -9 "$(cat /run/libvirt/qemu/snap.pid)"
wait_for 10 snap_is_off
snap_vm start; ended "backup: start after the VM died" 0
check "backup: ... no checkpoint is left" knows ""
check "backup: ... which the unit's log tells" grep -q "checkpoint three .* is deleted" "$story"
wrote 5 4M
rm "$backups/two"
check "backup: ... so that a full one with a name of before is no error" backup two
snap_vm monitor
snap_vm stop
check "backup: ... and it is the VM's disk" restored two
snap_forgotten

# Without <disks>, libvirt puts the job's file beside the image, with the image as its backing file, and writes old data to it all the time. It
# must not be taken for a snapshot when the VM dies.
pull() {
	rm -f "$work/backup.nbd"
	echo "<domainbackup mode='pull'><server transport='unix' socket='$work/backup.nbd'/></domainbackup>" >"$work/backup.xml"
	snap_virt backup-begin snap "$work/backup.xml"
}
die() {
	kill -9 "$(cat /run/libvirt/qemu/snap.pid)"
	wait_for 10 snap_is_off
}
beside() { find "$snapdir" -name 'disk.qcow2.*'; }
snap_vm start
snap_vm monitor
wrote 6 0
check "backup: one in pull mode" pull
wrote 7 0
check "backup: ... its file is beside the image" test "$(beside | wc -l)" = 1
check "backup: ... which is saved at once" wait_for 10 grep -q "^others .*disk.qcow2" "$snapdir/snap.xml"
scratch=$(beside)
cp --sparse=always "$scratch" "$work/scratch"
die
mv "$work/scratch" "$scratch" # which libvirt deletes, unless its host fails too
touch "$scratch" # written to last
snap_forgotten
snap_vm start; ended "backup: start on the other host after the VM died in the middle of it" 0
check "backup: ... with the VM's image" writes_to "$snapdir/disk.qcow2"
snap_vm stop
touch -d '1 minute ago' "$scratch"
snap_vm start; ended "backup: start, and that file is an old one" 0
check "backup: ... with the VM's image too" writes_to "$snapdir/disk.qcow2"

# A test VM on a linked clone.
others_write() { head -c 64k /dev/zero >>"$snapdir/clone.qcow2"; }
snap_vm monitor
qemu-img create -q -f qcow2 -F qcow2 -b disk.qcow2 -u "$snapdir/clone.qcow2" 16M
check "backup: a linked clone is seen at once" wait_for 10 grep -q "^unused .*clone.qcow2" "$snapdir/snap.xml"
others_write; snap_vm monitor
others_write; snap_vm monitor
die
others_write
snap_forgotten
snap_vm start; ended "backup: start on the other host while a test VM writes to a clone" 0
check "backup: ... with the VM's image" writes_to "$snapdir/disk.qcow2"
snap_vm stop
