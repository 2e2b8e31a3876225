# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# While the VM has a snapshot, a playbook defines it again from its old file, and Pacemaker restarts it. That is no revert: the overlay is
# the only copy of all that was written since.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

need "the VM gets a second disk" restarts_with ''
host=$(vm_host)
need "state 1" set_state 1
definition "$host" >"$world/kept.xml"
need "a snapshot" job "$host" snapshot vm1
need "days of work" set_state 2
overlay=$(disk_of "$host" vdb)
need "the kept file is defined again" virsh_on "$host" define /run/world/kept.xml
need "the unit has saved that" wait_for 30 is_saved "$host"
reads=$(founds)
need "an orderly restart, as after a UPS's shutdown" restart
need "the VM reads back" read_back $((reads + 1))
host=$(vm_host)
check "it goes on with the overlay" are_equal "$overlay" "$(disk_of "$host" vdb)"
need "both are green" becomes_green
check "the snapshot can be deleted" job "$host" snapshot vm1 --delete
check "the image has that work" on "$host" qemu-io -r -U -f raw -c "read -q -P 2 0 64k" "$vm_dir/data.raw"
