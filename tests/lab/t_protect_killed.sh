# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# protect is killed while QEMU copies a disk. Status must name the job, and delete must not end it without deleting anything.

# shellcheck source=SCRIPTDIR/lib/job_model.sh
. "$test_home/lib/job_model.sh"
export VT_STEP_FINE=1

names_job() { job "$host" status 2>&1 | grep -q 'vmtwin protect vm1'; }

need "an ordinary VM with a disk on another file system" prepare protect copying
host=$(vm_host)
VT_STEP_PHASE=copying interrupt_job "$host" BlockJob kill protect vm1
need "protect is killed while QEMU copies it" test -n "$step"
check "status names the job" wait_for 15 names_job || note "$(job "$host" status 2>&1)"
check "delete does not say that the VM is deleted, while it runs" lacks 'is deleted' with_line vm1 eval 'job "$host" delete vm1 2>&1'
check "protect still finishes its job" job "$host" protect vm1
