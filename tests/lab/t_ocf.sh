# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# The upstream ocf-tester on both agents, against the real vmtwind and libvirt.

reads=$(founds)
host=$(vm_host)
check "disable the VM" on host1 timeout 100 pcs resource disable vm1 --wait=90
check "it has stopped" domain_is_off
check "maintenance mode" maintenance true
# The other host first: then the data here may be used alone, and promoting needs nobody.
check "stop by hand on $(other "$host")" agent "$(other "$host")" mirror vm1 stop
check "demote by hand" agent "$host" mirror vm1 demote
check "stop by hand" agent "$host" mirror vm1 stop
mkdir -p "$build/lab-logs"
# The tree may be where a host has something of its own (/tmp): the hosts get a copy.
(cd "$repo" && cp -r --parents ocf-tester tests/lib "$world/")
out=$(on "$host" timeout 400 /run/world/ocf-tester/in-host vm1 vm1 2>&1)
rc=$?
echo "$out" >"$build/lab-logs/ocf-tester.txt"
while read -r verb what; do
	case $verb in
	ok) pass "$what" ;;
	FAILED) fail "$what" ;;
	skip) skip "$what" ;;
	esac
done <<<"$out"
check "in-host ends well (build/lab-logs/ocf-tester.txt)" test $rc = 0
for at in "$host" "$(other "$host")"; do
	check "start by hand on $at" agent "$at" mirror vm1 start
done
check "end of maintenance" maintenance false
on host1 timeout 60 crm_resource --refresh >/dev/null 2>&1
check "enable the VM" on host1 timeout 60 pcs resource enable vm1
check "the VM reads back" read_back $((reads + 1)) 120
check "PRIM and SECOND green" becomes_green
check "$(verdict)" nothing_lost
