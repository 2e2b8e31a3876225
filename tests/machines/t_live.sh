# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154,SC2317 # sourced after lib/session.sh
# After: readme
# Both hosts are updated and rebooted one after the other, as docs/reference/BY-HAND.md has it, and none of three guests is restarted.
# uefi has UEFI, a TPM and a checkpoint; the snapshot is its own where libvirt allows both, and else that of plain.

vms="vm1 uefi plain" power_line=$(wc -l <"$world/power.log")

virsh_of() { on "$(host_of "$1")" timeout 120 virsh -q "${@:2}"; } # VM WORD...
past_of_all() {
	local name
	for name in $vms; do
		echo "$name: $(virsh_of "$name" snapshot-list "$name" --name | xargs), $(virsh_of "$name" checkpoint-list "$name" --name | xargs)"
	done
}
all_write() {
	local name
	for name in $vms; do of "$name" goes_on 5 300 && of "$name" nothing_lost || return 1; done
}
raw_vm_make() { # NAME: the image keeps the name that vm_make knows
	image_put() { qemu-img convert -O raw "$guest/vm1.qcow2" "$lab_dir/host1/var/lib/libvirt/images/$1.qcow2"; }
	vm_make "$1" && says 0 "type='raw'" on host1 virsh dumpxml "$1"
}
workers() { on "$1" bash -c 'for pid in $(pgrep -x vmtwin-worker); do readlink "/proc/$pid/exe"; done'; }
are_new() { [ "$(workers "$1" | grep -vc deleted)" = 3 ]; }
incremental_backup() {
	on "$(host_of uefi)" bash -c 'echo "$1" >/run/backup.xml' - "<domainbackup><incremental>monday</incremental><disks>
		<disk name='vda' type='file'><target file='/var/tmp/uefi.inc'/><driver type='qcow2'/></disk></disks></domainbackup>"
	virsh_of uefi backup-begin uefi /run/backup.xml && wait_for 120 says 0 'Job type: *Completed' virsh_of uefi domjobinfo uefi --completed
}

tpm_install || exit 1
need "a VM with UEFI and a TPM" vm_make uefi --memory 256 --boot uefi,firmware.feature0.name=secure-boot,firmware.feature0.enabled=no --tpm default
need "a plain one, with a raw disk" raw_vm_make plain
tpm=$(tpm_certificate host1 uefi)
need "the TPM has a certificate" test -n "$tpm"
need "they are protected" type_line host1 "vmtwin protect uefi && vmtwin protect plain"
need "all write" all_write
with_snapshot=uefi
[ "$VT_RELEASE" != bookworm ] || with_snapshot=plain
need "a snapshot of $with_snapshot" virsh_of $with_snapshot snapshot-create-as $with_snapshot before-update --disk-only --atomic
need "a checkpoint of uefi" virsh_of uefi checkpoint-create-as uefi monday
need "all are green" wait_for 300 all_green
past=$(past_of_all) starts=$(all_boots)

while read -r -u 5 _ _ line; do
	read -r command <<<"${line%%#*}"
	case $command in
	reboot) need "${line##*# }: reboot" goes_off "${line##*# }" reboot ;;
	apt-get*) type_step update "${line##*# }" "apt-get install --reinstall ./vmtwin_*.deb" || exit 1 ;;
	*) type_step update "${line##*# }" "$command" || exit 1 ;;
	esac
	[[ $command != *unstandby* ]] || check "${command##* } has new workers" are_new "${command##* }"
done 5< <(blocks_of docs/reference/BY-HAND.md an_update)

check "all write, and have lost nothing" all_write
check "all have moved" test "$(for name in $vms; do host_of "$name"; done | sort -u)" = host2
check "no guest was restarted" test "$starts" = "$(all_boots)"
check "snapshots and checkpoints are kept: $(xargs <<<"$past")" diff <(echo "$past") <(past_of_all)
check "an incremental backup since the checkpoint works" incremental_backup
note "pauses in ms: $(for name in $vms; do host host1 "vmtwin log $name -n 500"; done | sed -n 's/.*was paused for \([0-9]*\) ms/\1/p' | xargs)"

for name in uefi plain; do
	reads=$(of $name founds)
	need "$name is restarted" type_line host1 "vmtwin restart $name"
	need "$name reads back" of $name read_back $((reads + 1)) 400
	check "$name: $(of $name verdict)" of $name nothing_lost
done
check "uefi has its TPM" test "$(tpm_certificate "$(host_of uefi)" uefi)" = "$tpm"
check "nobody was fenced" nobody_fenced
# The topics that follow know vm1 alone.
need "both are given back" type_line host1 "vmtwin unprotect uefi && vmtwin unprotect plain"
