# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# `vmtwin shutdown --site` on a terminal asks first, ends no guest by force, and leaves the UPS alone.

# shellcheck source=SCRIPTDIR/lib/ups.sh
. "$test_home/lib/ups.sh"

answers() { echo "$1" | on host1 timeout 800 script -qefc 'vmtwin shutdown --site' /dev/null; } # ANSWER

for host in host1 host2; do need "$host has a UPS" with_apcupsd $host; done
need "a guest that does not shut down" on host2 virsh create /dev/stdin <<<"$slow_xml"
check "without a yes nothing happens" says 1 'not confirmed' answers ''
check "... to the VM" eval 'goes_on 5 && becomes_green'
answers y >"$world/shutdown.out" 2>&1 &
need "with one the VM is shut down" wait_for 200 not vm_runs_on host1
check "no deadline is announced" lacks 'the guests get|cut the power' with_line 'when they are off' cat "$world/shutdown.out"
let_run "$(short_or_long 10 300)"
check "the other guest still runs" says 0 running on host2 virsh domstate slow
need "it ends" on host2 virsh destroy slow
for host in host1 host2; do
	check "$host powers off" wait_for 200 test -e "$world/off-$host"
	check "... and its UPS is left alone" on $host test ! -e /etc/apcupsd/powerfail
done
