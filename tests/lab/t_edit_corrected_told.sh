# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The definition of a VM that is off is pointed below vmtwin's snapshot. That is no revert, and vmtwin undoes the change. The log or the status
# says so.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
is_told() { { job "$host" log vm1 -n 50; job "$host" status vm1; } | grep -F "$overlay"; }

host=$(vm_host)
definition "$host" >"$world/kept.xml"
need "a snapshot" job "$host" snapshot vm1
overlay=$(disk_of "$host")
need "the guest writes" goes_on 10
need "the VM is stopped" job "$host" stop vm1
need "its disk is pointed to the older image" virsh_on "$host" define /run/world/kept.xml
need "vmtwin undoes that" wait_for 60 disk_is "$host" "$overlay"
need "the VM starts" job "$host" start vm1
check "the operator is told which image the VM has instead" is_told || note "$(job "$host" log vm1 -n 4)"
