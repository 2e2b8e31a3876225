# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A job that writes an image leaves the running VMs their share of the free space, which is 39 MiB here.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

leave_free() { on "$1" bash -c 'sync -f /srv; fallocate -l $(($(stat -f -c "%a * %S" /srv) - $1 * 1048576)) /srv/ballast' - "$2"; } # HOST MIB
has_free() { # MIB
	local mib
	mib=$(quiet_on "$host" df -m --output=avail /srv | tail -n 1)
	((mib >= $1)) || { echo "$mib MiB are free"; return 1; }
}
# Something else takes the room as soon as qemu-img has begun.
add_disk_loses_room() {
	on "$host" bash -c 'exec 3< <(exec timeout 60 vmtwin add-disk vm1 100G 2>&1)
		until pgrep -f "^/usr/bin/qemu-img create" >/dev/null || ((SECONDS > 30)); do sleep 0.05; done
		fallocate -l $(($(stat -f -c "%a * %S" /srv) - 30 * 1048576)) /srv/ballast; cat <&3'
}

host=$(vm_host)
check "add-disk ends when the VMs need the rest" says 0 'needed by the running VMs' add_disk_loses_room
on "$host" rm /srv/ballast

need "a disk with small clusters" on "$host" qemu-img create -q -f qcow2 -o cluster_size=16k "$vm_dir/small.qcow2" 64M
need "it is attached" virsh_on "$host" attach-disk vm1 "$vm_dir/small.qcow2" vdx --subdriver qcow2 --cache none --persistent
need "the VM stops" job "$host" stop vm1
need "55 MiB are free" leave_free "$host" 55
note "$(on "$host" timeout 60 vmtwin grow-disk vm1 vdx 60G 2>&1 </dev/null | tail -n 4)"
check "grow-disk leaves the VMs their share" has_free 38
on "$host" rm /srv/ballast
