# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A data disk is left out of snapshots after one was made. A revert leaves it as it is, and so does the revert after a second try.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
has_data() { on host1 qemu-io -r -U -c "read -q -P 2 0 64k" "$(disk_of host1 vdb)"; }
reverts() { local reads; reads=$(founds); job host1 revert vm1 --yes && read_back $((reads + 1)); }

need "the VM gets a second disk" restarts_with ''
need "state 1" on_vdb "write -P 1 0 64k"
need "a snapshot" job host1 snapshot vm1
need "state 2" eval 'on_vdb "write -P 2 0 64k" && on_vdb flush'
need "the disk is left out" redefine host1 "/<disk /{N;N;/snapshot-vdb/s/<disk /<disk snapshot='no' /}"
need "the unit has saved that" wait_for 30 on host1 grep -q "snapshot='no'" "$vm_dir/vm1.xml"
need "a revert" reverts
need "the disk has kept its data" has_data
need "another revert" reverts
check "the disk has still kept its data" has_data
