# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A snapshot's deletion is killed, and its commit stays in QEMU. A move is refused then. A standby must not reboot the guest because of it either.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"
export VT_STEP_FINE=1

host=$(vm_host)
need "a snapshot" job "$host" snapshot vm1
need "its deletion is killed" interrupt_job "$host" GetBlockJobInfo kill snapshot vm1 --delete
need "status knows" wait_for 20 job_is "$host" interrupted
before=$(boots)
check "a standby is refused" says 1 'cannot move live.*vmtwin snapshot vm1 --delete.*nothing was changed' job "$host" standby "$host"
need "the deletion is finished" eval 'job "$host" snapshot vm1 --delete && wait_for 20 job_is "$host" none'
check "the standby works then" job "$host" standby "$host" --live
check "the guest was not restarted" are_equal "$before" "$(boots)"
