# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A deleted VM is brought back from its backup. The job is killed when the VM runs, and only waits for green. Status must not advise a command
# that takes the guest back to the backup once more.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

need "the VM gets a second disk" restarts_with ''
need "state 1" set_state 1
use_engine borg
back_up
need "the VM is deleted" job host1 delete vm1 --yes
need "its restore is killed at the end" interrupt_job host1 'errand trial' kill restore vm1 --yes
need "the VM runs" wait_for 60 vm_runs_on host1
need "state 2" set_state 2
need "status knows that the job has ended" wait_for 60 not job_is host1 running
advice=$(job_field host1 command)
[ "$advice" = none ] || check "\`$advice\` works" on host1 timeout 300 bash -c "$advice --yes"
check "the guest still has its data" has_state 2
