# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A planned shutdown waits for a protected guest too. If the UPS runs out meanwhile, its shutdown still ends in time.

# shellcheck source=SCRIPTDIR/lib/ups.sh
. "$test_home/lib/ups.sh"
# shellcheck source=SCRIPTDIR/lib/app.sh
. "$test_home/lib/app.sh"

for host in host1 host2; do need "$host has a UPS" with_apcupsd $host; done
need "a guest that does not shut down" on host2 virsh create /dev/stdin <<<"$slow_xml"
need "a protected one, which has 20 s in other stops" eval 'app_up host1 "stop_tries = 4" && wait_for 120 app_runs && wait_for 120 app_green'
at=$(app_host)
echo y | on host1 timeout 400 script -qefc 'vmtwin shutdown --site' /dev/null >"$world/shutdown.out" 2>&1 &
need "vm1 is shut down" wait_for 200 not vm_runs_on host1
let_run 40
check "the protected guest still runs" app_runs_on "$at"
on host1 timeout 200 vmtwin shutdown --site --within 1min </dev/null >"$world/ups.out" 2>&1 &
for host in host1 host2; do
	check "$host powers off for the UPS" wait_for 70 test -e "$world/off-$host"
	check "... which is told to cut the power" wait_for 15 on $host test -e /etc/apcupsd/powerfail
done
