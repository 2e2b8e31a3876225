# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# One of two networks is gone. The next fault of the other one fences a host, so somebody is told.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"
# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"

data_takes() { quiet_on host1 vmtwin status vm1 --json | json_says --argjson ring "$1" 'all(.units[0].hosts[]; .ring == $ring)'; } # RING
lossy() {
	on host2 nft 'add table inet lossy; add chain inet lossy in { type filter hook input priority 0; }
		add rule inet lossy in iifname ring0 numgen random mod 100 < 5 drop'
}

need "alerts are set up" alerts_begin
need "vmtwin-watch runs" watch_begins
need "the spare network breaks" lab cut "$lab_name" ring1 host2
check "an alarm is sent" wait_for 75 sent 'ALARM.*a network has failed'
check "status says so" says 1 'network of host1: ring 1 to host2 .* is down' on host1 vmtwin status
check "the unit is still green" is_green
check "the check for Nagios warns" says 1 'WARNING.*ring 1' on host1 vmtwin status --nagios
check "a metric has it" says 0 '^vmtwin_spare_failed.*part="network".* 1$' on host2 vmtwin metrics
check "the log says so" says 0 'ring 1 to host2' on host1 vmtwin log vm1
need "it is repaired" lab mend "$lab_name" ring1
check "status is calm again" wait_for 30 on host1 vmtwin status

need "the data takes the first network" data_takes 0
need "that loses packets" lossy
# Corosync may also give the ring up for a moment.
check "status says so" wait_for 150 says 1 'ring 0 .* (loses packets|keeps failing)' on host1 vmtwin status
check "the data moves to the other one" wait_for 60 data_takes 1
need "the losses end" on host2 nft delete table inet lossy
check "the guest goes on" goes_on 10
