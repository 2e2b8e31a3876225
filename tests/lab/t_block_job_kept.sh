# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A killed job has left a block job in QEMU. A command that is refused must not end the record, which alone knows of it.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"
export VT_STEP_FINE=1

has_no_block_job() { says 0 '"return":\[\]' virsh_on "$host" qemu-monitor-command vm1 '{"execute":"query-block-jobs"}'; }
is_recorded_or_gone() { ! has_no_record || has_no_block_job || { job "$host" status vm1; false; }; }

host=$(vm_host)
need "a disk outside" on "$host" bash -c 'yes | head -c 8M >/srv/big.raw; virsh -q attach-disk vm1 /srv/big.raw vdb --persistent'
interrupt_job "$host" BlockJobAbort kill import-disk vm1 vdb
need "its import is killed, and QEMU goes on copying" eval '! has_no_record && ! has_no_block_job'
need "the command is typed with a wrong disk" says 1 'nothing was changed' job "$host" import-disk vm1 vdx
check "the copy has a record, or has ended" is_recorded_or_gone
need "the import is finished" job "$host" import-disk vm1 vdb

need "a snapshot" job "$host" snapshot vm1
need "its deletion is killed" interrupt_job "$host" GetBlockJobInfo kill snapshot vm1 --delete
need "a copy that lacks its image" on "$host" bash -c 'mkdir /srv/wrong && cp "$1/vm1.xml" /srv/wrong/' - "$vm_dir"
need "a restore is refused" says 1 'nothing was changed' job "$host" restore vm1 --from /srv/wrong --yes
check "the merge has a record, or has ended" is_recorded_or_gone
check "a move does not reboot the guest" lacks 'moving by a shutdown' with_line vm1 eval 'job "$host" move vm1 2>&1'
