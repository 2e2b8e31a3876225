# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --token 3000
# A host returns with the previous release while a snapshot's deletion begins. The power fails, and that host takes over, deletes the snapshot,
# and makes a new one. The old record must not make vmtwin delete that one.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"

has_snapshot() { on "$new" test -e "$vm_dir/vmtwin-snapshot/time"; }

need_previous_release
new=$(vm_host) old=$(second)
need "a snapshot" job "$new" snapshot vm1
cp "$build/lab-tools/step.so" "$world/"
on "$new" env LD_PRELOAD=/run/world/step.so VT_STEP=1 VT_STEP_FILE=/run/world/step VT_STEP_PHASE=merging VT_STEP_FINE=1 \
	vmtwin snapshot vm1 --delete >/dev/null 2>&1 </dev/null &
need "its deletion is recorded, and stands still" wait_for 60 test -s "$world/step"
need "$old goes into standby" eval 'on "$new" crm_standby --node "$old" -v on && wait_for 60 state_is "$new" "ALONE green" && on "$new" timeout 120 crm_resource --wait'
need "it returns with the previous release" eval 'replace_programs "$old" "$previous" && on "$old" sync -f /usr/libexec/vmtwin &&
	on "$new" crm_standby --node "$old" -D && becomes_mirrored'
need "the power fails" lab power-cut "$lab_name" "$new"
need "$old takes over" eval 'wait_for 200 vm_runs_on "$old" && becomes_mirrored'
need "it finishes the deletion" job "$old" snapshot vm1 --delete
need "a new snapshot" job "$old" snapshot vm1
need "both hosts are green" becomes_green
need "the VM moves back" job "$old" move vm1
check "the new snapshot stays" throughout 90 has_snapshot || note "$(job "$new" log vm1 -n 12)"
