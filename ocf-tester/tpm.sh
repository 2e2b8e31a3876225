# shellcheck shell=bash disable=SC2034,SC2154 # variables of run and lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The state of an emulated TPM, with a real swtpm: it is the unit's, whichever host starts the VM. The TPM's certificate is in its
# NV memory, and names the VM that it was made for: that tells one TPM from another.

# shellcheck source=ocf-tester/guest.sh
. "$here/guest.sh" || return 0
if ! command -v swtpm_setup >/dev/null; then
	skip "tpm: all checks: swtpm-tools is not installed"
	return 0
fi
uuid=0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11
place=/var/lib/libvirt/swtpm/$uuid
state=tpm2/tpm2-00.permall
story=/var/log/vmtwin/snap.log
make_tpm() { # DIRECTORY NAME
	mkdir -p "$1/tpm2" && chown tss: "$1/tpm2" &&
		swtpm_setup --tpm2 --tpm-state "$1/tpm2" --vmid "$2" --createek --create-ek-cert --lock-nvram --runas tss
}
is_tpm() { grep -qa "$2" "$1/$state" || { echo "it is another one"; ls -lR "$1"; return 1; }; } # DIRECTORY NAME
as_older_release() { rm -rf "$snapdir/tpm" "$snapdir/spare" "$snapdir/.inventory.json" && sed -i '/^state /d' "$snapdir/snap.xml"; }
is_bound() { [ "$snapdir/tpm" -ef "$place" ]; }
is_free() { not mountpoint -q "$place"; }
is_absent_or_empty() { [ ! -e "$place" ] || says_nothing ls -A "$place"; }

rm -rf "$place"
sed -i "s#</devices>#<tpm model='tpm-tis'><backend type='emulator' version='2.0'/></tpm></devices>#" "$snapdir/snap.xml"
snap_vm start; ended "tpm: the first start of a VM with a TPM" 0
check "tpm: ... its state is in the unit" is_tpm "$snapdir/tpm" "snap:$uuid"
check "tpm: ... where libvirt looks for it" is_bound
snap_vm start; ended "tpm: start again" 0
snap_vm stop; ended "tpm: stop" 0
check "tpm: ... libvirt's place is its own again" is_free
check "tpm: ... and as it was" is_absent_or_empty

snap_vm start; ended "tpm: a VM that runs" 0
check "tpm: ... is undefined" snap_virt undefine snap
snap_vm monitor; ended "tpm: ... monitor" 0
snap_vm stop
check "tpm: ... the state outlives it" is_tpm "$snapdir/tpm" "snap:$uuid"

check "tpm: the other host has a TPM of its own" make_tpm "$place" of-this-host
snap_vm start; ended "tpm: the VM comes from the other host" 0
check "tpm: ... with the unit's TPM" is_tpm "$place" "snap:$uuid"
snap_vm stop
check "tpm: ... and leaves this host's as it was" is_tpm "$place" of-this-host

as_older_release
snap_vm start; ended "tpm: a unit of an older release, whose TPM only libvirt has" 0
check "tpm: ... is started with it" is_tpm "$snapdir/tpm" of-this-host
check "tpm: ... and the unit's log says so" grep -q "copied from $place to $snapdir/tpm" "$story"
snap_vm stop

# An older release has started the VM: the state is libvirt's until the next start.
as_older_release
check "tpm: a VM that runs with libvirt's own state" snap_virt start snap
snap_vm monitor; ended "tpm: ... monitor" 0
check "tpm: ... copies it to the unit" is_tpm "$snapdir/tpm" of-this-host
rm "$snapdir/tpm/$state"
snap_vm monitor; ended "tpm: ... the next monitor" 0
check "tpm: ... follows" is_tpm "$snapdir/tpm" of-this-host
echo of-host1 >"$snapdir/tpm/$state"
ln -sfn host1 "$snapdir/tpm/.copy"
snap_vm monitor; ended "tpm: ... it was host1's before, which had the new release first" 0
check "tpm: ... then that one stays" is_tpm "$snapdir/tpm" of-host1
ln -sfn "$(uname -n)" "$snapdir/tpm/.copy"
snap_vm stop
snap_vm start; ended "tpm: ... the next start" 0
check "tpm: ... binds it" is_bound
snap_vm stop
as_older_release
check "tpm: the unit has a TPM of its own" make_tpm "$snapdir/tpm" of-the-unit
check "tpm: ... and somebody starts the VM without the cluster" snap_virt start snap
snap_vm monitor; ended "tpm: ... monitor" 0
check "tpm: ... leaves the unit's as it is" is_tpm "$snapdir/tpm" of-the-unit
snap_vm stop
