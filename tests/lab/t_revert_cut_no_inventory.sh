# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A revert is killed when it has deleted the overlays, and the inventory is damaged. The same command finishes the revert.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

host=$(vm_host)
need "a snapshot" job "$host" snapshot vm1
need "the revert is killed" interrupt_job "$host" "qemu-img create" kill revert vm1 --yes
need "the inventory is damaged" on "$host" truncate -s 100 "$vm_dir/.inventory.json"
check "the same command finishes the revert" job "$host" revert vm1 --yes
