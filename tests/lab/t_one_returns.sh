# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Lab: --no-autoboot
# After a blackout only one host returns. All that it says leads to `vmtwin lost`, and that one command brings the VM back.
# shellcheck source=SCRIPTDIR/lib/lost.sh
. "$test_home/lib/lost.sh"

host=$(vm_host) reads=$(founds)
dead=$(other "$host")
lab fence-mode "$lab_name" fail
need "both hosts lose power" cut_both
need "only $host boots" returns "$host"
for command in status explain log start; do
	check "$command names the way out" soon_tells "$host" $command "is lost, make sure that it is off.*vmtwin lost $dead"
done
check "it asks first" says 1 "nothing was changed" lost "$dead"
check "so there is no quorum yet" not quorate "$host"
need "vmtwin lost" says 0 "vm1: running on $host" lost "$dead" --yes
check "the VM reads back" read_back $((reads + 1))
check "it can be repeated" says 0 "loses nothing" lost "$dead" --yes
check "$(verdict)" nothing_lost
returns "$dead"
check "vm1 is ready" vm1_ready
