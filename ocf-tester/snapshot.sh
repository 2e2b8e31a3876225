# shellcheck shell=bash disable=SC2154 # variables of run and lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# ocf:vmtwin:vm with external snapshots: the VM is started from the image that was written last, also by a libvirt that has never heard
# of the snapshot. With a libvirtd of its own and a real QEMU guest (firmware only).

# shellcheck source=ocf-tester/guest.sh
. "$here/guest.sh" || return 0
cp "$snapdir/snap.xml" "$work/snap.old.xml"

snap_vm start; ended "snapshot: start before any" 0
check "snapshot: ... with the image of its XML" writes_to "$snapdir/disk.qcow2"
check "snapshot: take one, of the disk only" snap_virt snapshot-create-as snap one --disk-only --atomic
check "snapshot: the VM writes to its overlay" writes_to "$snapdir/disk.one"
# As vmtwin snapshot does, which has the unit's records locked meanwhile.
snap_virt suspend snap >/dev/null
flock "$snapdir" sh -c ": >'$work/locked'; sleep 2; virsh -q -c qemu:///system resume snap" >/dev/null &
wait_for 10 test -e "$work/locked"
snap_vm monitor; ended "snapshot: a monitor that meets a short suspension does not report a pause" 0
wait $!
snap_vm stop; ended "snapshot: stop" 0
snap_vm start; ended "snapshot: start after it" 0
check "snapshot: ... with the overlay" writes_to "$snapdir/disk.one"
check "snapshot: take another one" snap_virt snapshot-create-as snap two --disk-only --atomic
check "snapshot: the guest writes" snap_writes
snap_vm stop
snap_forgotten
cp "$work/snap.old.xml" "$snapdir/snap.xml"
snap_vm start; ended "snapshot: start where nothing is known of them, with an XML of before" 0
check "snapshot: ... with the newest overlay" writes_to "$snapdir/disk.two"
snap_vm stop

# The inventory is lost too, so only the images tell.
loses_records() { cp "$work/snap.old.xml" "$snapdir/snap.xml" && echo damaged >"$snapdir/.inventory.json"; }
loses_records
snap_vm start; ended "snapshot: start without any record" 0
check "snapshot: ... with the only chain" writes_to "$snapdir/disk.two"
snap_vm stop

qemu-img create -q -f qcow2 -F qcow2 -b disk.qcow2 "$snapdir/copy.qcow2"
qemu-io -c 'write -q 0 4k' "$snapdir/copy.qcow2"
cp "$work/snap.old.xml" "$snapdir/snap.xml"
snap_vm start; ended "snapshot: the inventory knows which of two branches is the VM's" 0
check "snapshot: ... and that is used" writes_to "$snapdir/disk.two"
snap_vm stop
loses_records
snap_vm start; ended "snapshot: without it they are refused" 6 'two images of disk vda.*vmtwin force-start snap$'
check "snapshot: ... the VM is off" test "$(snap_virt domstate snap | head -1)" = "shut off"
check "snapshot: ... force-start shows both" force_says 1 "--image [^ ]*disk.two.*--image [^ ]*copy.qcow2"
check "snapshot: ... and takes no other file" force_says 1 'no image of one of' --image "$snapdir/snap.xml" --yes
check "snapshot: ... a person chooses" force_says 0 'starts from .*disk.two' --image "$snapdir/disk.two" --yes
snap_vm start; ended "snapshot: ... then it starts" 0
check "snapshot: ... with that image" writes_to "$snapdir/disk.two"
snap_vm stop

# A base is copied back from a backup. The overlays no longer fit it.
qemu-io -c 'write -q 1M 4k' "$snapdir/disk.qcow2"
snap_vm start; ended "snapshot: a base that was changed is refused" 6 'two images of disk vda'
check "snapshot: ... force-start says why" force_says 1 'changed while the VM did not use it.*--image .*disk.qcow2'
check "snapshot: ... a person chooses the base" force_says 0 'No file is deleted' --image "$snapdir/disk.qcow2" --yes
snap_vm start; ended "snapshot: ... then it starts" 0
check "snapshot: ... with the base" writes_to "$snapdir/disk.qcow2"
check "snapshot: ... and the overlays are kept" test -s "$snapdir/disk.one" -a -s "$snapdir/disk.two"

# The host fails a moment after a commit by hand, of which nothing was saved.
check "snapshot: a third one" snap_virt snapshot-create-as snap three --disk-only --no-metadata
snap_writes && snap_vm monitor
cp -p "$snapdir/snap.xml" "$snapdir/.inventory.json" "$work/"
check "snapshot: ... is committed" snap_virt blockcommit snap vda --active --pivot
snap_writes
snap_virt destroy snap >/dev/null
snap_forgotten
cp -p "$work/snap.xml" "$work/.inventory.json" "$snapdir/"
snap_vm start; ended "snapshot: a base that is newer than its overlay is no guess" 6 'two images of disk vda'
check "snapshot: ... force-start says why" force_says 1 'was written to after it'
