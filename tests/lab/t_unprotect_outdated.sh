# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# unprotect is refused for a VM with a snapshot, also on a host whose copy is too old to have that.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

host=$(vm_host) second=$(second)
need "the data link is cut" drop_ports "$data_ports"
need "$second is outdated" wait_for 90 explains "$host" '^state: ALONE'
need "a snapshot" job "$host" snapshot vm1
check "unprotect is refused on $host" says 1 'it has a snapshot.*nothing was changed' job "$host" unprotect vm1
check "... and on $second" says 1 'it has a snapshot.*nothing was changed' job "$second" unprotect vm1
