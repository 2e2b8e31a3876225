# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A copy of the unit's definition from before a snapshot is put back while the VM is off. The VM goes on with the overlay, and the
# snapshot still works.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

need "the file is copied" on host1 cp "$vm_dir/vm1.xml" /root/vm1.xml
need "a snapshot" job host1 snapshot vm1
need "the guest writes to its overlay" goes_on 30
need "the VM is stopped" job host1 stop vm1
need "the copy is put back" on host1 cp /root/vm1.xml "$vm_dir/vm1.xml"
reads=$(founds)
need "the VM starts" job host1 start vm1
need "the guest reads back" read_back $((reads + 1))
check "all that it has flushed is there" nothing_lost
check "it can be reverted" job host1 revert vm1 --yes
