# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# VMs that run without the cluster: a unit's VM that `virsh start` has started, and VMs that are in no unit.

job() { on "$1" timeout 300 vmtwin "${@:2}"; } # HOST WORDS...
create() { # HOST NAME
	on "$1" virsh -q create --paused /dev/stdin <<<"<domain type='qemu'><name>$2</name><memory>32768</memory><os><type>hvm</type></os></domain>"
}
strays() {
	job "$second" stop vm1 && on "$first" virsh -q start vm1 && read_back $((reads + 1)) &&
		wait_for 20 shows "$second" "running.*was started on $first past the cluster.*vmtwin start vm1"
}
unmentioned() { lacks 'not protected' with_line '^UNIT ' job "$1" status; }

first=$(vm_host) second=$(other "$first") reads=$(founds) name="Bob's & PC"

need "vm1 is started past the cluster, and status says so" strays
reads=$(founds)
check "no host is green" does_not_show "$first" ' green '
check "standby is refused" says 1 "past the cluster.*vmtwin start vm1.*nothing was changed" job "$second" standby "$first"
check "so is a move" says 1 "past the cluster" job "$first" move vm1 --restart
check "start takes it over" says 0 "vm1: running on $first" job "$second" start vm1
check "green" becomes_green
check "no start has failed" test "$(failcount "$first" vm1)" = 0
check "the guest has not been restarted" test "$(founds)" = "$reads"

check "no VM is called unprotected" unmentioned "$first"
need "a VM that is in no unit" create "$first" "Bob's &amp; PC"
for host in host1 host2; do
	check "status on $host names it" wait_for 20 says 0 "not protected, and running only on $first: $name;" job "$host" status
	check "so does standby --dry-run" says 0 "not protected, and stay on $first: $name" job "$host" standby "$first" --dry-run
done
check "so does JSON" says 0 "^$name\$" jq -r '.hosts[1].running_unprotected.names[]' <<<"$(job "$second" status --json)"
check "the other host's standby does not" lacks 'not protected' job "$first" standby "$second" --dry-run
said=$(job "$second" standby "$first" 2>&1)
check "standby does not allow a reboot" grep "still run there: $name\. Shut them down" <<<"$said"
check "it reports the VM's arrival once" test "$(grep -c "vm1: running on $second" <<<"$said")" = 1
check "unstandby" job "$first" unstandby
on "$first" virsh -q destroy "$name"
check "when it has ended, it is not named" wait_for 20 unmentioned "$second"

first=$second second=$(other "$first")
need "vm1 is started past the cluster again" strays
reads=$(founds)
check "stop shuts it down" says 0 "vm1: off" job "$second" stop vm1
check "it is off" not vm_runs_on "$first"
check "start" job "$first" start vm1
check "the guest reads back" read_back $((reads + 1))
check "$(verdict)" nothing_lost
check "green" becomes_green
