# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# `vmtwin clone` of a VM that runs, and of a template with UEFI and a TPM. A clone has the data, but no file and no identity of its original.

# shellcheck source=SCRIPTDIR/lib/birth.sh
. "$test_home/lib/birth.sh"

differ_in() { are_different "$(value_of "$1" "$2" "$4" --inactive)" "$(value_of "$1" "$3" "$4" --inactive)"; } # HOST VM VM XPATH
holds() { on "$host" qemu-io -r -U -c "read -P $2 $3 64k" "$images/$1"; }                                  # IMAGE PATTERN OFFSET
tpm_of() { on "$host" sha256sum "$images/$1/tpm/tpm2/tpm2-00.permall" | cut -d' ' -f1; }
# A partition table with one partition, whose first sector has BitLocker's signature.
make_locked_disk() {
	truncate -s 4M "$world/locked.raw" &&
		printf '\x00\x08' | dd of="$world/locked.raw" bs=1 seek=454 conv=notrunc status=none &&
		printf '\x55\xaa' | dd of="$world/locked.raw" bs=1 seek=510 conv=notrunc status=none &&
		printf '\xeb\x58\x90-FVE-FS-' | dd of="$world/locked.raw" bs=512 seek=2048 conv=notrunc status=none &&
		on "$host" qemu-img convert -O qcow2 /run/world/locked.raw /srv/locked.qcow2
}

host=$(vm_host) second=$(second)
check "no such unit" says 4 "no unit 'vm9'" job "$host" clone vm9 bad
check "a bad name" says 64 "name" job "$host" clone vm1 ../bad
check "a name that is taken" says 1 "exists already" job "$host" clone vm1 vm1
need "the other host has a VM of that name" on "$second" virsh -q define /dev/stdin \
	<<<"<domain type='qemu'><name>bad</name><memory>32768</memory><os><type>hvm</type></os></domain>"
check "... which is refused" says 1 "on $second: .*another VM of that name" job "$host" clone vm1 bad
check "nothing is left of these" has_no_trace_of bad

need "vm1 gets a floppy disk" eval 'truncate -s 1440K "$world/floppy" && virsh_on "$host" attach-disk vm1 /run/world/floppy fda --type floppy --config'
check "... which its clone would write to" says 1 "shared disk fda.*nothing was changed" job "$host" clone vm1 bad
need "it loses that" job "$host" edit vm1 -- --remove-device --disk target=fda
need "vm1 gets a large disk" job "$host" add-disk vm1 200G
need "... writes to it" eval 'on_vdb "write -P 1 0 64k" && on_vdb flush'
need "... gets a snapshot" job "$host" snapshot vm1 one
need "... writes more" eval 'on_vdb "write -P 3 150G 128k" && on_vdb flush'
need "... gets another one" job "$host" snapshot vm1 two
need "... and writes again" eval 'on_vdb "write -P 2 150G 64k" && on_vdb flush'
need "a setting" job "$host" set vm1 restarts=7
booted=$(boots) began_ms=$(now_ms)
need "it is cloned from the other host" says 0 "is off, because its guest has .* of vm1" job "$second" clone vm1 vm2
check "vm2 is green by then, and off" eval 'is_green_unit vm2 && denies domain_runs_on "$host" vm2'
timely "the holes cost nothing" $(($(now_ms) - began_ms)) 90000
check "vm1 has gone on" goes_on 5
check "... without a boot" are_equal "$booted" "$(boots)"
check "it has the data of all layers" eval 'holds vm2/vm2-vdb.qcow2 1 0 && holds vm2/vm2-vdb.qcow2 2 150G && holds vm2/vm2-vdb.qcow2 3 $((150 << 30 | 65536))'
check "... and no snapshot" says_nothing on "$host" find "$images/vm2" -name 'vmtwin-snapshot*'
check "its definition names no file of vm1" lacks "$vm_dir/|/vm1.log" on "$host" virsh dumpxml vm2
check "it has the setting" on "$second" grep -qx 'restarts = 7' /etc/vmtwin/units/vm2.conf
need "it starts, and moves" eval 'job "$second" start vm2 && job "$host" move vm2'
check "its guest finds its records" oracle --wait-found 1 --timeout 60 "$world/console/vm2-vm1.log"
need "it is deleted" job "$host" delete vm2 --yes
check "no such snapshot" says 1 "no snapshot 'three', but only: .*one.*nothing was changed" job "$host" clone vm1 vm2 --snapshot three
need "a snapshot is cloned" job "$second" clone vm1 vm2 --snapshot two
check "... with the data of its moment" eval 'holds vm2/vm2-vdb.qcow2 1 0 && holds vm2/vm2-vdb.qcow2 3 150G'
check "vm1 has lost nothing" eval 'goes_on 5 && nothing_lost'

command -v swtpm_setup >/dev/null || { skip "swtpm-tools is not installed"; exit 0; }
need "TPMs can be made" allow_tpms
need "a disk with BitLocker" make_locked_disk
need "a new VM with UEFI and a TPM" new_vm "$host" win -- --memory 128 --import --disk /srv/locked.qcow2 "${uefi[@]}" --metadata genid_enable=yes \
	--network user
check "its NVRAM and TPM are mirrored" wait_for 30 on "$second" bash -c 'test -s "$1"/win_VARS.fd -a -s "$1/tpm/tpm2/tpm2-00.permall"' - "$images/.vmtwin/win/data"
need "it becomes a template" eval 'job "$host" set win stop_tries=1 stop_interval=1 && job "$host" stop win'
need "its clone is warned" says 0 "BitLocker will ask for its recovery key" job "$host" clone win pc
for path in /domain/uuid //mac/@address //nvram; do check "the clone has its own $path" differ_in "$host" win pc "$path"; done
check "it has the template's variables" on "$host" cmp "$images/win/win_VARS.fd" "$(value_of "$host" pc //nvram)"
need "the template gets a snapshot, and other variables" eval 'job "$host" snapshot win clean && on "$host" cp "$images/win/win_VARS.fd" /srv/vars &&
	on "$host" dd of="$images/win/win_VARS.fd" bs=1 seek=100000 conv=notrunc status=none <<<changed'
need "that snapshot is cloned" job "$host" clone win old --snapshot clean
check "... with its own variables" on "$host" cmp /srv/vars "$(value_of "$host" old //nvram)"
need "the variables are put back" on "$host" cp /srv/vars "$images/win/win_VARS.fd"
check "the template is still off" denies domain_runs_on "$host" win
need "both start" eval 'job "$host" start pc && job "$host" start win'
check "the clone has its own generation id" are_different "$(value_of "$host" win //genid)" "$(value_of "$host" pc //genid)"
check "... and its own TPM" eval 'are_different "$(tpm_of win)" "$(tpm_of pc)" &&
	denies on "$host" grep -qa "$(value_of "$host" win /domain/uuid)" "$images/pc/tpm/tpm2/tpm2-00.permall"'
check "both are green" eval 'wait_for 60 is_green_unit win && wait_for 60 is_green_unit pc'
