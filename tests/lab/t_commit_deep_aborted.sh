# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A disk has two images below the snapshot's overlay. A `virsh blockcommit` writes into the lowest one, and is aborted. The snapshot's image
# then shows newer data through its holes, so a revert is refused, or it brings the snapshot's data back.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
need "old data" put 1
need "an overlay by hand" virsh_on "$host" snapshot-create-as vm1 night --disk-only --atomic --no-metadata --diskspec vda,snapshot=no
need "more data" put 2
need "a snapshot" job "$host" snapshot vm1
need "the old data is overwritten" eval 'on_vdb "write -P 9 8M 1M" && on_vdb flush'
need "a commit of the whole chain" virsh_on "$host" blockcommit vm1 vdb --active --wait
need "the inventory knows it" wait_for 30 on "$host" grep -q '"job":.*data.qcow2' "$vm_dir/.inventory.json"
need "it is aborted" virsh_on "$host" blockjob vm1 vdb --abort
job "$host" revert vm1 --yes >/dev/null 2>&1 || { pass "the revert is refused"; exit; }
check "the disk has the snapshot's data" has 1 2
