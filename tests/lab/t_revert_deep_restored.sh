# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A disk has two images below the snapshot's overlay, and the lowest one is copied back from a backup. The start is refused. A revert does
# not make the VM start on that mixture either.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
need "Monday's data" put 1
need "Monday's backup" on "$host" qemu-img convert -U -O qcow2 "$image" /srv/data.qcow2
need "Tuesday's data" put 2
need "an overlay by hand" virsh_on "$host" snapshot-create-as vm1 night --disk-only --atomic --no-metadata --diskspec vda,snapshot=no
need "Wednesday's data" put 3
need "a snapshot" job "$host" snapshot vm1
need "Thursday's data" put 4
need "the VM is stopped" job "$host" stop vm1
need "Monday's image is copied back" eval 'on "$host" cp /srv/data.qcow2 "$image" && on "$host" sync "$image"'
need "the start is refused" wait_for 75 says fail 'unclear which image' job "$host" status vm1
job "$host" revert vm1 --yes >/dev/null 2>&1 || { pass "the revert is refused"; exit; }
job "$host" start vm1 >/dev/null 2>&1 || { pass "the start is still refused"; exit; }
check "the disk has the snapshot's data" has 1 2 3
