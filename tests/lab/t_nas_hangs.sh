# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Lab: --no-autoboot
# Afterwards: any state
# An ISO from a share is still in the drive, and the server of that share is off. A mount of FUSE that is never answered stands in for NFS.
# The guest does not need the CD, so it comes back with an empty drive, as it does when the file is missing.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"
share_hangs() { # HOST
	on "$1" bash -c 'exec 7<>/dev/fuse && mount -i -n -c -t fuse -o fd=7,rootmode=40000,user_id=0,group_id=0,allow_other nas /srv/isos &&
		{ setsid sleep infinity >/dev/null 2>&1 </dev/null & }'
}

host=$(vm_host) reads=$(founds)
to=$(other "$host")
for one in host1 host2; do
	need "$one has the ISO" on "$one" bash -c 'mkdir /srv/isos && truncate -s 1M /srv/isos/tools.iso && sync -f /srv'
done
need "it is in the drive" redefine "$host" "s|</devices>|<disk type='file' device='cdrom'><source file='/srv/isos/tools.iso'/><target dev='hdc'/></disk>&|"
need "the VM is restarted" on "$host" timeout 120 vmtwin restart vm1
need "it reads back" read_back $((reads + 1))
need "both hosts are green" becomes_green
uuid=$(uuid_on "$host")
need "the share hangs on $host" share_hangs "$host"
need "the share hangs on $to" share_hangs "$to"
check "status names the file" wait_for 100 shows "$host" "/srv/isos/tools.iso.*virsh change-media $uuid hdc --eject"
need "the guest goes on" goes_on 10
need "$host loses power" lab power-cut "$lab_name" "$host"
check "the VM starts on $to" wait_for 60 vm_runs_on "$to"
check "its guest reads all back" read_back $((reads + 2))
check "the log says why the drive is empty" says 0 'drive hdc of the VM is empty, because /srv/isos/tools.iso does not answer' on "$to" vmtwin log vm1 --local
check "the definition still has the medium" grep tools.iso <<<"$(definition "$to")"
eject="virsh change-media $uuid hdc --eject --config"
need "status recommends to eject it" wait_for 60 shows "$to" "run .$eject. on $to"
need "that works while the share hangs" type_on "$to" "$eject"
check "status no longer names the file" wait_for 60 lacks /srv/isos status_table "$to"
