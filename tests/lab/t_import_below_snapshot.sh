# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A disk is based on a template outside the unit, and the VM has a snapshot. import-disk is refused, or it keeps the way back to the snapshot.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
readonly template=/var/lib/libvirt/images/template.qcow2

need "both hosts have a template" on_both qemu-img create -q -f qcow2 $template 256M
host=$(vm_host)
need "a linked clone" on "$host" qemu-img create -q -f qcow2 -b $template -F qcow2 "$image"
need "the VM gets it" restarts_with "s|type='raw' cache='none'/><source file='$vm_dir/data.raw'|type='qcow2' cache='none'/><source file='$image'|"
need "old data" put 1
need "a snapshot" job "$host" snapshot vm1
need "new data" put 2
note "$(job "$host" status vm1)"
said=$(job "$host" import-disk vm1 vdb 2>&1) || { pass "the import is refused"; exit; }
note "$said"
need "the VM can be reverted" job "$host" revert vm1 --yes
check "the disk has the snapshot's data" eval 'has 1 && not has 2'
