# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --token 3000
# A restart is killed. A person stops the VM on the other host, which has the previous release. vmtwin must not start it by itself.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"

need_previous_release
new=$(vm_host) old=$(second)
need "$old gets the previous release" eval 'gets_release "$old" "$previous" && becomes_green'
need "a restart is killed" interrupt_job "$new" target-role kill restart vm1
need "the VM is stopped on $old" job "$old" stop vm1
check "it stays off" throughout 90 domain_is_off || note "$(job "$new" log)"
