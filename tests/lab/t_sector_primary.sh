# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lab: --sick-disks
# Guest: calm
# Afterwards: any state
# One sector of the primary can't be read. The secondary has it, so the reader gets its bytes, the VM goes on, and the pair is green.

# shellcheck source=SCRIPTDIR/lib/sick.sh
. "$test_home/lib/sick.sh"
sick_begins
need "an image that is seldom read" put_cold
need "a sector of it goes bad on $primary" spoil "$primary"
check "verify names it" says 2 "$cold, offset .*cannot be read on $primary; repaired" on "$primary" timeout 120 vmtwin verify vm1
need "it goes bad again" spoil "$primary"
check "a read of it gets the right bytes" reads_sector "$primary" "$vm_dir"
need "the guest writes" goes_on 20 "$start_limit_s"
check "the VM never stopped" never_stopped
check "$(verdict)" nothing_lost
check "the log names the file" says 0 "$cold" on "$primary" vmtwin log vm1 -n 200
check "PRIM and SECOND green" becomes_green 75
check "$primary has those bytes again" reads_sector "$primary" "$store/data"

need "it goes bad on $second" spoil "$second"
check "a view, as a backup has it, gets the right bytes" on "$second" vmtwin view vm1 -- cmp $cold "/run/world/$cold"
check "$second has those bytes again" reads_sector "$second" "$store/data"

# The guest reads all its records when it boots.
need "the VM is stopped" on "$primary" timeout 120 vmtwin stop vm1
record=$(quiet_on "$primary" qemu-img map -U --output=json "$store/data/vm1.qcow2" | jq 'map(select(.data))[0].offset')
need "a sector of the guest's records goes bad" spoil_file "$primary" vm1.qcow2 "$record"
need "the VM is started" on "$primary" timeout 120 vmtwin start vm1
check "the guest reads them" read_back $((reads + 1))
check "that has repaired it" says 0 "vm1.qcow2 cannot be read at offset $record.*repaired" on "$primary" vmtwin log vm1
check "$(verdict)" nothing_lost

sick_begins
need "vmtwin-watch runs" watch_begins
check "status names the disk" wait_for 60 shows "$second" "disk of $primary: .* 3 bad sectors.*vmtwin standby $primary"
# shellcheck disable=SC2046 # words
need "96 more go bad" spoil_file "$primary" $cold $(seq 0 65536 $((95 * 65536)))
check "all are read" on "$primary" bash -c "dd if=$vm_dir/$cold bs=64k iflag=direct status=none | cmp - /run/world/$cold"
check "and repaired" disk_is_well "$primary"
# The hundredth begins the move, which is refused while a reader has a file open.
need "one more goes bad" spoil "$primary"
check "it is read" reads_sector "$primary" "$vm_dir"
check "the VM leaves that disk" wait_for 120 vm_runs_on "$second"
check "which is not ready any more" wait_for 60 shows "$second" "$primary +SECOND +orange.*keeps losing sectors"
need "the guest writes" goes_on 20
check "the VM never stopped" never_stopped
