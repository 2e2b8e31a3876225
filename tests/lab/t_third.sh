# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --third
# Fencing: vmtwin
# A cluster of three nodes. The third one, witness, has no units.

# Far below the ten minutes of the longest lease that a unit can have.
readonly limit_s=180
all_online() { quiet_on host1 timeout 15 crm_mon -1 | grep -q "Online: \[ host1 host2 witness \]"; }
is_fenced() { quiet_on "$1" timeout 15 crm_mon -1 | grep -q "OFFLINE: \[ $2 \]"; } # ASKED HOST
returns() { # WHAT HOST
	check "$1: $2 boots" lab boot "$lab_name" "$2"
	need "$1: all are online" wait_for 120 all_online
	need "$1: green" becomes_green 180
	check "$1: $(verdict)" nothing_lost
}

need "all three are online" wait_for 60 all_online
need "apply keeps the unit off the third" says 0 "resource-discovery=never" on host1 timeout 120 vmtwin-config apply
need "fence_vmtwin is for all three" on host1 timeout 60 pcs stonith update twin pcmk_host_list="host1 host2 witness"
on host1 timeout 60 pcs resource cleanup >/dev/null
need "vm1 is ready" vm1_ready
check "a node without units takes fence_vmtwin" on witness fence_vmtwin -o monitor
check "it may not shut the pair down" says 1 "has no units" on witness vmtwin shutdown --site --dry-run
check "a job finds the other host" says 0 "both hosts power off" on host2 vmtwin shutdown --site --dry-run

starts=$(boots)
check "the third node dies" lab power-cut "$lab_name" witness
check "it is fenced in time" wait_for $limit_s is_fenced host1 witness
check "the VM never stopped" test "$(boots)" = "$starts"
reads=$(founds)
check "the others lose power too" cut_both
for host in host1 host2; do check "$host boots" lab boot "$lab_name" $host; done
need "the VM starts in time without the third node" read_back $((reads + 1)) $limit_s
returns "third node" witness

primary=$(vm_host) second=$(other "$primary") reads=$(founds)
check "the primary dies" lab power-cut "$lab_name" "$primary"
need "the VM reads back in time" read_back $((reads + 1)) $limit_s
check "the log says that nothing is lost" says 0 "nothing is lost" on "$second" vmtwin log vm1
returns primary "$primary"

# Nobody who could fence it has heard of its leases.
primary=$(vm_host) second=$(other "$primary")
check "the third node has no vmtwind" lab service "$lab_name" witness stop vmtwind
check "the secondary dies" lab power-cut "$lab_name" "$second"
check "vmtwind on $primary starts anew" on "$primary" kill -KILL "$(service_pid "$primary" vmtwind)"
need "it is fenced in time" wait_for $limit_s is_fenced "$primary" "$second"
returns secondary "$second"
check "the VM goes on" goes_on 20 90
