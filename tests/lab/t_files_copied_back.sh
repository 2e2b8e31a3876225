# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# All files of a VM that is off are copied away, and back after its overlay has been merged. libvirt still has the later definition, which
# nobody has edited since. The VM starts with all data of that copy, or its start is refused.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
need "old data" put 1
need "an overlay by hand" virsh_on "$host" snapshot-create-as vm1 night --disk-only --atomic --no-metadata --diskspec vda,snapshot=no
need "new data" put 2
need "the VM is stopped" job "$host" stop vm1
need "its files are copied" on "$host" cp -a "$vm_dir" /srv/copy
need "it runs again" job "$host" start vm1
need "the overlay is merged" eval 'virsh_on "$host" blockcommit vm1 vdb --active --pivot && on "$host" rm "$vm_dir/data.night"'
need "the VM is stopped again" job "$host" stop vm1
need "the files are copied back" on "$host" cp -a /srv/copy/. "$vm_dir"
job "$host" start vm1 >/dev/null 2>&1 || { pass "the start is refused"; exit; }
check "the disk has the copy's data" has 1 2
