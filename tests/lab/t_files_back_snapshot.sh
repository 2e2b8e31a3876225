# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The files of a VM with a snapshot are copied away with a `*`, which leaves the inventory out. The snapshot is deleted, and later the files are
# copied back. The snapshot that status shows then can be deleted, and leaves no overlay in use.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
need "a snapshot" job "$host" snapshot vm1
need "new data" put 2
need "the VM is stopped" job "$host" stop vm1
need "its files are copied" on "$host" bash -c 'mkdir /srv/copy && cp -a "$1"/* /srv/copy' - "$vm_dir"
need "it runs again" job "$host" start vm1
need "the snapshot is deleted" job "$host" snapshot vm1 --delete
need "the VM is stopped again" job "$host" stop vm1
need "the files are copied back" on "$host" bash -c 'cp -a /srv/copy/* "$1"' - "$vm_dir"
need "the VM starts" job "$host" start vm1
check "it has the copy's data" has 2
need "the snapshot is deleted again" says 0 'snapshot is deleted' job "$host" snapshot vm1 --delete
check "the VM is on its own image" are_equal "$image" "$(disk_of "$host" vdb)"
