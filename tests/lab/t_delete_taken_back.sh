# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Lab: --no-autoboot
# Afterwards: any state
# A deletion is killed before it touches a file, and the other host dies. The VM can be started. That host's old record is not believed later.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

host=$(vm_host) second=$(second)
VT_STEP_PHASE=leaving interrupt_job "$host" 'target-role' kill delete vm1 --yes
need "the deletion is killed, and has stopped the VM" eval '[ -n "$step" ] && wait_for 60 domain_is_off'
need "the other host dies" lab power-cut "$lab_name" "$second"
need "this one goes on alone" wait_for 120 eval 'on "$host" crm_mon -1 | grep -q "OFFLINE: . $second"'
check "a start would harm no data, and works" job "$host" start vm1
check "... and takes the deletion back" is_unrecorded_on "$host"
need "the VM runs" wait_for 60 vm_runs_on "$host"
need "the other host returns" eval 'lab boot "$lab_name" "$second" && becomes_green'
check "status does not advise to delete the VM" throughout 10 does_not_show "$host" 'vmtwin delete'
check "the VM can be snapshot" job "$host" snapshot vm1
check "... and moved" job "$host" move vm1
