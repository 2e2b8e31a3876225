# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A playbook has put an old vm1.xml into the unit of a VM that is off. That is no revert, so the VM would start on its overlay. It does so too
# when it is restored from a backup of that state.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
use_engine borg
definition "$host" >"$world/kept.xml"
need "old data" put 1
need "an overlay by hand" virsh_on "$host" snapshot-create-as vm1 night --disk-only --atomic --no-metadata --diskspec vda,snapshot=no
need "new data" put 2
need "the VM is stopped" job "$host" stop vm1
need "the old file is put back" on "$host" install -m 600 /run/world/kept.xml "$vm_dir/vm1.xml"
back_up
need "a view of the backup has the new data" job "$host" view vm1 --backup -- qemu-io -r -c 'read -q -P 2 16M 1M' vdb
need "the backup is restored" job "$host" restore vm1 --yes
need "the VM starts" job "$host" start vm1
check "it has all data" has 1 2
