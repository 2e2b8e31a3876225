# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lab: --sick-disks
# Guest: calm
# One host has a hard disk, and the other one an SSD. Neither is called sick: not behind a slow link, beside a view's reader or in a resync.

# shellcheck source=SCRIPTDIR/lib/sick.sh
. "$test_home/lib/sick.sh"
is_silent() { let_run 2 && does_not_show "$primary" "disk of|its disk"; }
stays_silent() { throughout 35 is_silent; }

sick_begins
need "an image" put_cold
need "vmtwin-watch runs" watch_begins
disk_becomes "$second" "slow 8"

need "the link becomes slow" on "$primary" tc qdisc add dev ring0 root tbf rate 1mbit burst 8k latency 200ms
check "that is no sick disk" stays_silent
need "it is fast again" on "$primary" tc qdisc del dev ring0 root

on "$second" vmtwin view vm1 -- timeout 35 sh -c "while dd if=$cold of=/dev/null bs=1M iflag=direct status=none; do :; done" &
check "nor is one that is read for a backup" stays_silent
wait $!

need "a slow resync" on "$primary" vmtwin set vm1 resync_max_mbps=8
need "$second leaves" on "$primary" timeout 120 vmtwin standby "$second"
need "the image is rewritten" put_cold
on "$primary" timeout 200 vmtwin unstandby "$second" >/dev/null &
check "nor is the target of a resync" stays_silent
wait $!
