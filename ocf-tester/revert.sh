# shellcheck shell=bash disable=SC2154 # variables of run and lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# libvirt 9 can't revert to an external snapshot, so people enter the older image in the definition. That is in force at the next
# start if the VM was off. Any other definition that names an older image loses no data.

# shellcheck source=ocf-tester/guest.sh
. "$here/guest.sh" || return 0
# shellcheck source=ocf-tester/hosts.sh
. "$here/hosts.sh"
base=$snapdir/disk.qcow2
older="/<backingStore type/,/<.backingStore>/d; s|$snapdir/disk.[a-z]*'|$base'|"
edit() { EDITOR="sed -i \"$1\"" snap_virt edit snap; }
on_overlay() { # NAME: the VM runs
	snap_virt snapshot-create-as snap "$1" --disk-only --no-metadata >/dev/null
	snap_vm monitor
}
starts_from() { # WHAT IMAGE
	snap_vm start; ended "revert: start after $1" 0
	check "revert: ... from ${2##*/}" writes_to "$2"
}

snap_vm start
on_overlay first
snap_vm stop
edit "$older" >/dev/null
starts_from "virsh edit" "$base"
check "revert: ... the log names what was given up" told "disk.first.* not used any more"
on_overlay second
snap_vm stop
sed -i "1,/<.domain>/ { $older }" "$saved"
starts_from "a change of the file" "$base"

# The snapshot came a moment before the power cut, and was not saved. A change of something else says nothing about it.
snap_end
qemu-img create -q -f qcow2 -F qcow2 -b "$base" "$snapdir/disk.unsaved"
qemu-io -c 'write -q 0 4k' "$snapdir/disk.unsaved"
sed -i "s/<vcpu[^<]*</<vcpu>2</" "$saved"
starts_from "a snapshot that was not saved, and another change" "$snapdir/disk.unsaved"
check "revert: ... which the log tells" told "disk.unsaved.* newer"

# A playbook defines the VM again while it runs on an overlay.
edit "$older" >/dev/null
snap_vm monitor
snap_end
starts_from "virsh edit while it ran, and a crash" "$snapdir/disk.unsaved"
edit "$older" >/dev/null
snap_vm monitor
snap_vm stop
starts_from "the same, and a stop by force" "$snapdir/disk.unsaved"
check "revert: ... which has corrected the definition" grep -q "source file='$snapdir/disk.unsaved'" <(snap_virt dumpxml --inactive snap)
snap_end
[ "$long" = yes ] || return 0

on_host two
snap_vm start
snap_vm stop
on_host one
edit "$older" >/dev/null
starts_from "virsh edit on the host where it did not run last" "$snapdir/disk.unsaved"
snap_vm stop
edit "$older" >/dev/null
starts_from "the same edit, now that it has run there" "$base"

# That host's definition is of before the snapshot: whoever changes it need not mean to give up the overlay.
on_overlay fourth
snap_vm stop
on_host two
edit "s/<vcpu[^<]*</<vcpu>3</" >/dev/null
starts_from "a change of an old definition" "$snapdir/disk.fourth"
check "revert: ... which is kept" grep -q '>3</vcpu>' "$saved.libvirt"
check "revert: ... as the log tells" told "was changed on this host.*snap.xml.libvirt"
snap_vm stop
edit "s|disk.fourth|disk.mistyped|" >/dev/null
starts_from "an image that is not there" "$snapdir/disk.fourth"
check "revert: ... which is kept too" grep -q disk.mistyped "$saved.libvirt"
snap_vm stop

# A file that is put in the definition's place may be of any age.
snap_virt dumpxml snap | sed "$older" >"$saved"
starts_from "a new file that names the older image" "$snapdir/disk.fourth"
snap_end
