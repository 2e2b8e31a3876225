# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# vmtwin snapshot and revert for a guest with UEFI, a TPM, an agent, a qcow2 and a raw disk. It counts its boots in UEFI and in the TPM.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
readonly firmware=/usr/share/OVMF
command -v swtpm_setup >/dev/null || { skip "swtpm-tools is not installed"; exit 0; }

counting_initrd() {
	local more=$lab_dir/counting
	mkdir -p "$more" && cp "$repo/tests/guest/count-boots" "$more/" && find "$guest/cache/kernel" -name efivarfs.ko -exec cp {} "$more/" \; &&
		{ cat "$guest/initrd-watched" && (cd "$more" && find . -type f | cpio -o -H newc --quiet); } >"$world/guest/initrd-counting"
}
has_counted() { are_equal "COUNTED uefi $1 tpm $1" "$(grep -a '^COUNTED' "$console" | tail -n 1 | tr -d '\r')"; } # BOOTS
genid() { definition "$(vm_host)" | grep '<genid>'; }
is_frozen_image() { lacks needs_recovery on "$1" sh -c 'qemu-img convert -U -O raw "$0" /srv/raw && dumpe2fs -h /srv/raw && rm /srv/raw' "$store/data/vm1.qcow2"; }
suspends_unsaved() { # HOST
	on "$1" sh -c 'mv "$0" "$0.away" && mkdir -p "$0/in-the-way" && virsh -q suspend vm1 && touch /run/vmtwin/vm1.suspended' "$vm_dir/vm1.xml"
}
allows_saving() { on "$1" sh -c 'rm -r "$0" && mv "$0.away" "$0"' "$vm_dir/vm1.xml"; } # HOST
takes_over() { # WHAT
	local reads
	reads=$(founds)
	need "$1: the plug is pulled" lab power-cut "$lab_name" "$(vm_host)"
	need "$1: the VM reads back" read_back $((reads + 1)) 300
	check "$1: $(verdict)" nothing_lost
	need "$1: both are green" becomes_green
}

need "the guest counts its boots" counting_initrd
need "both hosts can make a TPM" on_both install -d -o tss -m 750 /var/lib/swtpm-localca
need "the VM gets all of that" restarts_with "s|/initrd<|/initrd-counting<|; s|<cmdline>|&rdinit=/count-boots |; s|</uuid>|&<genid/>|
	s|>196608<|>262144<|
	s|</os>|<loader readonly='yes' type='pflash'>$firmware/OVMF_CODE_4M.fd</loader><nvram template='$firmware/OVMF_VARS_4M.fd'>$vm_dir/vars.fd</nvram>&|
	s|</devices>|<tpm model='tpm-crb'><backend type='emulator' version='2.0'/></tpm><channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>&|"
need "it has booted once" has_counted 1
need "its agent answers" wait_for 120 virsh_on "$(vm_host)" domtime vm1
need "state 1" set_state 1
need "both are green" becomes_green
first=$(vm_host) second=$(second) id=$(genid)

check "there is nothing to revert to" says 1 'has no snapshot.*nothing was changed' job "$second" revert vm1 --yes
cp "$console" "$world/snapshot.log"
check "a snapshot, from the other host" says 0 'snapshot is made, with frozen file systems' job "$second" snapshot vm1
check "the guest goes on" goes_on
check "its file system was frozen" is_frozen_image "$second"
check "a second one is refused" says 1 'has a snapshot already.*nothing was changed' job "$first" snapshot vm1
for host in host1 host2; do
	check "$host: status has its age and size" says 0 '^snapshot of vm1: made .* ago\), [0-9.]+ MiB$' job $host status
done
check "so has the list" says 0 '^snapshot of vm1: made' job "$second" snapshot --list

