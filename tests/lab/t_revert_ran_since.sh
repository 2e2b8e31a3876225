# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A revert is killed before it has replaced a file. Somebody starts the VM with virsh, and its guest writes. vmtwin must not discard that by itself.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"
export VT_STEP_FINE=1

has_written() { on "$host" qemu-io -r -U -c "read -q -P 3 0 64k" "$overlay"; }

need "the VM gets a second disk" restarts_with ''
host=$(vm_host)
need "a snapshot" job "$host" snapshot vm1
overlay=$(disk_of "$host" vdb)
VT_STEP_PHASE=replacing interrupt_job "$host" '' kill revert vm1 --yes
need "a revert is killed before it changes a file" is_in_phase "$host" replacing
need "the VM is started past the cluster" virsh_on "$host" start vm1
need "its guest writes" eval 'on_vdb "write -P 3 0 64k" && on_vdb flush'
need "it is switched off" virsh_on "$host" destroy vm1
need "the data is there" has_written
check "it stays, since nobody has decided to discard it" throughout 90 has_written || note "$(job "$host" log vm1 -n 12)"
