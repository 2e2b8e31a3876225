# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The deletion of a snapshot is killed, and a person cancels the commit that it has left. Nothing has crashed, so the guest needs no restart:
# the VM stays green, moves live, and the same command finishes the job.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host) starts=$(boots)
need "old data" put 1
need "a snapshot" job "$host" snapshot vm1
need "new data" put 2
need "the deletion is killed" interrupt_job "$host" "GetBlockJobInfo vdb" kill snapshot vm1 --delete
need "its commit goes on" wait_for 60 merge_is_ready "$host"
need "... and has marked the image" image_is_dirty
need "a person cancels it" virsh_on "$host" blockjob vm1 vdb --abort
need "a monitor runs" let_run 15
check "status speaks of no crash" lacks 'a crash has left' eval 'job "$host" status vm1; :'
check "the same command finishes the job" says 0 'snapshot is deleted' job "$host" snapshot vm1 --delete
check "the guest was not restarted" are_equal "$starts" "$(boots)"
check "all data is unchanged" has 1 2
