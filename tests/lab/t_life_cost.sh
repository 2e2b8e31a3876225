# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# make bench-life: the time of each job in a VM's life, over a link of 1 Gbit/s and 0.2 ms. VT_SIZES has MIB_OF_DATA:GIB_OF_IMAGE for each round.

# shellcheck source=SCRIPTDIR/lib/birth.sh
. "$test_home/lib/birth.sh"
# shellcheck source=SCRIPTDIR/lib/figures.sh
. "$test_home/lib/figures.sh"
# shellcheck source=SCRIPTDIR/lib/narrow.sh
. "$test_home/lib/narrow.sh"
readonly large=$vm_dir/large.qcow2

typed() { timed "$1" job host2 "${@:2}"; } # WHAT WORD...
# As virt-install makes it, with data that no compression shortens.
make_image() { # MIB GIB
	on host1 qemu-img create -q -f qcow2 -o lazy_refcounts=on,preallocation=metadata /srv/large.qcow2 "$2G" &&
		on host1 bash -c 'for ((at = 0; at < $1; at += 16)); do echo "write -q -s /run/world/noise ${at}M 16M"; done | qemu-io -t none /srv/large.qcow2' - "$1" >/dev/null
}
gives_room_back() { on_both fstrim "$images"; } # to the machine, on which the hosts' disks are files

measure_birth() {
	timed "new, from that image" new_vm host1 born --stay-off -- --memory 32 --network none --import --disk /srv/large.qcow2
	typed "delete" delete born --yes
}
measure_changes() {
	typed "set memory=" set vm1 memory=48M
	typed "edit" edit vm1 -- --edit --metadata "description=$RANDOM"
	typed "restart" restart vm1
	typed "rename" rename vm1 renamed
	need "it gets its name back" job host2 rename renamed vm1
	typed "restart --now" restart vm1 --now
	typed "snapshot" snapshot vm1 older
	need "another one" job host2 snapshot vm1 newer
	typed "revert, to the older of two" revert vm1 older --yes
	typed "snapshot --delete" snapshot vm1 older --delete
	typed "clone" clone vm1 vm2
	need "the clone is deleted" job host2 delete vm2 --yes
}
measure_while_off() {
	typed "stop --now" stop vm1 --now
	typed "snapshot, while off" snapshot vm1 idle
	typed "revert, while off" revert vm1 --yes
	typed "snapshot --delete, while off" snapshot vm1 --delete
	typed "set cd=, with 16 MiB" set vm1 cd=/run/world/noise
	need "it is ejected" job host2 set vm1 cd=
	typed "move, while off" move vm1
	need "it returns" job host2 move vm1
	typed "remove-disk" remove-disk vm1 vdb --yes
}

head -c 16M /dev/urandom >"$world/noise"
[ "$(vm_host)" = host1 ] || need "the VM goes to host1" job host1 move vm1
narrow_to 1000 200
for size in ${VT_SIZES:-$(short_or_long 16:1 '1024:20 1024:200 10240:20')}; do
	figure "${size%:*} MiB of data in an image of ${size#*:} GiB"
	need "an image" make_image "${size%:*}" "${size#*:}"
	measure_birth
	need "there is room" gives_room_back
	timed "cp into the unit, for comparison" on host1 bash -c 'mv /srv/large.qcow2 "$1" && sync "$1"' - "$large"
	need "it is vm1's second disk" job host2 edit vm1 -- --add-device --disk "$large,target=vdb,cache=none,discard=unmap"
	need "vm1 runs with it" job host2 restart vm1
	measure_changes
	measure_while_off
	need "what was set aside is deleted" on host1 find "$vm_dir" -name 'large*.qcow2' -delete
	need "vm1 starts" job host2 start vm1
	need "there is room" gives_room_back
done
