# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A revert is half done. A restore from an incomplete copy fails, so the revert can still be finished.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"
export VT_STEP_FINE=1

host=$(vm_host)
need "a snapshot" job "$host" snapshot vm1
need "a revert is killed between two files" interrupt_job "$host" "renameat vm1.xml" kill revert vm1 --yes
need "a copy that lacks its image" on "$host" bash -c 'mkdir /srv/wrong && cp "$1/vm1.xml" /srv/wrong/' - "$vm_dir"
need "the restore fails" says 1 'nothing was changed' job "$host" restore vm1 --from /srv/wrong --yes
check "the revert can still be finished" job "$host" revert vm1 --yes
check "the VM can be started" job "$host" start vm1 || note "$(job "$host" status vm1)"
