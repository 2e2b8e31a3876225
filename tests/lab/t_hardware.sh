# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Status on both hosts has the VM's memory, processors, disks and drives, and what waits for a restart, whoever has changed them.

hardware() { quiet_on "$1" timeout 15 vmtwin status vm1 --json | jq -c '.units[0].hardware'; } # HOST
host_has() { hardware "$1" | json_says "$2" >/dev/null || ! hardware "$1"; }                   # HOST JQ
both_have() { wait_for 40 host_has host1 "$1" && wait_for 40 host_has host2 "$1"; }            # JQ

primary=$(vm_host)
second=$(other "$primary")
image=$(quiet_on "$primary" virsh -q domblklist vm1 | awk '$1 == "vda" { print $2 }')
size=$(quiet_on "$primary" qemu-img info -U --output=json "$image" | jq '."virtual-size"')
mib=$(quiet_on "$primary" virsh dominfo vm1 | awk '/^Max memory/ { print $3 / 1024 }')
check "memory, processors and the disk" both_have ".memory_bytes == $mib * 1048576 and .processors == 1 and .pending == [] and
	(.disks | length) == 1 and .disks[0].name == \"vda\" and .disks[0].size_bytes == $size and .disks[0].used_bytes > 0"
check "as text" says 0 '^disk vda of vm1: [0-9.]+ .iB, takes [0-9.]+ .iB on each host$' on "$second" vmtwin status vm1

need "an image with 8 MiB of data, and a CD" on "$primary" bash -c 'cd "$1" && dd if=/dev/urandom of=more.raw bs=1M count=8 status=none &&
	truncate -s 64M more.raw && truncate -s 1M "a b.iso"' - "$vm_dir"
need "virsh changes the definition" on "$primary" virsh -q "setmaxmem vm1 256M --config; setmem vm1 256M --config;
	setvcpus vm1 2 --config --maximum; setvcpus vm1 2 --config; attach-disk vm1 $vm_dir/more.raw vdb --cache none --config;
	attach-disk vm1 '$vm_dir/a b.iso' hdc --type cdrom --config"
check "the changes wait" both_have '[.pending[].what] == ["memory", "processors", "disk", "drive"] and .processors == 1 and .next_processors == 2'
check "status names them" says 0 "restart of vm1: memory goes from $mib.0 MiB to 256.0 MiB, processors go from 1 to 2, disk vdb is added.*vmtwin restart vm1" \
	on "$second" vmtwin status

pid=$(service_pid "$primary" libvirtd)
need "libvirt hangs" on "$primary" kill -STOP "$pid"
check "status still answers with them" throughout 3 host_has "$primary" '(.pending | length) == 4'
need "libvirt goes on" on "$primary" kill -CONT "$pid"

need "the advised restart" on "$second" timeout 200 vmtwin restart vm1
check "the VM has it all" both_have ".pending == [] and .memory_bytes == 256 * 1048576 and .processors == 2 and
	.drives == [{name: \"hdc\", next: null, medium: \"$vm_dir/a b.iso\"}] and
	(.disks[1] | .size_bytes == 64 * 1048576 and .used_bytes >= 8 * 1048576 and .used_bytes < 10 * 1048576)"

need "the VM is stopped" on "$second" timeout 200 vmtwin stop vm1
need "its disk is enlarged" on "$second" timeout 100 vmtwin grow-disk vm1 vdb 128M
check "a VM that is off has its hardware too" both_have '.processors == 2 and .pending == [] and .disks[1].size_bytes == 128 * 1048576'
need "it is started" on "$second" timeout 200 vmtwin start vm1
