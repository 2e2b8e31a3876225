# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A backup tool has left its overlay outside the unit, on that of the snapshot. After import-disk, as status advises, no other program has
# anything to merge. The snapshot can be deleted, or the refusal names a command that helps.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
need "old data" put 1
need "a snapshot" job "$host" snapshot vm1
need "new data" put 2
need "an overlay outside" virsh_on "$host" snapshot-create-as vm1 night --disk-only --atomic --no-metadata --diskspec vda,snapshot=no \
	--diskspec vdb,file=/var/lib/libvirt/images/night.qcow2
need "the newest data" put 3
need "status advises the import" is_named 'import-disk'
need "the disk is imported" job "$host" import-disk vm1 vdb
need "both are green" becomes_green
said=$(job "$host" snapshot vm1 --delete 2>&1) || check "the refusal names a command" says 0 '`' echo "$said"
check "all data is there" has 1 2 3
