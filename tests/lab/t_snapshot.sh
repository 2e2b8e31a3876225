# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# External snapshots, as backup tools take them: whatever starts the VM afterwards, it goes on with all that was acknowledged.
# And every change of the domain on the host that runs it is there after the next start, wherever that is.

# shellcheck source=SCRIPTDIR/lib/domain.sh
. "$test_home/lib/domain.sh"
snapshot() { virsh_on "$1" snapshot-create-as vm1 "$2" --disk-only --atomic; } # HOST NAME
comes_back() { # WHAT: it has started once more, with everything
	check "$1: the VM reads back" read_back $((reads + 1)) || exit
	check "$1: $(verdict)" nothing_lost
	check "$1: it goes on" goes_on 20 || exit
}

host=$(vm_host)
to=$(other "$host")

reads=$(founds)
need "a snapshot on $host" snapshot "$host" one
check "it writes to the overlay" disk_is "$host" "$vm_dir/vm1.one"
check "it goes on" goes_on 50
check "restart of the VM" restart
comes_back "restart"
check "with the overlay" disk_is "$(vm_host)" "$vm_dir/vm1.one"

need "another snapshot" snapshot "$host" two
check "it goes on" goes_on 50
check "move to $to" on host1 timeout 60 pcs resource move-with-constraint vm1-mirror-clone "$to" --promoted
need "move: it runs there" wait_for "$start_limit_s" vm_runs_on "$to"
check "move: the cluster is at rest" on host1 timeout 120 crm_resource --wait
need "the move's constraint is cleared" on host1 timeout 60 pcs resource clear vm1-mirror-clone
check "with the second overlay on $to" disk_is "$to" "$vm_dir/vm1.two"
check "libvirt on $to knows both snapshots" snapshots_are "$to" "one two"
check "PRIM and SECOND green" becomes_green || exit

reads=$(founds)
need "a third snapshot, on $to" snapshot "$to" three
check "it goes on" goes_on 50
check "power cut of $to" lab power-cut "$lab_name" "$to"
comes_back "power cut"
check "with the third overlay on $host" disk_is "$host" "$vm_dir/vm1.three"
check "PRIM and SECOND green" becomes_green || exit
need "the return of $to has not moved the VM" stays_on "$host"

reads=$(founds)
add_disk='qemu-img create -q -f qcow2 "$1/more.qcow2" 16M && virsh -q attach-disk vm1 "$1/more.qcow2" vdb --driver qemu --subdriver qcow2 --cache none --persistent'
check "attach a disk for good" on "$host" bash -c "$add_disk" - "$vm_dir"
check "edit the domain" on "$host" env EDITOR="sed -i 's|<vcpu|<title>edited</title><vcpu|'" timeout 30 virsh -q edit vm1
want=$(definition "$host")
check "libvirt has the change" grep -q '<title>edited' <<<"$want"
check "restart at once" restart
comes_back "edit, restart"
check "the domain is as it was defined last" same_domain "$want" "$(vm_host)"
need "the restart has not moved the VM" stays_on "$host"

reads=$(founds)
check "blockcommit of all snapshots" virsh_on "$host" blockcommit vm1 vda --active --pivot --wait
check "it writes to the first image again" disk_is "$host" "$vm_dir/vm1.qcow2"
check "that is saved by the next monitor" wait_for 40 is_saved "$host"
want=$(definition "$host")
check "it goes on" goes_on 50
check "power cut of $host" lab power-cut "$lab_name" "$host"
comes_back "blockcommit, power cut"
check "the domain on $to is as it was defined last" same_domain "$want" "$to"
check "PRIM and SECOND green" becomes_green || exit
need "the return of $host has not moved the VM" stays_on "$to"
# A definition that a person writes from now on doesn't tell that the VM had done with them.
check "the overlays are deleted" on "$to" rm "$vm_dir/vm1.one" "$vm_dir/vm1.two" "$vm_dir/vm1.three"
