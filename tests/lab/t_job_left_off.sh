# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# An interrupted job has switched the VM off. Another job that does not start it must not make status forget that.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

runs_or_is_named() { vm_runs_on "$host" || ! has_no_record || { job "$host" status vm1; echo "exit $?"; false; }; }
interrupt_revert() {
	rm -f "$world/steps"
	job "$host" start vm1 && interrupt_job "$host" virsh kill revert vm1 --yes && wait_for 60 shows "$host" 'revert of vm1 is not finished'
}

host=$(vm_host)
need "a snapshot" job "$host" snapshot vm1
need "a revert is killed when it has switched the VM off" interrupt_revert
need "the disks are checked" job "$host" repair-disks vm1
check "the VM runs, or its job is still half done" runs_or_is_named

need "a revert is killed there again" interrupt_revert
need "a copy that lacks its image" on "$host" bash -c 'mkdir /srv/wrong && cp "$1/vm1.xml" /srv/wrong/' - "$vm_dir"
need "a restore is refused" says 1 'nothing was changed' job "$host" restore vm1 --from /srv/wrong --yes
check "after that too, the VM runs or its job is still half done" runs_or_is_named
