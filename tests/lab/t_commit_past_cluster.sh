# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A VM with a snapshot is stopped, and then started with virsh. A person merges its overlay by hand, the guest goes on, and the VM is switched
# off. The cluster does not start it on that overlay, which would hide what the guest has written since.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
is_overwritten() { on "$(vm_host)" qemu-io -r -U -c "read -q -P 9 16M 1M" "$(disk_of "$(vm_host)" vdb)"; }

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
need "a snapshot" job "$host" snapshot vm1
need "the VM is stopped" job "$host" stop vm1
need "virsh starts it" virsh_on "$host" start vm1
need "new data" put 2
need "the overlay is merged" virsh_on "$host" blockcommit vm1 vdb --active --pivot
need "the guest overwrites its data" eval 'on_vdb "write -P 9 16M 1M" && on_vdb flush'
need "virsh switches it off" virsh_on "$host" destroy vm1
job "$host" start vm1 >/dev/null 2>&1 || { pass "the start is refused"; exit; }
check "it has the guest's last data" is_overwritten
