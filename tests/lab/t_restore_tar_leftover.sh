# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A `virsh blockcommit` has left its overlay in the unit. The VM is saved with tar, which keeps the times of files to the second, and is
# restored from that. It starts.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
need "an overlay by hand" virsh_on "$host" snapshot-create-as vm1 night --disk-only --atomic --no-metadata --diskspec vda,snapshot=no
need "old data" put 1
need "it is merged" virsh_on "$host" blockcommit vm1 vdb --active --pivot
need "the inventory knows the overlay as unused" wait_for 30 on "$host" grep -q '"writer"' "$vm_dir/.inventory.json"
let_run 2 # the new data is from another second
need "new data" put 2
need "a backup with tar" job "$(second)" view vm1 -- tar -cSf /run/world/vm1.tar .
need "it is unpacked" on "$host" bash -c 'mkdir /srv/restored && tar -C /srv/restored -xf /run/world/vm1.tar'
need "the VM is restored and started" job "$host" restore vm1 --from /srv/restored --yes
check "it has all data" has 1 2
