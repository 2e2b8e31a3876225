# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by the topics about dirty images, after test.sh
# vm1 gets a second disk as virt-install makes it, and the tests put numbered patterns there.

# shellcheck source=SCRIPTDIR/snapshot.sh
. "$test_home/lib/snapshot.sh"
# shellcheck source=SCRIPTDIR/live.sh
. "$test_home/lib/live.sh"
readonly image=$vm_dir/data.qcow2
export VT_STEP_FINE=1

# The trim is that of mkfs. Each later write allocates a cluster.
gets_lazy_disk() {
	on "$(vm_host)" qemu-img create -q -f qcow2 -o lazy_refcounts=on,preallocation=metadata "$image" 256M &&
		restarts_with "s|type='raw' cache='none'/><source file='$vm_dir/data.raw'|type='qcow2' cache='none' discard='unmap'/><source file='$image'|" &&
		on_vdb "discard 0 256M"
}
put() { on_vdb "write -P $1 $(($1 * 8))M 1M" && on_vdb flush; } # NUMBER
has() { # NUMBER...
	local host number
	host=$(vm_host)
	for number; do
		on "$host" qemu-io -r -U -c "read -q -P $number $((number * 8))M 1M" "$(disk_of "$host" vdb)" || return 1
	done
}
image_is_dirty() { on "$(vm_host)" qemu-img info -U "$image" --output=json | json_says '."dirty-flag"' >/dev/null; }
merge_is_ready() { says 0 "<mirror .*ready='yes'" virsh_on "$1" dumpxml vm1; } # HOST

is_taken_over() { read_back $(($1 + 1)) 300 && becomes_green; } # READS-BEFORE
begins_commit() { virsh_on "$(vm_host)" blockcommit vm1 vdb --active --shallow --wait; }

# The repair on that host runs SCRIPT, in which $real is the real program. It alone names its image in JSON.
slow_down() { # HOST SCRIPT
	on "$1" cp -p /usr/bin/qemu-io /usr/bin/qemu-io.real && on "$1" install /dev/stdin /usr/bin/qemu-io <<-END
		#!/bin/sh
		real=/usr/bin/qemu-io.real
		case \$* in *json:*) $2 ;; esac
		exec \$real "\$@"
	END
}
speed_up() { on "$1" mv /usr/bin/qemu-io.real /usr/bin/qemu-io; } # HOST
# QEMU marks the image with its first allocation, which need not change the data: the snapshot stays sound.
crash_with_dirty_base() {
	on "$1" bash -c 'kill -STOP "$(</run/libvirt/qemu/vm1.pid)" && touch -r "$1" /tmp/time &&
		printf "\1" | dd of="$1" bs=1 seek=79 conv=notrunc,fsync status=none && touch -r /tmp/time "$1"' - "$image" && qemu_dies "$1"
}
