# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The import of an empty, preallocated disk with libvirt's default cache either fits on the other host or is refused.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

host=$(vm_host) peer=$(other "$host")
need "an image as from virt-install" on "$host" qemu-img create -q -f qcow2 -o lazy_refcounts=on,preallocation=metadata /srv/vdb.qcow2 290M
need "it is attached" virsh_on "$host" attach-disk vm1 /srv/vdb.qcow2 vdb --subdriver qcow2 --persistent
need "50 MiB are free on $peer" on "$peer" bash -c 'sync -f /srv; fallocate -l $(($(stat -f -c "%a * %S" /srv) - 50 * 1048576)) /srv/ballast'
note "$(job "$host" import-disk vm1 vdb 2>&1 | tail -n 2)"
check "$peer has not been filled" on "$peer" bash -c 'df -m /srv; (($(stat -f -c %a /srv) > 0))'
on "$peer" rm /srv/ballast
