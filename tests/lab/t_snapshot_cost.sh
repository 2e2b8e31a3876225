# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: database
# Afterwards: any state
# make bench-snapshot: the figures of PERFORMANCE.md, over a link of 1 Gbit/s and 1 ms. No figure is asserted.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
# shellcheck source=SCRIPTDIR/lib/figures.sh
. "$test_home/lib/figures.sh"
# shellcheck source=SCRIPTDIR/lib/narrow.sh
. "$test_home/lib/narrow.sh"
# The short form only shows that the measurement still works.
gib=$(short_or_long 2 100) rounds=$(short_or_long 1 3)
readonly large=$vm_dir/large.qcow2

guest_waits() { # WHAT COMMAND...
	stall_begin
	need "the guest writes" goes_on
	timed "$@"
	need "the guest writes on" goes_on
	stall_end
	figure "$1: the guest's longest wait is $stall_ms ms"
}
# QEMU holds a guest's requests for as long as this takes.
internal() { on host1 qemu-img snapshot "$1" s --image-opts "driver=qcow2,cache.direct=on,file.aio=native,file.filename=$large"; } # OPTION
commits() { # WHAT IMAGE STEP
	figure "commits a second, $1: $(on host1 qemu-img bench -w -t none -i native -d 1 -c 1000 -s 4k -S "$3" --flush-interval 1 --pattern 3 "$2" |
		awk '/completed/ { print int(1000 / $4) }')"
}
repairs() { quiet_on host1 grep -o "$large dirty.*repaired.*" /var/log/vmtwin/vm1.log; }
new_overlay() { on host1 qemu-img create -q -f qcow2 -F qcow2 -b "$large" "$vm_dir/overlay.qcow2"; }

[ "$(vm_host)" = host1 ] || need "the VM goes to host1" job host1 move vm1
need "an image with $gib GiB of allocated clusters" on host1 qemu-img create -q -f qcow2 -o lazy_refcounts=on,preallocation=metadata "$large" "${gib}G"
need "its beginning has data" on host1 qemu-io -t none -c 'write -q -P 1 0 64M' "$large"
narrow_to 1000 1000

for step in 4k 64k; do
	commits "every $step, without a snapshot" "$large" $step
	need "an overlay" new_overlay
	commits "every $step, on a new overlay" "$vm_dir/overlay.qcow2" $step
	commits "every $step, on it again" "$vm_dir/overlay.qcow2" $step
done
need "seven overlays, each with a part of the data" on host1 bash -c 'cd "$1" && ln -s large.qcow2 layer0 && for n in {1..7}; do
	qemu-img create -q -f qcow2 -F qcow2 -b layer$((n - 1)) layer$n && qemu-io -t none -c "write -q -P $n $((n * 8))M 4M" layer$n || exit; done' - "$vm_dir"
for step in 4k 64k; do
	need "an eighth overlay" on host1 qemu-img create -q -f qcow2 -F qcow2 -b layer7 "$vm_dir/overlay.qcow2"
	commits "every $step, on the new overlay of an eighth snapshot" "$vm_dir/overlay.qcow2" $step
	commits "every $step, on it again" "$vm_dir/overlay.qcow2" $step
done
on host1 rm "$vm_dir/overlay.qcow2" "$vm_dir"/layer{0..7}
timed "an internal snapshot is made" internal -c
commits "every 64k, after an internal snapshot" "$large" 64k
timed "it is deleted" internal -d

need "the VM gets that image" virsh_on host1 attach-device vm1 /dev/stdin --persistent \
	<<<"<disk type='file'><driver type='qcow2' cache='none' discard='unmap'/><source file='$large'/><target dev='vdb'/></disk>"
for ((round = 1; round <= rounds; round++)); do
	guest_waits "vmtwin snapshot" job host1 snapshot vm1
	need "64 MiB are written" on_vdb "write -P 2 0 64M"
	guest_waits "vmtwin snapshot --delete" job host1 snapshot vm1 --delete
done

need "two snapshots with 64 MiB between them" eval 'job host1 snapshot vm1 older && on_vdb "write -P 2 0 64M" && job host1 snapshot vm1 newer'
guest_waits "vmtwin snapshot --delete, of an older one" job host1 snapshot vm1 older --delete
need "the newer one is deleted" job host1 snapshot vm1 --delete

# A commit into a trimmed image allocates clusters, which marks it dirty.
for ((round = 1; round <= rounds; round++)); do
	reads=$(founds)
	need "the image is trimmed" on_vdb "discard 0 64M"
	need "a snapshot" job host1 snapshot vm1
	need "64 MiB are written" on_vdb "write -P 3 0 64M"
	need "a commit" virsh_on host1 blockcommit vm1 vdb --active --shallow --wait
	need "QEMU dies" eval 'on host1 crm_resource --cleanup --resource vm1 && settled host1 && qemu_dies host1'
	need "the VM is restarted" read_back $((reads + 1)) 300
	need "the image is repaired" test "$(repairs | wc -l)" = "$round"
	figure "$(repairs | tail -n 1)"
	need "the snapshot is deleted" eval 'becomes_green && job host1 snapshot vm1 --delete'
done
need "another snapshot" job host1 snapshot vm1
timed "vmtwin revert, until QEMU runs" job host1 revert vm1 --yes
