# shellcheck shell=bash disable=SC2154 # variables of run and lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# A disk whose newest data is on one host only: the other host does not start the VM without it, unless it is forced to. Here both
# hosts have a file of each name.

# shellcheck source=ocf-tester/guest.sh
. "$here/guest.sh" || return 0
# shellcheck source=ocf-tester/hosts.sh
. "$here/hosts.sh"
elsewhere=$work/outside
rm -rf "$elsewhere" && mkdir "$elsewhere"
is_recorded() { grep -q "^disk $1 .* $2\$" "$saved"; } # DISK PATH
none_recorded() { denies grep -q "^disk .* $elsewhere/" "$saved"; }
running() { snap_vm start && snap_vm monitor; }
two_refuses() { # WHAT DISK PATH: without a monitor since the change
	check "outside: $1 is recorded at once" wait_for 10 is_recorded "$2" "$3"
	snap_end
	on_host two
	snap_vm start; ended "outside: ... the other host refuses" 1 "disk $2.* $3.* only on one.*vmtwin force-start snap"
	check "outside: ... and its log says why" told "does not start: .*$3"
}

sed -i "s#</os>#&<features><acpi/></features>#" "$saved" # to plug disks in
running
snap_virt snapshot-create-as snap backup --disk-only --no-metadata --diskspec "vda,file=$elsewhere/overlay" >/dev/null
two_refuses "an overlay of the only disk" vda "$elsewhere/overlay"
on_host one
running; ended "outside: the host that has it starts the VM" 190 'disk vda is not mirrored'
check "outside: ... with the overlay" writes_to "$elsewhere/overlay"
check "outside: force-start leaves a VM that runs alone" force_says 1 'runs' --yes
check "outside: blockcommit" snap_virt blockcommit snap vda --active --pivot
check "outside: ... ends the record at once" wait_for 10 none_recorded
snap_vm monitor; ended "outside: ... and the monitor's complaint" 0

qemu-img create -q -f qcow2 "$elsewhere/plugged" 1M
snap_virt attach-disk snap "$elsewhere/plugged" vdb --subdriver qcow2 --live >/dev/null
check "outside: a disk that only the running VM has is recorded at once" wait_for 10 is_recorded vdb "$elsewhere/plugged"
snap_virt blockcopy snap vda --dest "$elsewhere/copy" --transient-job --wait --pivot >/dev/null
snap_vm stop
check "outside: ... and still after a stop" is_recorded vdb "$elsewhere/plugged"
two_refuses "a copy that the VM has switched to" vda "$elsewhere/copy"
before=$(cat "$saved")
check "outside: force-start lists what is missing, and asks" force_says 1 "$elsewhere/copy.*$snapdir/disk.qcow2.*$elsewhere/plugged.*--yes"
check "outside: ... and has changed nothing" are_equal "$(cat "$saved")" "$before"
check "outside: force-start --yes" force_says 0 'pcs resource cleanup snap' --yes
check "outside: ... keeps the old definition" are_equal "$(cat "$saved".before-force-*)" "$before"
check "outside: ... and is not needed twice" force_says 1 'not needed' --yes
running; ended "outside: ... then the VM starts" 0
check "outside: ... from the unit's image" writes_to "$snapdir/disk.qcow2"
snap_end
on_host one
snap_vm start; ended "outside: back on the first host" 0
check "outside: ... its copy is not used any more" writes_to "$snapdir/disk.qcow2"
check "outside: ... but kept" test -s "$elsewhere/copy"
snap_end
[ "$long" = yes ] || return 0

running
snap_virt snapshot-create-as snap a --disk-only --no-metadata --diskspec "vda,file=$elsewhere/middle" >/dev/null
snap_virt snapshot-create-as snap b --disk-only --no-metadata --diskspec "vda,file=$snapdir/top" >/dev/null
wait_for 10 grep -q "$snapdir/top" "$saved"
two_refuses "a layer in the middle of a chain" vda "$elsewhere/middle"
on_host one
running
snap_virt blockcommit snap vda --active --pivot >/dev/null
snap_virt undefine snap >/dev/null
snap_virt blockcopy snap vda --dest "$elsewhere/transient" --wait --pivot >/dev/null
two_refuses "a copy of a VM that was undefined for it" vda "$elsewhere/transient"
on_host one
check "outside: force-start on the host that has the data is not needed" force_says 1 'not needed' --yes
rm "$elsewhere/transient"
check "outside: ... unless that is lost" force_says 0 "$elsewhere/transient" --yes

running; ended "outside: ... then the VM starts" 0
qemu-img create -q -f qcow2 -o "data_file=$elsewhere/data" "$snapdir/head" 1M
snap_virt attach-disk snap "$snapdir/head" vdb --subdriver qcow2 --persistent >/dev/null
two_refuses "an external data file" vdb "$elsewhere/data"
check "outside: ... force-start leaves that disk out" force_says 0 'without this disk' --yes
running; ended "outside: ... then the VM starts" 0
snap_end

# Volumes: of a pool on the unit's directory, which is not active after a failover, and of another one.
attach_volume() { # POOL VOLUME DISK
	echo "<disk type='volume'><driver type='raw'/><source pool='$1' volume='$2'/><target dev='$3'/></disk>" >"$work/disk.xml"
	snap_virt attach-device snap "$work/disk.xml" --persistent
}
on_host one
running
truncate -s 1M "$snapdir/volume" "$elsewhere/volume" "$elsewhere/shared" "$elsewhere/constant"
for pool in "unit $snapdir" "other $elsewhere"; do
	snap_virt pool-define-as "${pool% *}" dir --target "${pool#* }" >/dev/null && snap_virt pool-start "${pool% *}" >/dev/null
done
check "outside: a volume in the unit" attach_volume unit volume vdb
check "outside: a shareable disk" snap_virt attach-disk snap "$elsewhere/shared" vdc --mode shareable --persistent
check "outside: a read-only disk" snap_virt attach-disk snap "$elsewhere/constant" vdd --mode readonly --persistent
snap_vm monitor; ended "outside: ... are no reason to complain" 0
snap_end
on_host two
snap_virt pool-destroy unit >/dev/null
running; ended "outside: ... and the other host starts the VM" 0
snap_end
on_host one
running
attach_volume other volume vde >/dev/null
two_refuses "a volume of another pool" vde "$elsewhere/volume"
for pool in unit other; do
	snap_virt pool-destroy "$pool" >/dev/null && snap_virt pool-undefine "$pool" >/dev/null
done
