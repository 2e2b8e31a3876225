# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A backup runs on the second host while a revert runs on the first. Status says that follow shows the revert, so it must, on either host.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

host=$(vm_host) second=$(second)
use_engine borg
need "a snapshot" job "$host" snapshot vm1
need "the repository is slow" on "$second" sed -i '1a case "$*" in *create*) touch /run/world/slow; while [ -e /run/world/slow ]; do sleep 0.2; done ;; esac' /usr/local/bin/borg
job "$second" backup vm1 >/dev/null 2>&1 &
need "a backup runs" wait_for 60 test -e "$world/slow"
need "the revert will have to wait" hold_records "$host"
job "$host" revert vm1 --yes >/dev/null 2>&1 &
need "status names follow" wait_for 30 shows "$second" 'revert is under way.*vmtwin follow vm1'
check "follow shows the revert" says 124 'vmtwin revert vm1. runs' on "$second" timeout 3 vmtwin follow vm1
release_records "$host"
rm "$world/slow"
wait
