# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# set is killed when both unit files have the new value, and the cluster has not. Status must not be silent about that.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

is_named_or_done() { vm_runs_on host2 || ! job host1 status vm1 >/dev/null || ! job_is host1 none; }

VT_STEP_AFTER='errand set on host2' interrupt_job host1 'errand set on host1' kill set vm1 prefer=host2
need "it is killed after its second errand" test -n "$step"
need "both files have the value" wait_for 20 on_both grep -q 'prefer *= *host2' /etc/vmtwin/units/vm1.conf
check "status names the job, or the VM moves" wait_for 30 is_named_or_done || note "$(job host1 status vm1; job host1 log)"
