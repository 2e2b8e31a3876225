# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --qdevice --no-autoboot
# Fencing: vmtwin
# Lease: short
# A host boots alone on a site with a quorum device, BMCs that die with their hosts, and fence_vmtwin as level 2.
# shellcheck source=SCRIPTDIR/lib/lost.sh
. "$test_home/lib/lost.sh"

add_bmcs() {
	local host
	type_commands host1 "$repo/crm-config/examples/lab-fencing.pcs" || return 1
	for host in host1 host2; do
		on host1 bash -c 'pcs stonith level add 1 "$1" "power-$1" && pcs stonith level add 2 "$1" twin' - $host || return 1
	done
}
has_three_votes() { quiet_on "$1" corosync-quorumtool -s | grep -q '^Total votes: *3'; }

need "BMCs are level 1" add_bmcs
need "vm1 is ready" vm1_ready
lab fence-mode "$lab_name" fail
check "the time left is shown" soon_tells host2 status "host1 does not answer and is being fenced, about [0-9]+ s left" &
# host1 would win a tie at the quorum device.
only_the_newest_starts host1 "host2 may have newer data"
wait
check "the log has the time too" tells host2 log "the fencing of host1 ends in [0-9]+ s"
check "a level that fails is no failed fencing" not tells host2 log "fencing of host1 has failed"

lab fence-mode "$lab_name" normal
lab cut "$lab_name" all pair
before=$(shots) starts=$(boots)
need "host1 boots, apart" returns host1
need "it gets no vote" soon_tells host1 status "no quorum without host2"
check "host2 is not lost while it has the vote" says 1 "the quorum device answers" lost host2 --yes
outlast $(($(wait_s) * 1000))
check "nobody is fenced, and the VM stays" test "$(shots) $(boots)" = "$before $starts"
need "vm1 is ready" vm1_ready

reads=$(founds)
need "both hosts lose power" cut_both
lab cut "$lab_name" all witness
need "host1 boots without the quorum device" returns host1
need "it has no quorum" soon_tells host1 status "no quorum without host2"
need "vmtwin lost" says 0 "vm1: running on host1" lost host2 --yes
check "the VM reads back" read_back $((reads + 1))
lab mend "$lab_name" all
returns host2
check "vm1 is ready" vm1_ready
for host in host1 host2; do
	check "$host counts all votes again" wait_for 60 has_three_votes $host
done
lab fence-mode "$lab_name" fail
need "host1 dies with its BMC" dies host1
check "host2 takes over by itself" read_back $((reads + 2)) 180
check "$(verdict)" nothing_lost
