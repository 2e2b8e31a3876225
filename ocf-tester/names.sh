# shellcheck shell=bash disable=SC2154 # variables of run, lib.sh and guest.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# A VM that was renamed on one host is known to the other host's libvirt by its old name. And what has a name or a uuid of the VM's, but
# is another one, is left alone.

# shellcheck source=ocf-tester/guest.sh
. "$here/guest.sh" || return 0

names() { snap_virt list --all --name | sorted; }
sorted() { tr ' ' '\n' | sort | xargs; }
are() { [ "$(names)" = "$1" ] || { echo "there are: $(names)"; return 1; }; }
others=$(names) # of the parts before
other_xml() { sed "s|<name>snap<|<name>$1<|; s|$snapdir/disk.qcow2|$work/other.qcow2|; s|<uuid>[^<]*|<uuid>$2|" "$snapdir/snap.xml"; } # NAME UUID
uuid_of() { snap_virt domuuid "$1"; }

snap_vm start; ended "names: start" 0
own=$(uuid_of snap)
snap_vm stop
check "names: libvirt here knows the VM by its old name" snap_virt domrename snap old
snap_vm start; ended "names: ... it is started all the same" 0
check "names: ... under its own name" are "$(sorted <<<"$others snap")"
check "names: ... the unit's log says so" grep -q 'knew the VM as old' /var/log/vmtwin/snap.log
check "names: a snapshot" snap_virt snapshot-create-as snap first
snap_vm stop
if snap_virt domrename snap old 2>/dev/null; then
	snap_vm start; ended "names: with a snapshot" 0
	check "names: ... which is still known" test "$(snap_virt snapshot-list snap --name | xargs)" = first
	snap_vm stop
fi
snap_virt domrename snap old 2>/dev/null || { snap_virt snapshot-delete snap first --metadata && snap_virt domrename snap old; }
snap_virt start old
snap_vm start; ended "names: it runs under the old name" 1 "already runs on this host under the name old.*virsh shutdown $own"
snap_virt destroy old
snap_virt domrename old snap
snap_forgotten

other_xml copy "$own" >"$work/copy.xml"
check "names: a copy with the same uuid and other disks" snap_virt define "$work/copy.xml"
snap_vm start; ended "names: ... is not touched" 1 "another domain with its uuid, copy.*virsh undefine $own"
check "names: ... it is there" are_equal "$(uuid_of copy)" "$own"
check "names: ... the command that is named" snap_virt undefine "$own"
namesake=0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a99
other_xml snap $namesake >"$work/copy.xml"
check "names: another VM of the same name" snap_virt define "$work/copy.xml"
snap_vm start; ended "names: ... is not touched" 1 "another domain snap, whose disks are not.*virsh domrename $namesake snap-old"
check "names: ... it is there" test "$(uuid_of snap)" = $namesake
check "names: ... the command that is named" snap_virt domrename $namesake snap-old
snap_vm start; ended "names: ... and the VM starts" 0
snap_vm stop
snap_virt undefine snap-old
snap_forgotten
