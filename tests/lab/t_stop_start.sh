# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Clean stops: of the resources, and of the whole cluster in either order; then both start again.

stop_host() { lab service "$lab_name" "$1" stop pacemaker && lab service "$lab_name" "$1" stop corosync; }
start_host() { lab service "$lab_name" "$1" start corosync && lab service "$lab_name" "$1" start pacemaker; }
mounts_of() { on "$1" grep -c " $vm_dir fuse" /proc/self/mounts; }
unmounted() { [ "$(mounts_of host1) $(mounts_of host2)" = "0 0" ]; }
both_green() { [[ "$(state_of host1) $(state_of host2)" =~ ^(PRIM|SECOND)\ green\ uptodate\ (PRIM|SECOND)\ green\ uptodate$ ]]; }

reads=$(founds)
check "disable the VM" on host1 timeout 60 pcs resource disable vm1 --wait=50
check "it has stopped" domain_is_off
check "the mirror stays green" throughout 3 is_mirrored
check "status shows PRIM and SECOND green" wait_for 30 both_green
check "status says that the VM is off, and how to start it" says 1 "vmtwin start vm1" on host1 timeout 15 vmtwin status vm1
check "so does explain" says 0 "the VM: off: vm1 is set to stay off" on host1 timeout 15 vmtwin explain vm1
check "both hosts hold the same bytes" stores_equal
check "disable the mirror" on host1 timeout 60 pcs resource disable vm1-mirror-clone
check "nothing is mounted any more" wait_for 60 unmounted
check "explain names the cause" wait_for 30 says 4 "pcs resource enable vm1-mirror-clone" on host1 timeout 15 vmtwin explain vm1
check "the empty directory can't be written" says fail 'not permitted|read-only' on host1 touch "$vm_dir/stray"
check "enable both" on host1 timeout 60 pcs resource enable vm1-mirror-clone vm1
check "the VM reads back" read_back $((reads + 1)) || exit
check "$(verdict)" nothing_lost
check "PRIM and SECOND green" becomes_green || exit

orders=("primary secondary")
[ "$VT_SOAK" = no ] || orders+=("secondary primary")
for order in "${orders[@]}"; do
	reads=$(founds)
	primary=$(vm_host) || exit
	second=$(other "$primary")
	[ "${order%% *}" = primary ] && hosts="$primary $second" || hosts="$second $primary"
	for host in $hosts; do
		check "the cluster on $host stops ($order)" stop_host "$host"
	done
	for host in $hosts; do
		start_host "$host"
	done
	check "both started: the VM reads back" read_back $((reads + 1)) 120 || exit
	check "$(verdict)" nothing_lost
	check "PRIM and SECOND green" becomes_green || exit
done
