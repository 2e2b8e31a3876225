# shellcheck shell=bash disable=SC2034,SC2154 # variables of run and lib.sh, and of the parts that source this
# SPDX-License-Identifier: GPL-2.0-or-later
# After guest.sh: two hosts that take turns, with one libvirtd. Each has its name and its own definition of the VM.

saved=$snapdir/snap.xml
story=/var/log/vmtwin/snap.log
told() { grep -q -- "$1" "$story" || { echo "no '$1' in:"; tail -5 "$story"; return 1; }; }
# As when its host loses power: nothing is saved any more.
snap_end() { snap_virt destroy snap >/dev/null 2>&1; snap_vm stop; }
on_host() { # NAME: the VM is off
	local theirs=$work/definition-of-$1
	snap_virt dumpxml --inactive snap >"$work/definition-of-$(hostname)" 2>/dev/null
	snap_virt undefine snap --snapshots-metadata --checkpoints-metadata --keep-nvram >/dev/null 2>&1
	hostname "$1"
	[ ! -s "$theirs" ] || { snap_virt define "$theirs" >/dev/null && touch -r "$theirs" /etc/libvirt/qemu/snap.xml; }
	: >"$story"
}

mkdir -p "${story%/*}"
snap_forgotten >/dev/null 2>&1 # what the part before left
rm -f "$work"/definition-of-*
on_host one
