# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Lab: --no-autoboot
# Afterwards: any state
# A host has died during protect, and keeps that record. It must not hide the record of a half-done revert, which keeps a mixture from starting.

# shellcheck source=SCRIPTDIR/lib/job_model.sh
. "$test_home/lib/job_model.sh"

need "an ordinary VM" prepare protect
host=$(vm_host) second=$(second)
need "$second loses its power during protect" interrupt_job "$host" 'vmtwin adopt' "$second" protect vm1
need "the VM is protected" eval 'wait_for 200 vm_runs_on "$host" && lab boot "$lab_name" "$second" && becomes_green 240'
check "no job is half done" wait_for 20 job_is "$host" none
need "a snapshot" job "$host" snapshot vm1
export VT_STEP_FINE=1
need "the power fails between two files of a revert" interrupt_job "$host" "renameat vm1.xml" "$host" revert vm1 --yes
# A host that boots before it is fenced would be switched off again.
need "$second has the unit" wait_for 200 state_is "$second" ALONE
need "$host returns" eval 'lab boot "$lab_name" "$host" && wait_for 200 explains "$second" "^state: PRIM" && becomes_mirrored'
check "status names the revert" wait_for 20 shows "$second" 'vmtwin revert vm1' || note "$(job "$second" status vm1)"
need "a copy that lacks its image" on "$second" bash -c 'mkdir /srv/wrong && cp "$1/vm1.xml" /srv/wrong/' - "$vm_dir"
need "a restore fails" says 1 'nothing was changed' job "$second" restore vm1 --from /srv/wrong --yes
check "a record still keeps the mixture from starting" says 1 'half done' job "$second" start vm1
