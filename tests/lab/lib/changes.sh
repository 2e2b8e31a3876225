# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced after lib/test.sh
# A second disk with data, as virt-install makes it, and what the hosts read to back it up.

# shellcheck source=SCRIPTDIR/restore.sh
. "$test_home/lib/restore.sh"
# shellcheck source=SCRIPTDIR/snapshot.sh
. "$test_home/lib/snapshot.sh"

readonly data_image=$vm_dir/data.qcow2

gets_disk_with() { # MIB of data, in 20 GiB
	local host
	host=$(vm_host)
	head -c "$1M" /dev/urandom >"$world/data.raw" && truncate -s 20G "$world/data.raw" &&
		"$repo/tests/guest/make-image" "$world/data.raw" "$world/data.qcow2" &&
		on "$host" cp --sparse=always /run/world/data.qcow2 "$data_image" && rm "$world/data.qcow2" &&
		restarts_with "s|type='raw' cache='none'/><source file='$vm_dir/data.raw'|type='qcow2' cache='none' discard='unmap'/><source file='$data_image'|"
}
# $world/data.raw follows.
guest_changes() { # VALUE OFFSET_KIB LENGTH_KIB
	on_vdb "write -P $1 $2k $3k" && on_vdb flush && qemu-io -f raw -c "write -q -P $1 $2k $3k" "$world/data.raw"
}
backup_has_the_disk() { on "$(second)" vmtwin view vm1 --backup "$@" -- qemu-img compare -f qcow2 -F raw vdb /run/world/data.raw </dev/null; } # [POINT]

kib_read_by() { awk '{ print int($3 / 2) }' "/sys/block/$(basename "$(<"$lab_dir/hosts/$1/loop")")/stat"; } # HOST: from its disk

readonly week_s=$((7 * 86400))

offset_in_image() { # of the guest's byte at MIB
	on "$(vm_host)" qemu-img map -U --output=json "$data_image" |
		jq -e --argjson at $(($1 << 20)) '.[] | select(.start <= $at and $at < .start + .length) | .offset + $at - .start'
}
store_changes() { # HOST MIB TEXT
	printf %s "$3" | on "$1" dd of="$store/data/${data_image##*/}" bs=1 seek="$(offset_in_image "$2")" conv=notrunc,fsync,nocreat status=none
}
# Only that command has the later time.
later() { # SECONDS HOST WORD...
	echo "$1" >"$world/clock.$2"
	on "$2" env LD_PRELOAD=/run/world/clockshift.so vmtwin "${@:3}" </dev/null
}
