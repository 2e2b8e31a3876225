# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by the topics about sick disks, after test.sh
# A host's only disk with a bad sector, a hang or slowness (tests/tools/sick-disk.c, "# Lab: --sick-disks"), or dead. $primary and $second are the hosts.

# shellcheck source=SCRIPTDIR/../../lib/sector.sh
. "$repo/tests/lib/sector.sh"
readonly cold=data.raw sector=$((20 << 20))

sick_begins() {
	need "vm1 is ready" vm1_ready
	primary=$(vm_host) || exit
	second=$(other "$primary") starts=$(boots) reads=$(founds) fencings=$(shots)
}
disk_becomes() { health_line "$2" 1<>"$lab_dir/hosts/$1/health"; } # HOST HEALTH
# As on a host whose guests need its memory: whatever a program reads next has to come from the disk.
cache_becomes_cold() { # HOST
	on "$1" bash -c 'sync -f /run/disk && for place in /etc /usr /run/disk; do mount --options-source= -o remount $place || exit; done' &&
		blockdev --flushbufs "$(cat "$lab_dir/hosts/$1/loop")"
}
disk_is_well() { ! grep -v '^well' "$lab_dir/hosts/$1/health"; }    # HOST
spoil_file() { on "$1" xfs_io -r -c fiemap "$store/data/$2" | bad_lines "${@:3}" >"$lab_dir/hosts/$1/health"; } # HOST FILE OFFSET...
shows() { quiet_on "$1" timeout 15 vmtwin status vm1 | grep -E "$2"; } # HOST PATTERN
nobody_fenced() { [ "$(shots)" = "$fencings" ] || ! story; }

# An image beside the VM's, which is seldom read and never written. $world/$cold has the same bytes.
put_cold() { head -c 32M /dev/urandom >"$world/$cold" && on "$primary" dd if="/run/world/$cold" of="$vm_dir/$cold" bs=1M oflag=direct conv=fsync status=none; }
# The sector at $sector of that image goes bad.
spoil() { # HOST
	spoil_file "$1" $cold $sector &&
		says 1 'Input/output error' on "$1" dd if="$store/data/$cold" of=/dev/null bs=4k skip=$((sector / 4096)) count=1 iflag=direct
}
# Through the mount, as QEMU reads it for its guest, or from the store.
reads_sector() { # HOST DIRECTORY
	on "$1" dd if="$2/$cold" bs=4k skip=$((sector / 4096)) count=1 iflag=direct status=none | cmp -n 4096 - "$world/$cold" 0 $sector
}

disk_hangs() { disk_becomes "$1" hang && let_run "$2" && disk_becomes "$1" well; } # HOST SECONDS
never_stopped() { [ "$(boots)" = "$starts" ] || { echo "the guest was restarted"; story; return 1; }; }
story() { quiet_on "$primary" timeout 15 vmtwin log vm1 -n 25; }

# Every operation fails. The lab's programs are on the machine's disk, so their loader is first copied to the host's.
disk_dies() { # HOST
	on "$1" bash -c 'touch "$(realpath /lib64/ld-linux-x86-64.so.2)" && sync -f /run/disk && exec xfs_io -x -c shutdown /run/disk' || return 1
	# Any exit code will do, because a program that cannot be started is what is expected.
	! on "$1" true
}
# With the VM on Pacemaker's coordinator, or on the other host.
primary_disk_dies() { # coordinator|other SECONDS
	local host began
	host=$(coordinator)
	[ "$1" = coordinator ] || host=$(other "$host")
	need "$1: the VM is on $host" on "$host" timeout 120 vmtwin move vm1 "$host"
	sick_begins
	need "$1: the disk of $primary dies, and no program starts there" disk_dies "$primary"
	began=$SECONDS
	need "$1: the VM reads back on $second, without a person" read_back $((reads + 1)) "$2"
	note "$1: that took $((SECONDS - began)) s"
	check "$1: $(verdict)" nothing_lost
}

# The VM ends up on the host whose worker has read it.
limit_becomes() { # SECONDS
	local host
	host=$(other "$(vm_host)") && on host1 vmtwin set vm1 "disk_timeout_s=$1" && on host1 timeout 120 vmtwin standby "$host" &&
		on host1 timeout 120 vmtwin unstandby "$host" && becomes_green && on host1 timeout 120 vmtwin move vm1 "$host"
}
