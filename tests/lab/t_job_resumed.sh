# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# vmtwin finishes an interrupted job by itself if that needs no decision. It discards nothing that the guest may have written since.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"
export VT_STEP_FINE=1

kill_at() { rm -f "$world/steps" && interrupt_job "$host" "$1" kill "${@:2}"; } # STEP WORD...
is_off() { not vm_runs_on host1 && not vm_runs_on host2; }

need "the VM gets a second disk" restarts_with ''
host=$(vm_host) second=$(second)
need "state 1" set_state 1
need "a snapshot" job "$host" snapshot vm1
need "state 2" set_state 2

need "a revert is killed before it changes a file" kill_at virsh revert vm1 --yes
check "status names it" wait_for 30 shows "$second" 'revert is half done; to finish it, run `vmtwin revert vm1`. `vmtwin start vm1` takes it back'
check "vmtwin does not go on by itself" says 1 'no job that vmtwin may finish' job "$host" finish vm1
need "a start takes it back" job "$second" start vm1
check "... with the newer state, and without a record" eval 'has_state 2 && has_no_record'

need "a revert is killed between two files" kill_at "renameat vm1.xml" revert vm1 --yes
need "a person stops the VM" job "$second" stop vm1
check "vmtwin finishes the revert" wait_for 120 has_no_record
check "... and logs that" says 0 'vmtwin revert vm1. was interrupted, and goes on' job "$second" log vm1
check "... but leaves the VM off" is_off
need "the VM is started" job "$second" start vm1
check "... with the snapshot's state" has_state 1

need "state 3" set_state 3
reads=$(founds)
rm -f "$world/steps"
need "the power fails in the snapshot's deletion" interrupt_job "$host" GetBlockJobInfo "$host" snapshot vm1 --delete
need "the VM is taken over" read_back $((reads + 1)) 300
check "the other host finishes the deletion" wait_for 180 eval 'has_no_snapshot && has_no_record'
check "... with the newest state" has_state 3
check "status shows no job" wait_for 30 job_is "$second" none
