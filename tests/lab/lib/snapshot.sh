# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by the topics about vmtwin snapshot, after test.sh
# vm1 gets a second disk, which is raw. A number in it and in the definition's title tells which state the VM has.

# shellcheck source=SCRIPTDIR/ready.sh
. "$test_home/lib/ready.sh"
# shellcheck source=SCRIPTDIR/restore.sh
. "$test_home/lib/restore.sh"
raw_disk="<disk type='file'><driver type='raw' cache='none'/><source file='$vm_dir/data.raw'/><target dev='vdb' bus='virtio'/></disk>"

restarts_with() { # SED-SCRIPT
	local host reads
	host=$(vm_host) reads=$(founds)
	on "$host" truncate -s 16M "$vm_dir/data.raw" && redefine "$host" "s|</devices>|$raw_disk&|; $1" && job "$host" restart vm1 &&
		read_back $((reads + 1)) 300
}

# QEMU writes for the guest, which does not use that disk.
on_vdb() { # QEMU-IO-COMMAND
	lacks 'rror|fail' virsh_on "$(vm_host)" qemu-monitor-command vm1 --hmp "qemu-io -d /machine/peripheral/virtio-disk1/virtio-backend \"$1\""
}
set_state() { # NUMBER
	on_vdb "write -P $1 0 64k" && on_vdb flush && virsh_on "$(vm_host)" desc vm1 --config --title "state-$1" &&
		wait_for 30 on "$(vm_host)" grep -q "<title>state-$1<" "$vm_dir/vm1.xml"
}
state_of_definition() { definition "$(vm_host)" | sed -n 's|.*<title>state-\(.*\)</title>|\1|p'; }
has_state() { # NUMBER
	local host
	host=$(vm_host)
	are_equal "$1" "$(state_of_definition)" && on "$host" qemu-io -r -U -c "read -q -P $1 0 64k" "$(disk_of "$host" vdb)"
}

snapshot_files() { quiet_on "$1" find "$store/data" -name 'vmtwin-snapshot*' -printf '%P\n'; } # HOST
has_no_snapshot() {
	says_nothing snapshot_files host1 && says_nothing snapshot_files host2 && disk_is "$(vm_host)" "$vm_dir/vm1.qcow2" &&
		says 0 "type='raw'.*file='$vm_dir/data.raw'" eval 'definition "$(vm_host)" | tr -d "\n"'
}

# Neither the agent nor a job can change the VM's records while another process has the directory's lock.
hold_records() { on "$1" bash -c 'exec 9<"$1" && flock 9 && { sleep 600 </dev/null >/dev/null 2>&1 & echo $! >/run/holds-records; }' - "$vm_dir"; } # HOST
release_records() { on "$1" bash -c 'kill "$(</run/holds-records)"'; }                                                                             # HOST