need "state 2" set_state 2
check "a disk grows" job "$second" grow-disk vm1 vdb 32M
check "a disk is added" job "$second" add-disk vm1 16M
check "the VM moves live" says 0 'moved live' job "$first" move vm1 --live
need "both are green" becomes_green
takes_over "with a snapshot"
check "it has booted twice" has_counted 2
check "it has state 2" has_state 2
reads=$(founds)
need "it is restarted" eval 'job host1 restart vm1 && read_back $((reads + 1)) 300 && has_counted 3'

check "a revert asks first" says 1 'is LOST.*add --yes; nothing was changed' eval 'job "$second" revert vm1 2>&1 | tr "\n" " "; (exit "${PIPESTATUS[0]}")'
kept_nvram=$vm_dir/vmtwin-snapshot/vars.fd
need "the snapshot's NVRAM is away" on "$(vm_host)" mv "$kept_nvram" "$kept_nvram.away"
check "then a revert is refused" says 1 'snapshot needs .*vars.fd.*nothing was changed' job "$(vm_host)" revert vm1 --yes
need "it is back" on "$(vm_host)" mv "$kept_nvram.away" "$kept_nvram"
reads=$(founds) began=$SECONDS
need "the revert names the disk that it leaves out" says 0 "does not have today's disk vdc" job "$second" revert vm1 --yes
note "the revert took $((SECONDS - began)) s"
need "the VM reads back" read_back $((reads + 1)) 300
check "UEFI and TPM are those of the snapshot" has_counted 2
check "so are the definition and the raw disk" has_state 1
check "that has its old size" says 0 'Capacity: *16777216' virsh_on "$(vm_host)" domblkinfo vm1 vdb
check "the qcow2 disk has gone back" has_gone_back
need "... to the snapshot" follows "$world/snapshot.log"
check "the VM has a new genid" are_different "$id" "$(genid)"
check "the added image is kept" on host1 test -e "$store/data/vm1-vdc.qcow2"
check "only the new overlays are left" says 0 '^2$' eval 'snapshot_files "$second" | grep -c qcow2'

need "state 3" set_state 3
need "both are green" becomes_green
takes_over "after the revert"
starts=$(boots)
check "the snapshot is deleted, from the other host" says 0 'snapshot is deleted' job "$(second)" snapshot vm1 --delete
check "nothing is left of it" has_no_snapshot
check "status no longer shows it" lacks snapshot job host1 status
check "typed again, there is nothing to do" says 0 'has no snapshot' job host1 snapshot vm1 --delete
check "the guest has gone on" goes_on
check "... with its boot" test "$(boots)" = "$starts"
takes_over "after the deletion"
check "it has state 3" has_state 3
check "UEFI and TPM have gone on" has_counted 4

# As if a command had switched the images, and the unit could not take the new definition.
host=$(vm_host)
need "the guest is suspended, and its definition cannot be saved" suspends_unsaved "$host"
check "status warns against resuming it" wait_for 60 with_line 'do not resume it' job "$host" status
check "... and the guest waits" says 0 paused virsh_on "$host" domstate vm1
need "it can be saved again" allows_saving "$host"
check "then the guest goes on by itself" wait_for 60 says 0 running virsh_on "$host" domstate vm1
need "both are green" becomes_green

need "once more it cannot be saved" suspends_unsaved "$host"
reads=$(founds)
need "a stop succeeds all the same" job "$host" stop vm1
check "... by force" says 0 'stopped by force: it is paused' job "$host" log vm1
check "... without a resume" lacks 'it is resumed, so that' job "$host" log vm1
need "the VM starts again" eval 'allows_saving "$host" && job "$host" start vm1 && read_back $((reads + 1)) 300 && becomes_green'
check "... and has lost nothing" nothing_lost
host=$(vm_host)

need "libvirt makes a snapshot" virsh_on "$host" snapshot-create-as vm1 own --disk-only
need "the unit has it" wait_for 30 on "$host" test -e "$vm_dir/snapshots/own.xml"
check "then vmtwin says why it makes none" says 1 'has snapshots of libvirt.*nothing was changed' job "$host" snapshot vm1
