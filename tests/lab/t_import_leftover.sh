# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The import of a disk is killed, and QEMU ends before it is finished. The partial copy goes with the record, unless the VM may
# have switched to it.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"
export VT_STEP_FINE=1

host=$(vm_host)
need "a disk outside" on "$host" bash -c 'yes | head -c 8M >/srv/big.raw; virsh -q attach-disk vm1 /srv/big.raw vdb --persistent'
VT_STEP_PHASE=copying interrupt_job "$host" GetBlockJobInfo kill import-disk vm1 vdb
need "its import is killed while it copies" is_in_phase "$host" copying
need "the VM is restarted, which ends the copy" job "$host" restart vm1 --force
need "the next one is killed at the switch" interrupt_job "$host" BlockJobAbort kill import-disk vm1 vdb
check "the first copy has gone" are_equal "$vm_dir/big.raw" "$(on "$host" find "$vm_dir" -name 'big*')"
need "the VM is restarted again" job "$host" restart vm1 --force
check "the same command finishes the import" says 0 "has left $vm_dir/unused/big.raw" job "$host" import-disk vm1 vdb
need "there is no record" has_no_record
check "the unit has one copy beside that" are_equal "$(disk_of "$host" vdb)" "$(on "$host" find "$vm_dir" -maxdepth 1 -name 'big*')"
