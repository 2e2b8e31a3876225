# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# start_after and start_delay: a second VM, app, whose unit says that vm1 is started first. After a failover, and after both hosts have
# lost power, when copies become usable one by one.

# shellcheck source=SCRIPTDIR/lib/app.sh
. "$test_home/lib/app.sh"

delay_s=10
starts_of() { # UNIT: "SECONDS" of its starts, the last one last
	for host in host1 host2; do
		quiet_on "$host" cat "/var/log/vmtwin/$1.log" | grep 'the VM is started'
	done | cut -c1-19 | sort | while read -r at; do date -d "$at" +%s; done
}
in_order() { # app was started the delay after vm1, both since the moment SINCE
	local first second
	first=$(starts_of vm1 | tail -n1)
	second=$(starts_of app | tail -n1)
	[ "$first" -ge "$1" ] && [ "$second" -ge "$1" ] && [ $((second - first)) -ge $((delay_s - 1)) ] && return
	echo "since $1: vm1 was started at $first, app at $second"
	quiet_on host1 tail -n 20 /var/log/vmtwin/app.log /var/log/vmtwin/vm1.log
	quiet_on host2 tail -n 20 /var/log/vmtwin/app.log /var/log/vmtwin/vm1.log
	return 1
}

need "a second unit, applied alone" app_up host1 "start_after = vm1" "start_delay = $delay_s" "stop_tries = 1"
check "the constraint is there" grep -q 'id="order-vm1-app-start_after"' <<<"$(quiet_on host1 cibadmin -Q --scope constraints)"
need "its VM runs" wait_for 120 app_runs
need "it is green" wait_for "$green_limit_s" app_green

since=$(date +%s)
reads=$(founds)
check "both hosts lose power" cut_both
for host in host2 host1; do check "$host boots" lab boot "$lab_name" "$host"; done
check "vm1 reads back" read_back $((reads + 1)) 150 || exit
check "app runs again" wait_for 120 app_runs || exit
check "after the power cut: vm1 first, then app" in_order "$since"
check "PRIM and SECOND green" becomes_green || exit
check "app is green" wait_for "$green_limit_s" app_green || exit

if [ "$(app_host)" != "$(vm_host)" ]; then
	check "both on one host" on host1 timeout 120 vmtwin move app "$(vm_host)"
	check "app is green there" wait_for "$green_limit_s" app_green || exit
fi
primary=$(vm_host)
since=$(date +%s)
reads=$(founds)
check "$primary loses power" lab power-cut "$lab_name" "$primary"
check "vm1 reads back" read_back $((reads + 1)) 150 || exit
check "app runs again" wait_for 120 app_runs || exit
check "after the failover: vm1 first, then app" in_order "$since"
lab boot "$lab_name" "$primary" >/dev/null 2>&1
check "PRIM and SECOND green" becomes_green || exit
check "$(verdict)" nothing_lost

check "app is taken out" on host1 timeout 300 vmtwin-config remove app
check "its constraint too" lacks app quiet_on host1 cibadmin -Q --scope constraints
app_forget
