# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A command is typed twice, the second time while the gate still checks the first. Its result must be that of this job, not of an earlier one.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

host=$(vm_host) second=$(second)
need "an earlier job succeeds" job "$host" tune-disks vm1
libvirtd=$(service_pid "$host" libvirtd)
need "libvirt is slow for a moment" on "$host" kill -STOP "$libvirtd"
job "$host" revert vm1 --yes >"$world/first" 2>&1 &
first=$!
need "a revert has its claim" wait_for 20 eval 'on "$host" corosync-cpgtool | grep -qa "vmtwin-hold/vm1"'
(let_run 5 && on "$host" kill -CONT "$libvirtd") &
check "the same command fails, since there is no snapshot" says 1 . job "$second" revert vm1 --yes
wait $first
check "the first one has failed" test $? = 1
