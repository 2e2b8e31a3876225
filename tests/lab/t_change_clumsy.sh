# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Changes of a VM that look harmless: a disk that comes back, an image that is attached twice, a CD that a snapshot has.

# shellcheck source=SCRIPTDIR/lib/birth.sh
. "$test_home/lib/birth.sh"

typed() { job host2 "$@"; }
disk_at() { value_of host1 "$1" "//disk[target/@dev='$2']/source/@file" --inactive; } # VM TARGET
names_no_missing_cd() { # VM
	local cd
	cd=$(disk_at "$1" hda)
	on host1 ls "$cd"
}

need "the VM is off" typed stop vm1
check "a dry run shows only what differs" lacks '^[-+].*<uuid>' typed edit vm1 --dry-run -- --edit --metadata title=web
check "an image is not attached twice" says 1 'nothing was changed' typed edit vm1 --dry-run -- --add-device --disk "$vm_dir/vm1.qcow2,bus=virtio"

need "a CD" eval 'on host1 truncate -s 1M /root/tools.iso && typed set vm1 cd=/root/tools.iso'
need "a snapshot with it" typed snapshot vm1 one
check "a snapshot's image is no further disk" says 1 'nothing was changed' \
	typed edit vm1 --dry-run -- --add-device --disk "$vm_dir/vm1.qcow2,bus=virtio"
need "the CD is ejected" typed set vm1 cd=
need "the snapshot is cloned" typed clone vm1 vm2 --snapshot one
check "the clone lacks no CD that it names" names_no_missing_cd vm2
need "the VM is reverted" typed revert vm1 one --yes
check "it lacks no CD that it names" names_no_missing_cd vm1
need "the snapshot is deleted" typed snapshot vm1 one --delete
check "nobody is told to move the disk of another VM" says 1 'first copy' typed edit vm1 -- --add-device --disk "$images/vm2/vm2-vda.qcow2"

need "a disk is added, and removed" eval 'typed add-disk vm1 16M && typed remove-disk vm1 vdb --yes'
need "it is taken back" typed edit vm1 -- --add-device --disk "$vm_dir/unused/vm1-vdb.qcow2,bus=virtio"
check "a disk that is back is not listed as unused" lacks vm1-vdb typed leftovers vm1
use_engine borg
need "a backup" typed backup vm1
check "it can be restored" typed restore vm1 --yes

new_vm host1 late -- --memory 32 --network none --pxe --disk size=1 >"$world/said" 2>&1 &
making=$!
need "a new VM's options are being tried" wait_for 60 on host1 pkill -STOP -x virt-install
need "host2 goes into standby meanwhile" typed standby host2
on host1 pkill -CONT -x virt-install
wait "$making"
check "the new VM is refused" grep -q 'host2 is in standby.*nothing was changed' "$world/said" || note "$(cat "$world/said")"
check "... and leaves nothing" has_no_trace_of late
check "a VM that is off is renamed" typed rename vm2 vm3
check "a clone is refused at once" says 1 'host2 is in standby.*nothing was changed' job host1 clone vm1 vm4
