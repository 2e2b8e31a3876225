# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A VM with a snapshot is off. Its disk is enlarged, and then Monday's image is copied back. The VM does not start on a mixture of that image
# and the snapshot's overlay, as it would not without the enlargement.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
need "Monday's data" put 1
need "Monday's backup" on "$host" qemu-img convert -U -O qcow2 "$image" /srv/data.qcow2
need "Tuesday's data" put 2
need "a snapshot" job "$host" snapshot vm1
need "Wednesday's data" put 3
need "the VM is stopped" job "$host" stop vm1
need "its disk is enlarged" job "$host" grow-disk vm1 vdb 1G
need "Monday's image is copied back" eval 'on "$host" cp /srv/data.qcow2 "$image" && on "$host" sync "$image"'
job "$host" start vm1 >/dev/null 2>&1 || { pass "the start is refused"; exit; }
check "the disk has Tuesday's data, or else not Wednesday's" eval 'has 2 || not has 3'
