# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# libvirt replaces its file without flushing the folder. On a system disk of its own, a power cut can therefore bring the previous file back,
# although the unit has the change. The lab's hosts have one disk, so the test puts that file back. The VM starts with the change.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
readonly file=/etc/libvirt/qemu/vm1.xml

host=$(vm_host) reads=$(founds)
need "libvirt's file is kept" on "$host" cp $file /srv/before.xml
need "the VM gets a disk" job "$host" add-disk vm1 1G
need "the unit has that definition" wait_for 30 is_saved "$host"
need "the system disk has only the previous file" on "$host" bash -c 'cat /srv/before.xml >"$1" && sync "$1"' - $file
need "both hosts lose power" cut_both
need "the VM's host boots" lab boot "$lab_name" "$host"
need "so does the other one" lab boot "$lab_name" "$(other "$host")"
need "the guest reads back" read_back $((reads + 1)) 200
note "the VM runs on $(vm_host), and ran on $host"
check "the VM has the new disk" says 0 vm1-vdb.qcow2 disk_of "$(vm_host)" vdb
check "both hosts are green" becomes_green 60
