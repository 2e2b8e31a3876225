# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lab: --sick-disks
# Guest: calm
# The secondary's disk takes half a second for each request, as a dying one does. The guest crawls, and status says whose disk it waits for.

# shellcheck source=SCRIPTDIR/lib/sick.sh
. "$test_home/lib/sick.sh"
acks() { grep -ac '^ACK ' "$console"; }
is_named() { quiet_on "$primary" vmtwin log vm1 -n 5 | grep "$second.*disk is slow"; }

sick_begins
need "vmtwin-watch runs" watch_begins
disk_becomes "$second" "slow 500"
before=$(acks) began=$SECONDS
check "the log names the slow disk" eval 'wait_for "$(short_or_long 60 900)" is_named || tell_state'
note "the guest has made $(($(acks) - before)) commits in $((SECONDS - began)) s"
check "status says what to do" wait_for 120 shows "$primary" "disk of $second: it is slow.*vmtwin standby $second"
check "the other disk is not blamed" does_not_show "$primary" "disk of $primary"
disk_becomes "$second" well
check "that ends" wait_for 120 does_not_show "$primary" "disk of"
check "the VM never stopped" never_stopped
check "PRIM and SECOND green" becomes_green
