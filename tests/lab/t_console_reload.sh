# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The console's page is loaded again while one of its jobs runs. The job goes on, the new page shows it, and can follow or finish it.

# shellcheck source=SCRIPTDIR/lib/console.sh
. "$test_home/lib/console.sh"
# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"
# shellcheck source=SCRIPTDIR/lib/job_model.sh
. "$test_home/lib/job_model.sh"

host=$(vm_host) found=$(founds)
need "a snapshot" job "$host" snapshot vm1
need "vmtwin-watch" watch_begins
browser_start
visit "$(second)"
need "the revert will have to wait" hold_records "$host"
need "it is begun by clicks" eval 'page open vm1 && page ask "Revert: vm1, unnamed" && page type vm1 && page press "#run"'
need "it has stopped the VM" wait_for 60 is_in_phase "$host" replacing
visit "$(second)"
check "the new page says that the VM is off" page sees .headline '1 VM off for a job'
check "... and why" page sees .job "Under way.*vmtwin revert vm1.* runs on $host"
looks_well job-runs
need "it follows the job" page ask "Follow: vm1"
need "the revert may go on" release_records "$host"
check "... and has its result" dialog_runs "vmtwin follow vm1" "is as it was"
need "the guest is back" read_back $((found + 1))
check "the page is calm again" page sees .headline '^Safe$'

need "a revert is killed before it changes a file" interrupt_job "$host" "virsh" kill revert vm1 --yes
check "the page names it" page sees .job 'Half done.*revert is half done'
looks_well job-half-done
check "a click takes it back" clicks "Take back: vm1" "vmtwin start vm1"
check "the VM is safe" page sees .headline '^Safe$'

need "an ordinary VM with a disk on another file system" prepare protect copying
host=$(vm_host)
VT_STEP_FINE=1 VT_STEP_PHASE=copying interrupt_job "$host" BlockJob kill protect vm1
need "protect is killed before there is a unit" test -n "$step"
visit "$host"
check "the page names that job too" page sees .job 'Half done.*protection is half done'
looks_well job-without-unit
check "a click finishes it" clicks "Finish: vm1" "vmtwin protect vm1"
