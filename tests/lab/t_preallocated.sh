# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The images that jobs make have all their tables, and take no more space than those and their data, on either host.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
# shellcheck source=SCRIPTDIR/lib/birth.sh
. "$test_home/lib/birth.sh"
readonly added=vm1-vdb.qcow2 data_mib=8

stored() { echo "${store%/*}/$1/data/$2"; } # UNIT IMAGE
has_all_clusters() { on "$1" qemu-img check -U --output=json "$2" | json_says '."allocated-clusters" == ."total-clusters"'; } # HOST PATH
# The tables of a GiB take 160 KiB.
is_thin() { # HOST PATH GIB
	local kib
	kib=$(quiet_on "$1" du -k "$2" | cut -f1)
	((kib <= (data_mib + 2) * 1024 + $3 * 170)) || { echo "it takes $kib KiB"; return 1; }
}
is_preallocated() { # WHAT UNIT IMAGE GIB
	local side
	for side in host1 host2; do
		check "$1: $side has all clusters" has_all_clusters $side "$(stored "$2" "$3")"
		check "$1: they take no space there" is_thin $side "$(stored "$2" "$3")" "$4"
	done
}
# A MiB in each of several places.
put_data() { on "$1" bash -c 'for ((i = 0; i < $2; i++)); do echo "write -q -P 7 $((i * 601))M 1M"; done | qemu-io -t none "$1"' - "$2" $data_mib; }
has_data() { lacks failed on "$1" qemu-io -r -U -c "read -q -P 7 601M 1M" -c "read -q -P 0 602M 1M" "$2"; } # HOST PATH

host=$(vm_host)
need "add-disk" job "$host" add-disk vm1 20G
is_preallocated add-disk vm1 $added 20
check "the same command finds that disk" says 0 "has an empty disk of 20G already" job "$host" add-disk vm1 20G
need "the VM stops" job "$host" stop vm1
need "the disk gets data" put_data "$host" "$vm_dir/$added"
check "now the same command adds another one" says 0 "new disk vdc" job "$host" add-disk vm1 20G
need "grow-disk" job "$host" grow-disk vm1 vdb 50G
is_preallocated grow-disk vm1 $added 50

need "a growing image outside" on "$host" qemu-img create -q -f qcow2 /srv/outside.qcow2 30G
need "it gets data" put_data "$host" /srv/outside.qcow2
need "a new VM on it" new_vm "$host" born --stay-off -- --memory 32 --network none --import \
	--check disk_size=off --disk size=40,backing_store=/srv/outside.qcow2
is_preallocated new born born-vda.qcow2 40
need "the VM starts" job "$host" start vm1
need "it is attached" virsh_on "$host" attach-disk vm1 /srv/outside.qcow2 vdd --subdriver qcow2 --config
need "import-disk" job "$host" import-disk vm1 vdd
is_preallocated import-disk vm1 outside.qcow2 30
check "the other host has its data" has_data "$(other "$host")" "$(stored vm1 outside.qcow2)"

for target in vde:ignore vdf:unmap; do
	what="in use, with discard=${target#*:}" target=${target%:*}
	need "an image as from virt-install" on "$host" qemu-img create -q -f qcow2 -o lazy_refcounts=on,preallocation=metadata "/srv/$target.qcow2" 5G
	need "it gets data" put_data "$host" "/srv/$target.qcow2"
	need "the guest gets it" virsh_on "$host" attach-device vm1 /dev/stdin --persistent <<<"<disk type='file'><source file='/srv/$target.qcow2'/>
		<driver name='qemu' type='qcow2' cache='none' discard='${what#*=}'/><target dev='$target'/></disk>"
	need "import-disk $what" job "$host" import-disk vm1 "$target"
	is_preallocated "$what" vm1 "$target.qcow2" 5
	check "$what: it is the same" on "$host" qemu-img compare -U "/srv/$target.qcow2" "$vm_dir/$target.qcow2"
	check "$what: it is no copy any more" lacks vmtwin.copy on "$host" getfattr -d "$vm_dir/$target.qcow2"
done

need "a disk that ext4 could not hold when it is full" job "$host" add-disk vm1 20T
check "it takes no space" is_thin "$(other "$host")" "$(stored vm1 vm1-vdg.qcow2)" 0
need "the VM stops" job "$host" stop vm1
need "that disk is removed" job "$host" remove-disk vm1 vdg --yes
need "a snapshot" job "$host" snapshot vm1
need "a clone" job "$host" clone vm1 copy
is_preallocated clone copy copy-vdb.qcow2 50
need "the snapshot is deleted" job "$host" snapshot vm1 --delete

need "the VM starts" job "$host" start vm1
need "the other host gives up its copy" job "$(second)" discard-fork vm1 --even-so --yes
need "it gets a new one" becomes_green
is_preallocated resync vm1 $added 50
use_engine restic
back_up
need "a restore" job "$host" restore vm1 --yes
need "both are green" becomes_green
is_preallocated restore vm1 $added 50
check "the other host has the data" has_data "$(second)" "$(stored vm1 $added)"
