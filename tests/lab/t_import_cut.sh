# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The import of a preallocated disk is killed at its new steps, meets the guest's writes, and loses the other host. The copy is right and thin.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"
export VT_STEP_FINE=1

host=$(vm_host) peer=$(other "$host")
gets_disk() { # TARGET
	on "$host" qemu-img create -q -f qcow2 -o lazy_refcounts=on,preallocation=metadata "/srv/$1.qcow2" 256M &&
		on "$host" qemu-io -c "write -q -P 7 10M 4M" -c "write -q -P 8 20484k 4k" "/srv/$1.qcow2" &&
		virsh_on "$host" attach-disk vm1 "/srv/$1.qcow2" "$1" --subdriver qcow2 --cache none --persistent
}
is_right() { # HOST TARGET
	local file kib
	file=$(disk_of "$host" "$2") && file=$store/data/${file##*/} && kib=$(quiet_on "$1" du -k "$file" | cut -f1)
	((kib <= 12000)) || { echo "it takes $kib KiB"; return 1; }
	on "$host" cp --sparse=always "/srv/$2.qcow2" /run/world/model.qcow2 && on "$1" qemu-img compare -U "$file" /run/world/model.qcow2
}
both_are_right() { is_right "$host" "$1" && is_right "$peer" "$1" && are_equal 1 "$(on "$host" find "$vm_dir" -name "*$1*" | wc -l)"; } # TARGET

need "a disk" gets_disk vdb
for with in "qemu-img create" GetBlockJobInfo; do
	VT_STEP_PHASE=copying need "the import is killed at $with" interrupt_job "$host" "$with" kill import-disk vm1 vdb
done
for write in "-P 0 10M 1M" "-P 9 100M 1M" "-P 0 100M 512k" "-P 3 150M 4k" "-z 12M 64k" "-P 0 20484k 4k"; do
	check "the guest writes $write" on_vdb "write $write"
done
need "it flushes" on_vdb flush
check "the same command finishes it" job "$host" import-disk vm1 vdb
need "the guest flushes" on_vdb flush
check "the copy is right" both_are_right vdb

need "another disk" gets_disk vdc
need "the other host loses its power in the copy" interrupt_job "$host" "qemu-img create" "$peer" import-disk vm1 vdc
need "the other host is back" becomes_green
check "the same command finds it done" job "$host" import-disk vm1 vdc
check "the copy is right" both_are_right vdc
