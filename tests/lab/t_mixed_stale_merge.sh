# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --token 3000
# The power fails in a snapshot's deletion, and the previous release takes over, finishes it, and makes a new snapshot. The old record must not
# make vmtwin delete that one.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"
export VT_STEP_FINE=1

has_snapshot() { on "$new" test -d "$vm_dir/vmtwin-snapshot"; }

need_previous_release
new=$(vm_host) old=$(second)
need "$old gets the previous release" eval 'gets_release "$old" "$previous" && becomes_green'
need "a snapshot" job "$new" snapshot vm1
need "the power fails in its deletion" interrupt_job "$new" GetBlockJobInfo "$new" snapshot vm1 --delete
need "$old takes over" eval 'wait_for 200 vm_runs_on "$old" && becomes_mirrored'
need "it finishes the deletion" job "$old" snapshot vm1 --delete
need "a new snapshot" job "$old" snapshot vm1
need "both hosts are green" becomes_green
need "the VM moves back" job "$old" move vm1
check "the new snapshot stays" throughout 90 has_snapshot || note "$(job "$new" log vm1 -n 12)"
