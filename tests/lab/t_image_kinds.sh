# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Images of many kinds keep their data and stay thin on both hosts through protect, clone and grow-disk.

# shellcheck source=SCRIPTDIR/lib/birth.sh
. "$test_home/lib/birth.sh"

make_images() {
	on host1 bash -ec 'cd /srv; truncate -s 200000512 model.raw
		for at in 3 700 9001 48828; do head -c 512 /dev/urandom | dd of=model.raw bs=4k seek=$at conv=notrunc status=none; done
		head -c 2M /dev/urandom | dd of=model.raw bs=1M seek=50 conv=notrunc iflag=fullblock status=none
		copy() { qemu-img convert -O qcow2 "${@:2}" model.raw "$1.qcow2"; }
		copy vdb -o lazy_refcounts=on,preallocation=metadata
		copy vdc -o lazy_refcounts=on,preallocation=metadata; qemu-io -d unmap -c "discard -q 60M 60M" vdc.qcow2
		copy vdd -c
		copy vde -o cluster_size=2M,preallocation=metadata
		copy vdf -o extended_l2=on,preallocation=metadata
		copy vdg -o compat=0.10,preallocation=metadata
		copy base -o preallocation=metadata; qemu-img create -q -f qcow2 -F qcow2 -b /srv/base.qcow2 vdh.qcow2
		cp model.raw /run/world/'
}
targets=(vdb vdc vdd vde vdf vdg vdh)
is_right() { # HOST FILE
	local kib
	kib=$(quiet_on "$1" du -k "$2" | cut -f1)
	((kib <= 20000)) || { echo "it takes $kib KiB"; return 1; }
	on "$1" qemu-img compare -U -F raw "$2" /run/world/model.raw
}
all_are_right() { # WHAT UNIT
	local target side file
	for target in "${targets[@]}"; do
		file=$(quiet_on host1 xmllint --xpath "string(//disk[target/@dev='$target']/source/@file)" "/srv/.vmtwin/$2/data/$2.xml")
		for side in host1 host2; do check "$1: $target on $side" is_right $side "/srv/.vmtwin/$2/data/${file##*/}"; done
	done
}

need "images" make_images
need "a guest that shuts down" on host1 cp /run/world/guest/vm1.qcow2 /srv/vda.qcow2
disks=(--disk "/srv/vda.qcow2,bus=virtio,target=vda")
for target in "${targets[@]}"; do disks+=(--disk "/srv/$target.qcow2,bus=virtio,target=$target"); done
need "a VM from virt-install" on host1 virt-install --name plain --memory 32 --network none --import --noautoconsole --osinfo linux2020 \
	--virt-type "$(cat "$guest/type")" --graphics none --controller usb,model=none --xml "./devices/emulator=$VT_EMULATOR" "${disks[@]}"
need "protect" eval 'on host1 timeout 70 vmtwin protect plain </dev/null >"$world/said" 2>&1 || { cat "$world/said"; false; }'
all_are_right protect plain
need "it stops" job host1 stop plain --force
need "a clone" job host1 clone plain copy
wait_for 60 eval 'job host1 status copy | grep -q "SECOND  *green"'
all_are_right clone copy
for target in "${targets[@]}"; do check "grow-disk $target" job host1 grow-disk plain "$target" +300M; done
all_are_right grow-disk plain
