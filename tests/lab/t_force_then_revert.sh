# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The image below a snapshot is overwritten, and force-start starts the VM on the overlay all the same. The image no longer has the
# snapshot's data, so a revert must not delete the overlay and claim to have gone back.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
put() { on_vdb "write -P $1 0 64k" && on_vdb flush; } # PATTERN

need "the VM gets a second disk" restarts_with ''
need "Monday's data" put 1
need "Monday's backup" on host1 cp "$vm_dir/data.raw" /srv/data.raw
need "Tuesday's data" put 2
need "a snapshot" job host1 snapshot vm1
need "Wednesday's data" put 3
overlay=$(disk_of host1 vdb)
need "the VM is stopped" job host1 stop vm1
need "Monday's image is copied back" on host1 cp /srv/data.raw "$vm_dir/"
need "a revert is refused" says 1 'no way back' job host1 revert vm1 --yes
need "the overlay is chosen" job host1 force-start vm1 --image "$overlay" --yes
check "a revert is still refused" says 1 'no way back' job host1 revert vm1 --yes
