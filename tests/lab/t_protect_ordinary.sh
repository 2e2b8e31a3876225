# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Ordinary VMs of libvirt are protected as they are, and have all their data after a failover. What was copied is left unchanged.
# DC01 runs a guest that writes to a block device, and has a linked clone and a volume besides. Win10 is off, and has a volume, an NVRAM,
# snapshots and a shared disk.

# shellcheck source=SCRIPTDIR/lib/app.sh
. "$test_home/lib/app.sh"
images=${vm_dir%/*}
dc_log=$world/console/dc.log
# A VM of libvirt on host1 with the image NAME.qcow2, changed by sed.
plain_vm() { app_xml | sed "s|>app<|>$1<|; s|$app_dir/app|$images/$1|; ${2:-}" | on host1 virsh -q define /dev/stdin; } # NAME [SCRIPT]
new_vm() { on host1 qemu-img create -q -f qcow2 "$images/$1.qcow2" 16M && plain_vm "$@"; } # NAME [SCRIPT]
protect() { on host1 timeout 400 vmtwin protect "$@"; }
# For sed: TYPE FORMAT SOURCE TARGET [MORE]
with_disk() { echo "s|</devices>|<disk type='$1'><driver type='$2' cache='none'/><source $3/><target dev='$4' bus='virtio'/>${5:-}</disk>&|"; }
loops=()
trap 'losetup -d "${loops[@]}"' EXIT
new_device() { # NODE SIZE HOST...: its data is in the file of the same name in $world
	local host
	truncate -s "$2" "$world/${1##*/}" && loops+=("$(losetup -f --show "$world/${1##*/}")") || return 1
	for host in "${@:3}"; do on "$host" mknod "$1" b 7 "$((0x$(stat -c %T "${loops[-1]}")))" || return 1; done
}
# Ctrl-C, when protect has printed a line with that text. A job in the background would ignore the signal.
interrupted_at() { # TEXT VM
	on host1 bash -c 'exec 3< <(exec env --default-signal=INT vmtwin protect "$2" 2>&1); sed -u "/$1/q" <&3; kill -INT $!; cat <&3' - "$@"
}
holds() { on host2 qemu-io -r -U -f qcow2 -c "read -P $2 $3 64k" "$images/$1"; } # IMAGE PATTERN OFFSET
dc_writes() { oracle --wait-acks 20 --timeout 90 "$dc_log"; }
dc_starts() { oracle --wait-found "$1" --timeout 180 "$dc_log"; } # COUNT

need "vm1 makes way" on host1 timeout 200 vmtwin stop vm1
need "two pools" on host1 bash -c 'mkdir /srv/vg && virsh -q "pool-define-as default dir --target $1; pool-define-as vg dir --target /srv/vg"' - "$images"

# --- names, and room ---
for name in 2019srv "My PC" "my pc" srv; do need "the VM $name" new_vm "$name"; done
new_device /srv/huge 1T host1 || exit 1
need "a VM with a huge device" new_vm Huge "$(with_disk block raw "dev='/srv/huge'" vdb)"
said=$(protect --all --dry-run 2>&1)
for line in "2019srv .unit srv-2. can be" "my pc .unit my-pc. can be" "my pc .unit my-pc-2. can be" "srv can be" "Huge .unit huge. is NOT"; do
	check "the summary of --all: $line" says 0 "^  $line protected$" echo "$said"
done
check "the other host does not take a VM's name for a unit" says 1 "would be called srv, as another VM on host1 is" on host2 timeout 400 vmtwin protect 2019srv
check "no room is a reason" says 1 "MiB must stay free.*nothing was changed" protect Huge

# --- a VM that is off ---
for host in host1 host2; do need "firmware on $host" on "$host" cp /usr/share/seabios/bios-256k.bin /srv/code.fd; done
new_device /srv/lun 1M host1 || exit 1
need "Win10" new_vm Win10 "s|disk type='file'|disk type='volume'|; s|source file='[^']*'|source pool='default' volume='Win10.qcow2'|
	s|</os>|<loader readonly='yes' type='pflash'>/srv/code.fd</loader><nvram>/srv/vars.fd</nvram>&<features><acpi/></features>|
	$(with_disk block raw "dev='/srv/lun'" vdb '<shareable/>')"
