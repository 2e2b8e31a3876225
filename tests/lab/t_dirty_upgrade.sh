# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Lab: --token 3000
# Both hosts have release 0.5.0. The power fails at the end of a merge, and that release starts the VM on its dirty base. Then the hosts are
# upgraded, and the merge is finished. All that the guest has flushed is still there.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"

need_previous_release
need "a disk as virt-install makes it" gets_lazy_disk
for host in host2 host1; do
	need "$host gets the previous release" eval 'gets_release "$host" "$previous" --live && becomes_green'
done
host=$(vm_host) reads=$(founds)
need "old data" put 1
need "a snapshot" job "$host" snapshot vm1
need "new data" put 2
need "the power fails in the merge" interrupt_job "$host" "BlockJobAbort vdb" "$host" snapshot vm1 --delete
need "the VM is taken over" is_taken_over "$reads"
need "... on a dirty base" image_is_dirty

host=$(vm_host) reads=$(founds)
need "the other host is upgraded" eval 'gets_release "$(other "$host")" "$build/tree" && becomes_green'
need "the VM's host is upgraded" eval 'gets_release "$host" "$build/tree" --restart && is_taken_over "$reads"'
check "the base is repaired" not image_is_dirty
check "the merge is finished" says 0 'snapshot is deleted' job "$host" snapshot vm1 --delete
need "the guest writes to another place" put 3
check "all data is unchanged" has 1 2 3
check "$(verdict)" nothing_lost
