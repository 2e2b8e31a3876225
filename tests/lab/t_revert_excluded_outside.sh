# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The VM has a scratch disk outside the unit, which its definition leaves out of snapshots. After a revert, the host that has it starts the VM.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
readonly scratch=/var/lib/libvirt/images/scratch.raw

host=$(vm_host)
need "an image in the default pool" on "$host" truncate -s 16M $scratch
need "the VM gets it" add_device "$host" \
	"<disk type='file' snapshot='no'><driver type='raw' cache='none'/><source file='$scratch'/><target dev='vdb'/></disk>" --persistent
job "$host" snapshot vm1 >/dev/null 2>&1 || { pass "the snapshot is refused"; exit; }
job "$host" revert vm1 --yes 2>&1 | while read -r line; do note "$line"; done
check "the VM runs" wait_for 30 vm_runs_on "$host"
