# shellcheck shell=bash disable=SC2154 # variables of run and lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The state of the TPM and the NVRAM outlive whatever deletes them. The firmware does nothing, and leaves its variables as they are.

# shellcheck source=ocf-tester/guest.sh
. "$here/guest.sh" || return 0
if ! command -v swtpm_setup >/dev/null; then
	skip "spare: all checks: swtpm-tools is not installed"
	return 0
fi
# shellcheck source=ocf-tester/hosts.sh
. "$here/hosts.sh"
tpm=$snapdir/tpm/tpm2/tpm2-00.permall nvram=$snapdir/snap_VARS.fd
place=/var/lib/libvirt/swtpm/0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11
set_variable() { printf '%s' "$1" | dd of="$nvram" conv=notrunc status=none; }
has_its_own() { grep -qa its-own "$place/tpm2/${tpm##*/}" && grep -qa "$variable" "$nvram"; }
comes_back() { # AFTER
	snap_vm stop
	snap_vm start; ended "spare: start after $1" 0
	check "spare: ... with its own TPM and NVRAM" has_its_own
}

rm -rf "$place"
mkdir -p "${tpm%/*}" && chown tss: "${tpm%/*}"
swtpm_setup --tpm2 --tpm-state "${tpm%/*}" --vmid its-own --createek --create-ek-cert --lock-nvram --runas tss >/dev/null
truncate -s 1M "$work/firmware.fd"
truncate -s 128K "$work/template.fd" "$nvram"
sed -i "s|</type>|&<loader readonly='yes' type='pflash'>$work/firmware.fd</loader><nvram template='$work/template.fd'>$nvram</nvram>|
	s|</os>|&<features><acpi/></features>|; s|</devices>|<tpm model='tpm-tis'><backend type='emulator' version='2.0'/></tpm>&|" "$saved"
snap_vm start
snap_vm monitor
set_variable "${variable:=first}"
check "spare: a change of the NVRAM is copied at once" wait_for 10 cmp "$nvram" "$snapdir/spare/${nvram##*/}"
snap_virt destroy snap >/dev/null
snap_virt undefine snap --nvram >/dev/null 2>&1
check "spare: undefine deletes both" test ! -e "$tpm" -a ! -e "$nvram"
comes_back "destroy and undefine"
check "spare: ... and the log says so" told "$tpm.* restored"

snap_end
rm -r "$snapdir/tpm" "$snapdir/spare"
snap_vm start; ended "spare: no start if the copy is gone too" 6 "$tpm.*vmtwin force-start snap"
check "spare: force-start" force_says 0 "$tpm" --yes
[ "$long" = yes ] || return 0
snap_vm start; ended "spare: ... then the VM starts" 0
check "spare: ... with a new TPM" denies grep -qa its-own "$tpm"
snap_end

# swtpm puts a new file in the old one's place.
rm "$tpm"
swtpm_setup --tpm2 --tpm-state "${tpm%/*}" --vmid its-own --createek --create-ek-cert --lock-nvram --runas tss >/dev/null
snap_vm start
snap_vm monitor
cp -p "$tpm" "$tpm.old"
for round in 1 2; do
	{ cat "$tpm.old"; echo "$round"; } >"$tpm.new" && mv "$tpm.new" "$tpm"
	check "spare: a change of the TPM's state is copied at once ($round)" wait_for 10 cmp "$tpm" "$snapdir/spare/${tpm##*/}"
done
mv "$tpm.old" "$tpm"
wait_for 10 cmp "$tpm" "$snapdir/spare/${tpm##*/}"
snap_virt undefine snap --nvram --tpm >/dev/null
snap_virt destroy snap >/dev/null
comes_back "undefine while it runs"
snap_end
: >"$tpm"; : >"$nvram"
on_host two
comes_back "both files were emptied, on the other host"

# Before the cluster notices, somebody starts it by hand, and libvirt makes a new TPM.
snap_virt destroy snap >/dev/null
snap_virt undefine snap --keep-nvram >/dev/null 2>&1
snap_virt define "$saved" >/dev/null && snap_virt start snap >/dev/null
snap_vm monitor
check "spare: a TPM that libvirt has replaced is kept" grep -qa its-own "$snapdir/spare/${tpm##*/}".replaced-*
check "spare: ... and the log says where" told "kept as $snapdir/spare/${tpm##*/}.replaced-"
snap_end
cp "$snapdir/spare/${tpm##*/}".replaced-* "$tpm"

# An NVRAM where libvirt puts it: each host has a file of that name.
mv "$nvram" "$work/" && sed -i "s|>$nvram<|>$work/${nvram##*/}<|" "$saved"
nvram=$work/${nvram##*/}
snap_vm start
set_variable "${variable:=}newer" && variable+=newer
snap_vm stop
on_host one
set_variable of-this-host
comes_back "a move, with the NVRAM outside of the unit"
check "spare: ... this host's is kept" grep -qa of-this-host "$nvram.replaced"
snap_end
