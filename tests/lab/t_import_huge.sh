# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A disk of more than 15T is not preallocated, because ext4 could not hold the file. That holds for one attached with --config too.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

# qemu-img is ended at once, or it would write 2.5 GiB of tables.
copy_options() {
	on "$host" bash -c 'exec 3< <(exec vmtwin import-disk vm1 vdb 2>&1)
		until maker=$(pgrep -f "^/usr/bin/qemu-img convert") || ! kill -0 $! 2>/dev/null || ((SECONDS > 120)); do sleep 0.02; done
		[ -z "$maker" ] || { ps -ww -o args= -p "$maker"; kill "$maker"; }; cat <&3'
}

host=$(vm_host)
need "a thin disk of 17T" on "$host" qemu-img create -q -f qcow2 /srv/huge.qcow2 17T
need "it is attached" virsh_on "$host" attach-disk vm1 /srv/huge.qcow2 vdb --subdriver qcow2 --config
check "its copy is not preallocated" says 0 'preallocation=off|is in the unit now' copy_options
