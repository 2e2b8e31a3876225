# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# One VM's name is libvirt's id of another VM, and one's is the UUID of that. No command and no advice may touch the other VM.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
# shellcheck source=SCRIPTDIR/lib/app.sh
. "$test_home/lib/app.sh"
readonly images=${vm_dir%/*}

plain_vm() { # NAME
	on host1 qemu-img create -q -f qcow2 "$images/$1.qcow2" 16M &&
		app_xml | sed "s|>app<|>$1<|; s|$app_dir/app|$images/$1|" | on host1 virsh -q define /dev/stdin
}
id_of() { virsh_on host1 domid "$1" | xargs; } # VM
uuid_named() { virsh_on host1 list --all --uuid --name | awk -v name="$1" '$2 "" == name { print $1 }'; }
is_untouched() { are_equal "$number" "$(id_of other)" && says 0 "$1" virsh_on host1 domstate other; } # STATE

need "another VM" plain_vm other
need "... runs" virsh_on host1 start other
number=$(id_of other)
for name in "$number" "$(uuid_on host1 other)"; do
	check "$name: protect does not take it for the other VM" says 1 "neither host has a VM of this name" job host1 protect "$name"
	need "$name: a VM gets this name" plain_vm "$name"
	uuid=$(uuid_named "$name")
	need "$name: it is protected" job host1 protect "$name"
	need "$name: it is started" job host1 start "$name"
	need "$name: a snapshot" job host1 snapshot "$name"
	check "$name: it is reverted" on host1 timeout 120 vmtwin revert "$name" --yes
	check "$name: the other VM still runs" is_untouched running

	need "$name: both are paused" virsh_on host1 "suspend other; suspend $uuid"
	check "$name: the other host names it, and advises its UUID" wait_for 60 \
		says 1 "domain $name is paused by a user; run .virsh resume $uuid. on host1" on host2 vmtwin status "$name"
	need "$name: that is typed" virsh_on host1 resume "$uuid"
	check "$name: the other VM is still paused" is_untouched paused
	need "$name: it goes on too" virsh_on host1 resume other
done
