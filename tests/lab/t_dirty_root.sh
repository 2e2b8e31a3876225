# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The site's QEMU runs as root, which permissions do not hold back. A dirty image that the start could not repair is read-only for it too.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

qemu_is_root() { # HOST
	on "$1" bash -c 'sed -i "/^user\b/d; /^group\b/d" "$0" && printf "user = \"root\"\ngroup = \"root\"\n" >>"$0" && kill "$(</run/lab/libvirtd.pid)"' \
		/etc/libvirt/qemu.conf && let_run 3 && wait_for 60 virsh_on "$1" uri
}
repairs_fail() { # HOST
	on "$1" cp -p /usr/bin/qemu-io /usr/bin/qemu-io.real && on "$1" install /dev/stdin /usr/bin/qemu-io <<-'END'
		#!/bin/sh
		case $* in *json:*) exit 1 ;; esac
		exec /usr/bin/qemu-io.real "$@"
	END
}

for host in host1 host2; do
	need "$host runs QEMU as root" qemu_is_root $host
	need "... and cannot repair" repairs_fail $host
done
need "a disk as virt-install makes it" gets_lazy_disk
host=$(vm_host) reads=$(founds)
need "old data" put 1
need "a snapshot" job "$host" snapshot vm1
need "new data" put 2
need "a commit" begins_commit
need "QEMU dies" qemu_dies "$host"
need "the VM starts nevertheless" eval 'read_back $((reads + 1)) 120 && is_quiet'
need "status names the image" is_named "left $image dirty"
check "a commit by hand is refused" not virsh_on "$(vm_host)" blockcommit vm1 vdb --active --wait --pivot
need "the guest writes to another place" put 3
check "all data is unchanged" has 1 2 3