need "... has data, an internal snapshot, and an external one" on host1 bash -ec 'truncate -s 64k /srv/vars.fd; virsh -q pool-start default
	qemu-io -f qcow2 -c "write -P 1 0 64k" "$1/Win10.qcow2"
	qemu-img snapshot -c installed "$1/Win10.qcow2"
	virsh -q snapshot-create-as Win10 patched --disk-only --diskspec vda,file="$1/Win10.patched" --diskspec vdb,snapshot=no
	qemu-io -f qcow2 -c "write -P 2 64k 64k" "$1/Win10.patched"' - "$images"
check "a shared disk that the other host lacks" says 1 "on host2: .*/srv/lun" protect Win10
need "the other host gets it" on host2 mknod /srv/lun b 7 "$((0x$(stat -c %T "${loops[-1]}")))"
need "srv has a snapshot with memory" on host1 bash -c 'virsh -q start srv && virsh -q snapshot-create-as srv awake && virsh -q destroy srv'
need "a switch to a copy that never happened, as 0.5.0 marks it" on host1 bash -c 'touch /srv/copy && ln -s /srv/copy "/var/lib/vmtwin/switching-$(virsh -q domuuid srv)-vda"'
check "... is not taken for granted" says 1 "either may have its latest writes" protect srv
need "... and the VM runs" on host1 virsh -q start srv
check "... on the original" says 1 "the copy lacks its latest writes" protect srv
need "... so the copy is moved away" on host1 bash -c 'virsh -q destroy srv && mv /srv/copy /srv/away'

# --- one that runs ---
new_device /srv/lv "$(qemu-img measure -O qcow2 "$guest/vm1.qcow2" | awk '/^fully/ { print int($NF / 1048576) + 8 }')M" host1 || exit 1
need "a guest on a device" dd if="$guest/vm1.qcow2" of="${loops[-1]}" conv=fsync status=none
need "a template, a linked clone, and a volume on another mount" on host1 bash -ec 'cd "$1"; qemu-img create -q -f qcow2 template.qcow2 16M
	qemu-io -f qcow2 -c "write -P 3 0 64k" template.qcow2; qemu-img create -q -f qcow2 -F qcow2 -b "$1/template.qcow2" clone.qcow2
	qemu-io -f qcow2 -c "write -P 4 64k 64k" clone.qcow2; qemu-img create -q -f qcow2 /srv/vg/far 16M; virsh -q pool-start vg' - "$images"
