# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --no-autoboot
# Two hosts without a third vote. One that boots alone starts the VM if it has the newest data, and only then.
# shellcheck source=SCRIPTDIR/lib/lost.sh
. "$test_home/lib/lost.sh"

need "the hosts wait $start_alone_s s" hosts_wait_briefly
old=$(vm_host)
new=$(other "$old")
only_the_newest_starts "$old" "no quorum without $new: switch it on"

reads=$(founds)
need "$new shuts down in order" each "$new" stop pacemaker corosync
on "$new" sync -f /var/lib
need "and boots" power_cycle "$new"
need "the VM starts by itself once more" read_back $((reads + 1)) 180
check "$(verdict)" nothing_lost

# By a wrong word of the operator each host takes its copy for the newest, and they do not hear each other.
need "$new dies" dies "$new"
need "$old boots" returns "$old"
need "it has no quorum" soon_tells "$old" status "vmtwin lost $new"
need "it is forced" says 0 "vm1: running on $old" lost "$new" --yes
need "$old dies" dies "$old"
lab cut "$lab_name" all pair
before=$(shots)
need "both boot, apart" eval 'returns "$new" && returns "$old"'
need "$old starts alone, and fences $new" wait_for 120 is_off "$new"
need "the VM runs" wait_for 120 vm_runs_on "$old"
need "$new boots again" returns "$new"
need "it waits" soon_tells "$new" status "no quorum without $old: switch it on"
check "and says why" tells "$new" log "switched off soon after it last started alone"
outlast $((3 * start_alone_s * 1000))
check "it does not shoot back" test "$(shots)" = $((before + 1))
check "the VM still runs" vm_runs_on "$old"
