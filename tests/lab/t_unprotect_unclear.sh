# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The image below an overlay was copied back, so the VM would not start. unprotect refuses before it changes anything, or its advice works.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host)
need "Monday's backup" on "$host" qemu-img convert -U -O qcow2 "$image" /srv/data.qcow2
need "an overlay by hand" virsh_on "$host" snapshot-create-as vm1 night --disk-only --atomic --no-metadata --diskspec vda,snapshot=no
need "Tuesday's data" put 2
need "the VM is stopped" job "$host" stop vm1
need "Monday's image is copied back" eval 'on "$host" cp /srv/data.qcow2 "$image" && on "$host" sync "$image"'
said=$(job "$host" unprotect vm1 2>&1) && { fail "unprotect refuses" "$said"; exit; }
note "$said"
if on "$host" crm_resource --resource vm1 --locate >/dev/null 2>&1; then
	pass "the VM is still in the cluster"
else
	check "the advice to add --force works" job "$host" unprotect vm1 --force
fi
