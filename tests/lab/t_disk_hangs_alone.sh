# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lab: --sick-disks
# Guest: calm
# The disk of a host that is alone hangs for 45 s, as during a controller's reset. No other host could run the VM, so it waits and goes on.

# shellcheck source=SCRIPTDIR/lib/sick.sh
. "$test_home/lib/sick.sh"
need "a limit that is shorter than the hang" limit_becomes 10
sick_begins
need "$second goes into standby" on "$primary" timeout 120 vmtwin standby "$second"
need "$primary is ALONE" wait_for 30 state_is "$primary" "ALONE green"
stall_begin
disk_becomes "$primary" hang
let_run 45 &
check "status says so" wait_for 30 shows "$primary" "ALONE +orange.*disk has not answered.*the VM waits"
wait $!
disk_becomes "$primary" well
check "the guest writes again" goes_on 20 "$start_limit_s"
stall_within "the hang" 45000
check "the VM never stopped" never_stopped
check "$(verdict)" nothing_lost
check "$second returns" on "$primary" timeout 120 vmtwin unstandby "$second"
tidy
check "PRIM and SECOND green" becomes_green
