# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The part that grow-disk adds reads as zeroes, also if a crash has left old data in clusters that the image does not use.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

host=$(vm_host) reads=$(founds)
need "a growing image" on "$host" qemu-img create -q -f qcow2 -o lazy_refcounts=on "$image" 256M
need "it is attached" virsh_on "$host" attach-disk vm1 "$image" vdb --subdriver qcow2 --cache none --persistent
need "the definition is saved" wait_for 30 on "$host" grep -q data.qcow2 "$vm_dir/vm1.xml"
need "data that is flushed" put 1
need "data that is not" on_vdb "write -P 7 100M 4M"
need "QEMU crashes" qemu_dies "$host"
need "the VM comes back" is_taken_over "$reads"
host=$(vm_host)
need "the VM is stopped" job "$host" stop vm1
need "its disk is enlarged" job "$host" grow-disk vm1 vdb 512M
for side in host1 host2; do
	check "the new part is empty on $side" on $side qemu-io -r -U -c "read -q -P 0 256M 256M" "$store/data/data.qcow2"
done
