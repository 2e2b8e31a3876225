# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A disk outside the unit is removed from a VM that is off. The VM then has only mirrored disks, so it is green, and its commands work.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

host=$(vm_host)
need "an image outside" on "$host" truncate -s 16M /srv/transfer.raw
need "the VM gets it" virsh_on "$host" attach-disk vm1 /srv/transfer.raw vdb --cache none --persistent
need "the unit has that definition" wait_for 30 is_saved "$host"
need "the VM is stopped" job "$host" stop vm1
need "the disk is removed" virsh_on "$host" detach-disk vm1 vdb --config
need "the unit has that too" wait_for 30 is_saved "$host"
check "its own disk can be enlarged" job "$host" grow-disk vm1 vda 1G
check "both hosts are green" wait_for 40 eval '! job "$host" status vm1 | grep orange'
