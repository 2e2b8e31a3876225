# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by tests after lib/test.sh
# vm1 as libvirt knows it: its disks, snapshots and persistent definition, and what the unit has saved of them.

virsh_on() { on "$1" timeout 60 virsh -q "${@:2}"; } # HOST WORDS...
uuid_on() { virsh_on "$1" domuuid "${2:-vm1}"; } # HOST [VM]
disk_of() { quiet_on "$1" timeout 20 virsh -q domblklist vm1 | awk -v disk="${2:-vda}" '$1 == disk { print $2 }'; } # HOST [DISK]
disk_is() { [ "$(disk_of "$1")" = "$2" ] || { echo "it is $(disk_of "$1")"; return 1; }; } # HOST PATH
snapshots_on() { quiet_on "$1" timeout 20 virsh -q snapshot-list vm1 --name --topological | xargs; }
snapshots_are() { # HOST NAMES
	local names
	names=$(snapshots_on "$1")
	[ "$names" = "$2" ] || { echo "it knows: $names"; return 1; }
}

definition() { quiet_on "$1" timeout 20 virsh dumpxml --inactive --security-info vm1; } # HOST
# What the unit's file says, as the host that has the VM reads it.
is_saved() { are_equal "$(definition "$1" | sed '/^$/d')" "$(quiet_on "$1" sed -e '/^<!-- Saved by vmtwin/,$d' -e '/^$/d' "$vm_dir/vm1.xml")"; }
same_domain() { # XML HOST
	local now
	now=$(definition "$2")
	are_equal "$1" "$now"
}
restart() { on host1 timeout 120 crm_resource --restart --resource vm1; }
