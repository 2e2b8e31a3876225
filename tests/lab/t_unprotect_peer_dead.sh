# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --no-autoboot
# The host on which unprotect runs dies for good, just before it gives the VM back on the other one. Status there must show a way to run the VM.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

host=$(vm_host) second=$(second)
need "$second dies in unprotect" interrupt_job "$second" 'errand release' "$second" unprotect vm1
need "$host goes on alone" wait_for 120 eval 'on "$host" crm_mon -1 | grep -q "OFFLINE: . $second"'
need "status names the job" wait_for 60 job_is "$host" interrupted
advice=$(job_field "$host" command)
check "\`$advice\` works, or names a command for a host that stays away" eval 'said=$(on "$host" $advice 2>&1) || says 0 "run .vmtwin " echo "$said"'
check "else the VM can be protected or started" eval 'denies on "$host" test -e /etc/vmtwin/units/vm1.conf || job "$host" protect vm1 || job "$host" start vm1'
