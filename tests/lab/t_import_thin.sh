# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The copy of a disk in use is thin on both hosts, however that disk was attached.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

has_all_clusters() { # HOST IMAGE
	are_equal 4096 "$(on "$1" qemu-img check -U --output=json "$store/data/$2" | jq '."allocated-clusters"')"
}
is_thin() { # HOST IMAGE
	local kib
	kib=$(quiet_on "$1" du -k "$store/data/$2" | cut -f1)
	((kib <= 4096)) || { echo "it takes $kib KiB for 1 MiB of data"; return 1; }
}

host=$(vm_host)
imports() { # WHAT TARGET PREALLOCATION ATTRIBUTES-OF-THE-DRIVER
	local side
	need "$1: an image" on "$host" qemu-img create -q -f qcow2 -o "lazy_refcounts=on,preallocation=$3" "/srv/$2.qcow2" 256M
	need "$1: it gets data" on "$host" qemu-io -c "write -q -P 7 100M 1M" "/srv/$2.qcow2"
	need "$1: the guest gets it" virsh_on "$host" attach-device vm1 /dev/stdin --persistent <<<"<disk type='file'>
		<source file='/srv/$2.qcow2'/><driver name='qemu' type='qcow2' $4/><target dev='$2'/></disk>"
	need "$1: import-disk" job "$host" import-disk vm1 "$2"
	check "$1: it is the same" on "$host" qemu-img compare -U "/srv/$2.qcow2" "$vm_dir/$2.qcow2"
	on "$host" sync "$vm_dir/$2.qcow2"
	for side in host1 host2; do check "$1: it is thin on $side" is_thin $side "$2.qcow2"; done
}
imports "libvirt's default cache" vdb metadata "discard='unmap'"
check "it is preallocated like its original" has_all_clusters "$host" vdb.qcow2
# QEMU zeroes what these lack, or is told to give up, and that frees the copy's clusters.
imports "a growing image that may discard" vdc off "cache='none' discard='unmap'"
imports "a growing image that may not" vdd off "cache='none'"
imports "detect_zeroes" vde metadata "cache='none' discard='unmap' detect_zeroes='unmap'"
