# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A backup tool has put its overlay on that of the snapshot. A `virsh blockcommit` of the snapshot's overlay is aborted when it has written
# a part. A revert is then refused, or it brings the snapshot's data back.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
base_is_written() { on "$host" qemu-io -r -U -c "read -q -P 9 8M 64k" "$image"; }

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
need "old data" put 1
need "a snapshot" job "$host" snapshot vm1
overlay=$(disk_of "$host" vdb)
need "the old data is overwritten" eval 'on_vdb "write -P 9 8M 30M" && on_vdb flush'
need "an overlay by hand" virsh_on "$host" snapshot-create-as vm1 night --disk-only --atomic --no-metadata --diskspec vda,snapshot=no
need "a slow commit of the snapshot's overlay" virsh_on "$host" blockcommit vm1 vdb --top "$overlay" --base "$image" --bandwidth 1
need "it has written to the snapshot's image" wait_for 20 base_is_written
need "the inventory knows of a job" wait_for 20 on "$host" grep -q '"opened"' "$vm_dir/.inventory.json"
need "it is aborted" virsh_on "$host" blockjob vm1 vdb --abort
let_run 15 # the VM goes on for a while
job "$host" revert vm1 --yes >/dev/null 2>&1 || { pass "the revert is refused"; exit; }
check "the disk has the snapshot's data" has 1
