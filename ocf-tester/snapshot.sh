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
snap_vm stop; ended "snapshot: stop" 0
snap_vm start; ended "snapshot: start after it" 0
check "snapshot: ... with the overlay" writes_to "$snapdir/disk.one"
check "snapshot: take another one" snap_virt snapshot-create-as snap two --disk-only --atomic
snap_vm stop
snap_forgotten
cp "$work/snap.old.xml" "$snapdir/snap.xml"
snap_vm start; ended "snapshot: start where nothing is known of them, with an XML of before" 0
check "snapshot: ... with the newest overlay" writes_to "$snapdir/disk.two"
snap_vm stop

# Two branches: nobody can tell which is meant.
qemu-img create -q -f qcow2 -F qcow2 -b disk.qcow2 "$snapdir/copy.qcow2"
cp "$work/snap.old.xml" "$snapdir/snap.xml"
snap_vm start; ended "snapshot: two images on the same base are refused" 6 'is the backing file of both'
check "snapshot: ... the VM is off" test "$(snap_virt domstate snap | head -1)" = "shut off"
command=$(sed -n "s/.*move it away: \(.*\)\. Then: .*/\1/p" <<<"$reason")
bash -c "${command//disk.one/copy.qcow2}" || fail "snapshot: the command that the refusal names" "$command"
snap_vm start; ended "snapshot: ... until one is put aside as it says" 0
check "snapshot: ... then the other one is used" writes_to "$snapdir/disk.two"
snap_vm stop

# As a finished blockcommit leaves it: the base was written to after its overlay.
cp "$work/snap.old.xml" "$snapdir/snap.xml"
touch "$snapdir/disk.qcow2"
snap_vm start; ended "snapshot: a base that is newer than its overlay is no guess" 6 'was written to after it.*move it away'
command=$(sed -n "s/.*move it away: \(.*\)\. Then: .*/\1/p" <<<"$reason")
check "snapshot: ... the command that it names works" bash -c "$command"
snap_vm start; ended "snapshot: ... and start does after it" 0
check "snapshot: ... with the base" writes_to "$snapdir/disk.qcow2"
snap_vm stop
