# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lab: --sick-disks
# Lease: short
# Guest: calm
# Afterwards: any state
# The secondary's disk hangs until the guest has gone on without it. A frozen file system blocks the worker itself, in a change of names,
# for longer than lease and monitor last. At last the primary's disk hangs for good, on Pacemaker's coordinator.

# shellcheck source=SCRIPTDIR/lib/sick.sh
. "$test_home/lib/sick.sh"
unharmed() { # WHAT
	need "$1: the guest writes" goes_on 10 60
	need "$1: PRIM and SECOND green" becomes_green
	check "$1: nobody was fenced" nobody_fenced
	check "$1: the VM never stopped" never_stopped
	check "$1: Pacemaker counts no failure" lacks fail-count quiet_on "$primary" crm_mon -1 --failcounts
}
is_blocked() { quiet_on "$1" grep -q '^State:.D' "/proc/$(worker_pid "$1")/status"; } # HOST

need "a limit of 50 s" limit_becomes 50
sick_begins
stall_begin
disk_becomes "$second" hang
check "$second is left behind" wait_for 40 shows "$primary" "$primary +ALONE"
check "the guest writes meanwhile" goes_on 10 30
stall_within "a secondary's hang" 15000
let_run 30
check "status names its disk" shows "$primary" "$second .*its disk has not answered"
check "a standby is refused" says 1 "would be fenced" on "$primary" timeout 60 vmtwin standby "$second"
disk_becomes "$second" well
unharmed "a secondary's hang"

need "the guest rests" on "$primary" virsh suspend vm1
for host in "$second" "$primary"; do
	need "the file system of $host freezes" on "$host" fsfreeze -f /run/disk
	on "$primary" mkdir "$vm_dir/on-$host" &
	check "its worker is blocked" wait_for 10 is_blocked "$host"
	let_run 30
	check "status names its disk" shows "$(other "$host")" "$host .*its disk has not answered"
	on "$host" fsfreeze -u /run/disk
	wait $!
	check "the change has succeeded" test $? = 0
	need "the mirror works again" becomes_mirrored
done
need "the guest goes on" on "$primary" virsh resume vm1
unharmed "blocked workers"

need "the scheduler saves no inputs, as after vmtwin setup" on host1 crm_attribute --name pe-input-series-max --update 0
[ "$(vm_host)" = "$(coordinator)" ] || need "the VM moves" limit_becomes 50
need "it is on Pacemaker's coordinator" are_equal "$(coordinator)" "$(vm_host)"
sick_begins
need "nothing of its disk is in the cache" cache_becomes_cold "$primary"
disk_becomes "$primary" hang
began=$SECONDS
check "a hang without end: status names the limit" wait_for 40 shows "$second" "after 50 s the VM is restarted on the other host"
check "... after which $second takes over" eval 'wait_for $((began + 50 + 40 - SECONDS)) vm_runs_on "$second" && read_back $((reads + 1)) 120'
note "that took $((SECONDS - began)) s"
disk_becomes "$primary" well
check "$(verdict)" nothing_lost