need "the template's VM" plain_vm template
need "DC01" on host1 virsh -q define /dev/stdin < <("$test_home/../guest/mkxml" DC01 "$(cat "$guest/type")" DISK /run/world/console/dc.log /run/world/guest '' |
	sed "s|disk type='file'|disk type='block'|; s|file='DISK'|dev='/srv/lv'|
		$(with_disk file qcow2 "file='$images/clone.qcow2'" vdb); $(with_disk volume qcow2 "pool='vg' volume='far'" vdc)")
need "DC01 starts" on host1 virsh -q start DC01
need "... and writes" eval 'dc_starts 1 && dc_writes'
originals() { on host1 sha256sum "$images/template.qcow2" "$images/Win10.qcow2"; }
before=$(originals)

need "Win10 is protected" says 0 "is protected" on host2 timeout 400 vmtwin protect Win10
need "an adoption that a power cut has ended" on host1 bash -c 'mkdir -p "$1/.vmtwin/srv/adopting.data" && ln "$1/srv.qcow2" "$1/.vmtwin/srv/adopting.data"' - "$images"
need "srv is protected, and says how to start it" says 0 "is off, as it was before. To start it: vmtwin start srv" protect srv
check "no guest was booted" eval 'lacks "the VM is started" on host1 vmtwin log win10 && says 0 "shut off" on host1 virsh -q domstate srv'
need "both are started" on host1 bash -c 'vmtwin start srv && vmtwin start win10'
check "its disk has vmtwin's settings" has_chosen_io on host1 cat "$images/srv/srv.xml"
check "commands take the VM's name" says 0 "win10" on host2 vmtwin status Win10

check "Ctrl-C during the copy" says 0 "interrupted: DC01 still runs" interrupted_at "copying disk vda" DC01
check "... which goes on" says 0 "<mirror" on host1 virsh dumpxml DC01
need "the guest is restarted, so the copy is worthless" eval 'on host1 virsh -q "destroy DC01; start DC01" && dc_starts 2'
check "the next run removes it" says 0 "partial copy .* was removed" interrupted_at "copying disk vda" DC01
check "the third one switches to the copy" says 0 "disk vda is $images/dc01-vda.qcow2 now" interrupted_at "copying disk vdc" DC01
# libvirt changes only some definitions at a switch.
need "the switch of vdc, as if protect was killed right after it" on host1 bash -c '
	sed -i "s/\"copying\"/\"switching\"/" /var/lib/vmtwin/jobs/dc01.json && virsh dumpxml --inactive DC01 >/root/old.xml || exit
	for _ in {1..600}; do virsh -q blockjob DC01 vdc --pivot && exec virsh -q define /root/old.xml; sleep 0.1; done; exit 1'
check "... under another name it is not protected" says 1 "finish it with .vmtwin protect .*DC01" on host1 vmtwin protect DC01 --unit other
check "... the definition names the outdated volume" says 0 "volume='far'" on host1 virsh dumpxml --inactive DC01
need "... and the copy gets newer data" on host1 virsh qemu-monitor-command DC01 --hmp \
	'qemu-io -d /machine/peripheral/virtio-disk2/virtio-backend "write -P 5 0 64k"'
device=$(sha256sum <"${loops[-1]}")
check "the guest goes on" dc_writes
said=$(interrupted_at "shutting it down" DC01 && on host1 pkill -KILL -x vmtwin-job)
check "the next run enters the copy" says 0 "disk vdc is $images/dc01-vdc.qcow2 now" echo "$said"
check "... and copies the template while the VM runs" says 0 "copying the images that it is based on" echo "$said"
check "Ctrl-C during the shutdown leaves the job running" says 0 "interrupted: the job goes on" echo "$said"
need "the guest is shut down" wait_for 60 says 0 "shut off" on host1 virsh -q "shutdown DC01; domstate DC01"
check "a run that fails names the copies that stay" says 1 "stay in $images/.vmtwin/dc01/adopting.copies" \
	on host1 bash -c 'exec 7<"$1/clone.qcow2"; vmtwin protect DC01 7<&-; exit' - "$images"
need "the same command finishes" says 0 "is protected" protect DC01
need "DC01 runs again" eval 'dc_starts 3 && dc_writes'
check "no mark and no copy is left over" denies on host1 bash -c 'ls /var/lib/vmtwin{,/jobs} "$1" "$1"/.vmtwin/* | grep -E "^(switching|dc01.json|adopting|dc01-vd)"' - "$images"
check "the bases are unchanged" are_equal "$before" "$(originals)"
check "... and so is the device" test "$device" = "$(sha256sum <"${loops[-1]}")"

# --- the other host has everything ---
need "power cut of host1" lab power-cut "$lab_name" host1
check "DC01 starts on host2" dc_starts 4
check "... with all that was acknowledged" oracle "$dc_log"
check "... and its clone, with the template's data" eval 'holds dc01/clone.qcow2 3 0 && holds dc01/clone.qcow2 4 64k'
check "... and the copy of its volume" holds dc01/dc01-vdc.qcow2 5 0
check "Win10 runs on host2" wait_for 120 says 0 running on host2 virsh -q domstate Win10
check "... with the data of both images" eval 'holds win10/Win10.patched 1 0 && holds win10/Win10.patched 2 64k'
check "... and the internal snapshot" says 0 installed on host2 qemu-img snapshot -l -U "$images/win10/Win10.qcow2"
check "libvirt there knows the external one, with the new paths" says 0 "win10/Win10.patched.*win10/vars.fd.*win10/Win10.qcow2" \
	eval "on host2 virsh snapshot-dumpxml Win10 patched | tr -d '\n'"
check "srv runs on host2" wait_for 120 says 0 running on host2 virsh -q domstate srv
check "... and goes back to its snapshot" on host2 virsh -q snapshot-revert srv awake
