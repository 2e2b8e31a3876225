# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Lab: --no-autoboot
# A backup puts the overlay of the VM's only disk beside the unit's directory. No write of the guest is mirrored from then on: that is
# shown, and the other host does not start the VM from the image below the overlay unless the operator forces it. And who enters an
# older image with virsh edit, as libvirt 9 can't revert to an external snapshot, gets that image.

# shellcheck source=SCRIPTDIR/lib/domain.sh
. "$test_home/lib/domain.sh"
base=$vm_dir/vm1.qcow2 overlay=${vm_dir%/*}/during-backup.qcow2
refusals() { quiet_on "$to" vmtwin log vm1 --local | grep -c "does not start: .*$overlay.* only on $host"; }
has_refused() { [ "$(refusals)" -gt "$refused" ]; }
expect_refusal() { reads=$(founds) refused=$(refusals); }
is_refused() { # WHAT
	check "$1: $to refuses, and its log says why" wait_for 120 has_refused || { tell_state; exit; }
	check "$1: the VM does not run there" not vm_runs_on "$to"
}
comes_back() { # WHAT
	check "$1: the VM reads back" read_back $((reads + 1)) 180 || exit
	check "$1: with its overlay, on $host" disk_is "$host" "$overlay"
	check "$1: $(verdict)" nothing_lost
	check "$1: $to is SECOND" wait_for 90 state_is "$to" SECOND
	check "$1: its failed start is cleaned up" on "$host" timeout 60 pcs resource cleanup vm1
	check "$1: it goes on" goes_on 50
}

host=$(vm_host)
to=$(other "$host")
need "an overlay outside of the unit" virsh_on "$host" snapshot-create-as vm1 backup --disk-only --no-metadata --diskspec "vda,file=$overlay"
need "$to has a file of that name" on "$to" qemu-img create -q -f qcow2 -F qcow2 -u -b "$base" "$overlay" 1G
check "the VM writes to it" disk_is "$host" "$overlay"
check "it goes on" goes_on 100
check "status says that the disk is not mirrored" wait_for 25 shows "$host" 'not mirrored'
check "so does the log" says 0 "vda.*not mirrored" on "$host" vmtwin log vm1 --local

expect_refusal
check "a move by pcs" on "$host" timeout 60 pcs resource move-with-constraint vm1-mirror-clone "$to" --promoted
is_refused move
check "the move is taken back" on "$host" timeout 60 pcs resource clear vm1-mirror-clone
comes_back move

expect_refusal
check "power cut of $host" lab power-cut "$lab_name" "$host"
is_refused "power cut"
check "$host boots, and nobody types anything" lab boot "$lab_name" "$host"
comes_back "power cut"

expect_refusal
check "force-start on the secondary asks the VM's host" says 1 "not needed: the VM runs" on "$to" vmtwin force-start vm1 --yes
check "$host is lost" lab power-cut "$lab_name" "$host"
is_refused lost
: >"$console" # what was acknowledged is given up
check "force-start lists what is missing" says 0 "$overlay on $host is missing; it starts from $base" on "$to" vmtwin force-start vm1 --yes
check "the VM reads back" read_back 1 || exit
check "it runs from the unit's image" disk_is "$to" "$base"
check "$host boots" lab boot "$lab_name" "$host"
check "PRIM and SECOND green" becomes_green || exit
check "its overlay is still there" on "$host" test -s "$overlay"

host=$(vm_host)
need "a snapshot before an update" virsh_on "$host" snapshot-create-as vm1 update --disk-only --atomic
check "the guest writes to the overlay" goes_on 50
need "the VM is stopped" on host1 timeout 120 pcs resource disable vm1 --wait=100
need "libvirt forgets the snapshot" virsh_on "$host" snapshot-delete vm1 update --metadata
need "the older image is entered" on "$host" env EDITOR="sed -i '/<backingStore type/,/<.backingStore>/d; s|$vm_dir/vm1.update|$base|'" timeout 30 virsh -q edit vm1
new_console
check "the VM is enabled" on host1 timeout 60 pcs resource enable vm1
check "it reads back" read_back 1 || exit
check "it runs from the image that was entered" disk_is "$host" "$base"
check "the log names the overlay that was given up" says 0 "vm1.update is not used any more" on "$host" vmtwin log vm1 --local
check "the overlay is deleted" on "$host" rm "$vm_dir/vm1.update"
