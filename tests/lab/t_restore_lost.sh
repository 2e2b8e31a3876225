# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# Guest: debian
# A Debian guest with UEFI and a TPM is backed up by borg and by restic. Then both hosts are destroyed. A machine without vmtwin boots it
# from each repository as the manual says, and a new pair restores it. Each boot changes a UEFI variable and the TPM's memory.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
# shellcheck source=SCRIPTDIR/lib/other_site.sh
. "$test_home/lib/other_site.sh"
readonly firmware=/usr/share/OVMF/OVMF_CODE_4M.fd
[[ -e $firmware && -x /usr/bin/swtpm_setup ]] || { skip "ovmf or swtpm-tools is not installed"; exit 0; }
declare -A point_of

add_firmware_init() {
	local root=$world/initrd
	mkdir -p "$root/bin" && install "$test_home/firmware-init" "$root/" && install "$(command -v chattr)" "$root/bin/" &&
		objcopy --remove-section=.BTF "$(find "$guest/cache/kernel" -name efivarfs.ko)" "$root/efivarfs.ko" &&
		(cd "$root" && find . | cpio -o -H newc --quiet) >>"$world/guest/initrd"
}
prepare_tpm() { on_both install -d -o tss -m 750 /var/lib/swtpm-localca; }
get_firmware() {
	prepare_tpm && on "$(vm_host)" env EDITOR="sed -i -e 's|<cmdline>|&rdinit=/firmware-init |; s|>196608<|>327680<|' \
		-e 's|</os>|<loader readonly=\"yes\" type=\"pflash\">$firmware</loader><nvram template=\"${firmware/CODE/VARS}\">$vm_dir/vars.fd</nvram>&|' \
		-e 's|</devices>|<tpm model=\"tpm-tis\"><backend type=\"emulator\" version=\"2.0\"/></tpm>&|'" virsh -q edit vm1
}
firmware_line() { grep -a '^FIRMWARE ' "$console" | tail -n 1 | tr -d '\r'; }
is_restored() { # WHAT
	need "$1: the VM reads back" read_back $((reads + 1)) 600
	check "$1: it has its UEFI variable and its TPM's memory" says 0 "had $word $word," firmware_line
	check "$1: it has all that it had flushed before the backup" has_point
}
# On this machine: libguestfs makes its appliance from the database of packages, which the lab's hosts lack.
copy_one_file() {
	# libguestfs takes KVM wherever it can be opened, also where no guest boots with it.
	[ "$(cat "$guest/type")" = kvm ] || export LIBGUESTFS_BACKEND_SETTINGS=force_tcg
	BORG_PASSCOMMAND="cat $world/password" BORG_BASE_DIR=/srv/borg \
		unshare --mount bash -ec "mount -t tmpfs srv /srv; $(block 'Without vmtwin' 1); $(block 'Without vmtwin' 3); $(block 'One file without vmtwin' 1); cat /srv/hostname"
}

need "the guest learns to use its firmware" add_firmware_init
need "it gets UEFI and a TPM" get_firmware
reads=$(founds)
need "it is restarted" job host1 restart vm1
need "it reads back" read_back $((reads + 1)) 600
word=$(firmware_line | sed 's/.* //')
need "it writes" goes_on 20
need "green" becomes_green
for engine in borg restic; do
	use_engine $engine
	back_up
	point_of[$engine]=$point
done
site_is_lost

other_site plain || { fail "no other machine"; exit; }
need "it can have a TPM" prepare_tpm
check "it has no vmtwin" denies on host1 bash -c 'command -v vmtwin'
for engine in borg restic; do
	repository=$nas/$engine point=${point_of[$engine]} reads=$(founds)
	[ $engine = borg ] && host=host1 number=1 || host=host2 number=2
	need "$engine: the point is fetched" type_on "$host" "$(block 'Without vmtwin' "$number")"
	need "$engine: its disks are put together" type_on "$host" "$(block 'Without vmtwin' 3)"
	need "$engine: the VM is started" type_on "$host" "$(block 'Without vmtwin' 4)"
	is_restored "$engine, without vmtwin"
	virsh_on "$host" destroy vm1
done
if command -v virt-copy-out >/dev/null; then
	repository=$world/nas/borg point=${point_of[borg]}
	check "one file is copied out" says 0 '^guest$' copy_one_file
else
	skip "guestfish is not installed"
fi

other_site pair --destdir "$build/tree" || { fail "no new pair"; exit; }
need "it can have a TPM" prepare_tpm
repository=$nas/borg point=${point_of[borg]} reads=0
need "the new pair has fencing" new_pair_has_fencing
need "the VM is restored there" type_on host2 "$(block 'Restore on a new pair' 1 | sed '1s|$| </run/world/password|')"
is_restored "a new pair"
check "it has its old UUID" says 0 "$(sed -n 's|.*<uuid>\(.*\)</uuid>|\1|p' "$world/guest/vm1.xml")" virsh_on host2 domuuid vm1
check "green" becomes_green
repository=$nas/restic point=${point_of[restic]} reads=$(founds)
need "the other repository" configure "restic = $repository"
need "a restore in place" job host1 restore vm1 "$point" --yes
is_restored "in place"
