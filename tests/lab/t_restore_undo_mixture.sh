# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# An image is copied back below a snapshot, and the start is refused. The operator restores a backup, and undoes that restore. The VM does
# not start on the mixture that was refused before.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
use_engine borg
need "Monday's data" put 1
need "Monday's image" on "$host" qemu-img convert -U -O qcow2 "$image" /srv/data.qcow2
back_up
need "Tuesday's data" put 2
need "a snapshot" job "$host" snapshot vm1
need "Wednesday's data" put 3
need "the VM is stopped" job "$host" stop vm1
need "Monday's image is copied back" eval 'on "$host" cp /srv/data.qcow2 "$image" && on "$host" sync "$image"'
need "the start is refused" wait_for 75 says fail 'unclear which image' job "$host" status vm1
need "a backup is restored" eval 'job "$host" restore vm1 --yes >"$world/said"'
find_kept
job "$host" restore vm1 --from "$kept" --yes >/dev/null 2>&1 || { pass "the way back is refused"; exit; }
job "$host" start vm1 >/dev/null 2>&1 || { pass "the start is still refused"; exit; }
check "the disk has Tuesday's data, or else not Wednesday's" eval 'has 2 || not has 3'
