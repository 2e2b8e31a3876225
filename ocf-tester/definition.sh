# shellcheck shell=bash disable=SC2154 # variables of run and lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# ocf:vmtwin:vm keeps the definition in the unit as libvirt has it, and starts the VM from that.

# shellcheck source=ocf-tester/guest.sh
. "$here/guest.sh" || return 0
saved=$snapdir/snap.xml
# As libvirt has it, without what vmtwin adds.
saved_xml() { sed '/^<!-- Saved by vmtwin/,$d' "$saved"; }
is_saved() { [ -s "$saved" ] && diff <(snap_virt dumpxml --inactive --security-info snap | sed -e '$ { /^$/d }') <(saved_xml | sed -e '$ { /^$/d }'); }
says() { grep -q -- "$1" <<<"$output" || { echo "no '$1' in: $output"; return 1; }; }
silent() { [ -z "$output" ] || { echo "$output"; return 1; }; }
vcpus() { snap_virt dumpxml --inactive snap | sed -n 's/.*<vcpu.*>\([0-9]*\)<.*/\1/p'; }

echo "<!-- mine -->" >>"$saved"
snap_vm start; ended "definition: start from a file written by hand" 0
check "definition: ... saves it as libvirt has it" is_saved
check "definition: ... readable for root alone" test "$(stat -c %a "$saved")" = 600
check "definition: ... and keeps what was written" grep -q '<!-- mine -->' "$saved.replaced"
check "definition: libvirt takes the file as it is" snap_virt define "$saved"
snap_vm monitor; ended "definition: monitor" 0
check "definition: ... has nothing to say" silent
before=$(stat -c '%i %Y' "$saved")
snap_vm monitor
check "definition: ... and writes nothing" test "$(stat -c '%i %Y' "$saved")" = "$before"

check "definition: change it while the VM runs" snap_virt setvcpus snap 3 --config --maximum
snap_vm monitor; ended "definition: the next monitor" 0
check "definition: ... says so" says 'is saved as'
check "definition: ... and saves it" is_saved

# Without a monitor, which may come too late.
follower() { pgrep -f "$agents/vm monitor"; }
one_follower() { [ "$(follower | wc -l)" = 1 ]; } # when the child is gone that looked at the files
check "definition: change it between two monitors" snap_virt desc snap --config quick
check "definition: ... it is saved at once" wait_for 5 is_saved
check "definition: ... by one process" wait_for 5 one_follower
snap_vm monitor; ended "definition: the monitor after that" 0
check "definition: ... tells it" says 'is saved as'
snap_vm monitor
check "definition: ... once" silent
check "definition: take a snapshot between two monitors" snap_virt snapshot-create-as snap quick
check "definition: ... it is saved at once" wait_for 5 test -s "$snapdir/snapshots/quick.xml"
check "definition: ... delete it" snap_virt snapshot-delete snap quick
check "definition: ... it is gone at once" wait_for 5 test ! -e "$snapdir/snapshots/quick.xml"
snap_vm stop; ended "definition: stop" 0
check "definition: ... ends that process" wait_for 5 denies follower
snap_vm start

qemu-img create -q -f qcow2 "$snapdir/second.qcow2" 1M
check "definition: attach a disk for good" snap_virt attach-disk snap "$snapdir/second.qcow2" vdb --driver qemu --subdriver qcow2 --config
snap_vm stop; ended "definition: stop at once" 0
check "definition: ... saves it too" is_saved
snap_forgotten
snap_vm start; ended "definition: start where libvirt has never known the VM" 0
check "definition: ... with all changes" test "$(vcpus) $(snap_virt domblklist snap | grep -c qcow2)" = "3 2"
snap_vm stop

# While the VM is off: by libvirt, by hand, and both.
check "definition: change it while the VM is off" snap_virt setvcpus snap 4 --config --maximum
snap_vm start; ended "definition: start after that" 0
check "definition: ... as libvirt knows it" test "$(vcpus)" = 4
check "definition: ... and saved" is_saved
snap_vm stop
sed -i "s|<vcpu\(.*\)>4<|<vcpu\1>5<|" "$saved"
snap_vm start; ended "definition: start after a change by hand" 0
check "definition: ... which is in force" test "$(vcpus)" = 5
check "definition: ... and saved" is_saved

for damage in "rm $saved" ": >$saved" "echo '<domain' >$saved"; do
	eval "$damage"
	snap_vm monitor; ended "definition: monitor after: $damage" 0
	check "definition: ... tells it" says "$saved"
	check "definition: ... and repairs it" is_saved
done
check "definition: ... the damaged one is kept" grep -qx '<domain' "$saved.replaced"

# A file system that takes no writes is no trouble of the VM.
rm "$saved"
mount --bind -o ro "$snapdir" "$snapdir" && mount -o remount,bind,ro "$snapdir"
snap_vm monitor; ended "definition: monitor, it can't be saved" 0
check "definition: ... tells why" says "can't save.*Read-only file system"
umount "$snapdir"
# Nor is it written where the images are not: on the host that doesn't have the directory.
mount -t tmpfs tmpfs "$snapdir"
snap_vm monitor; ended "definition: monitor, the directory is not there" 0
check "definition: ... nothing is written in its place" says_nothing ls -A "$snapdir"
umount "$snapdir"
snap_vm monitor

# A finished blockcommit leaves its overlay behind.
check "definition: a snapshot" snap_virt snapshot-create-as snap night --disk-only --atomic --diskspec vdb,snapshot=no
snap_vm monitor
check "definition: ... is saved" grep -q "disk.night'" "$saved"
cp "$saved" "$work/snap.of-night.xml"
check "definition: a blockcommit" snap_virt blockcommit snap vda --active --pivot
snap_vm monitor
check "definition: ... is saved, and that the overlay is not used any more" grep -q "^unused .*disk.night" "$saved"
snap_vm stop
touch "$snapdir/disk.qcow2" # as the guest would have
snap_forgotten
snap_vm start; ended "definition: start after a blockcommit, on the other host" 0
check "definition: ... with the base" writes_to "$snapdir/disk.qcow2"
snap_vm stop
# The same name again, the power goes before the next monitor.
rm "$snapdir/disk.night"
snap_vm start
cp "$saved" "$work/snap.of-day.xml"
cp "$snapdir/.inventory.json" "$work/inventory.of-day"
check "definition: libvirt forgets the old snapshot" snap_virt snapshot-delete snap night --metadata
check "definition: the next snapshot of that name" snap_virt snapshot-create-as snap night --disk-only --atomic --diskspec vdb,snapshot=no
check "definition: ... gets data" snap_writes
snap_virt destroy snap
snap_forgotten
cp "$work/snap.of-day.xml" "$saved"
cp "$work/inventory.of-day" "$snapdir/.inventory.json"
snap_vm start; ended "definition: start on the other host, nothing saved since" 0
check "definition: ... with the new overlay" writes_to "$snapdir/disk.night"
snap_vm stop
snap_forgotten

# With UEFI, the VM's variables are in a file of the unit. This firmware does nothing, and takes them as they are.
variables=$snapdir/snap_VARS.fd
uses_variables() { readlink "/proc/$(cat /run/libvirt/qemu/snap.pid)"/fd/* | grep -qxF "$variables"; }
cp "$saved" "$work/snap.bios.xml"
truncate -s 1M "$work/firmware.fd" "$work/template.fd"
echo "boot from the second disk" >"$variables"
truncate -s 128K "$variables"
sum=$(sha256sum "$variables")
sed -i "/^<!-- Saved by vmtwin/,\$d; s|</type>|&<loader readonly='yes' type='pflash'>$work/firmware.fd</loader><nvram template='$work/template.fd'>$variables</nvram>|; s|</os>|&<features><acpi/></features>|" "$saved"
snap_vm start; ended "definition: start with UEFI" 0
check "definition: ... with the unit's variables" uses_variables
snap_vm stop
snap_virt undefine snap --keep-nvram --snapshots-metadata
snap_vm start; ended "definition: start with UEFI on the other host" 0
check "definition: ... with the unit's variables too" uses_variables
snap_vm stop
check "definition: ... as they were" are_equal "$(sha256sum "$variables")" "$sum"
snap_virt undefine snap --keep-nvram --snapshots-metadata
mv "$work/snap.bios.xml" "$saved"
rm "$variables"

# Whoever can write the definition decides what root starts.
refused_start() { snap_vm start; ended "definition: no start from $1" "$2" "$3" 4000; }
snap_vm start; snap_vm stop; snap_forgotten
chown 1234 "$saved"; refused_start "a file of another user" 6 "belongs to user 1234.*chown root:root"
chown 0 "$saved"; chmod 666 "$saved"; refused_start "a file that others can write" 6 "chmod go-w"
chmod 600 "$saved"; chown 1234 "$snapdir"; refused_start "a directory of another user" 6 "$snapdir belongs to user 1234"
chown 0 "$snapdir"; mv "$saved" "$work/snap.aside"
ln -s "$work/snap.aside" "$saved"; refused_start "a symbolic link" 1 "is a symbolic link"
rm "$saved"; mkfifo "$saved"; refused_start "a pipe" 1 "not a regular file"
snap_vm validate-all OCF_CHECK_LEVEL=10; ended "definition: validate-all does not wait for a pipe" 5 "not a regular file" 4000
rm "$saved"; mv "$work/snap.aside" "$saved"
mkdir -p "$snapdir/snapshots" && mkfifo "$snapdir/snapshots/pipe.xml"
snap_vm start; ended "definition: start with a pipe among the snapshots" 0
check "definition: ... which is named" says "pipe.xml is not a regular file"
rm -r "$snapdir/snapshots"
chown 1234 "$saved"; snap_vm monitor; ended "definition: monitor with a file of another user" 0
check "definition: ... makes it root's again" test "$(stat -c '%u %a' "$saved")" = "0 600"
chown 1234 "$snapdir"; snap_vm monitor; ended "definition: monitor with a directory of another user" 0
check "definition: ... makes it root's, and says so" says "now belongs to root"
check "definition: ... which QEMU's user can pass" test "$(stat -c '%u %a' "$snapdir")" = "0 755"
snap_vm stop
# The VM is off.
chown 1234 "$saved" "$snapdir"; snap_vm start
ended "definition: start from a file of another user that says what libvirt knows" 0
check "definition: ... makes the directory root's" test "$(stat -c %u "$snapdir")" = 0
snap_vm stop
chown 1234 "$saved"; sed -i 's/<name>/<description>another<\/description><name>/' "$saved"
refused_start "one that says something else" 6 "belongs to user 1234"
chown 0 "$saved"
snap_forgotten

log=/var/log/vmtwin/snap.log
advised() { # AFTER: the command that the unit's log names after these words
	local command
	command=$(sed -n "s/.*$1//p" "$log" | tail -1)
	[ -n "$command" ] && bash -c "$command"
}

# virt-manager puts a new disk into its default pool, outside of the unit's directory.
snap_vm start
qemu-img create -q -f qcow2 "$work/pool.qcow2" 4M
snap_vm monitor; ended "definition: all disks are mirrored" 0
check "definition: a disk from elsewhere" snap_virt attach-disk snap "$work/pool.qcow2" vdc --driver qemu --subdriver qcow2 --config
snap_vm stop
snap_vm start
snap_vm monitor; ended "definition: ... the monitor says that it is not mirrored" 190 'disk vdc is not mirrored.*vmtwin log snap'
check "definition: ... it is copied into the unit" snap_virt blockcopy snap vdc --dest "$snapdir/pool.qcow2" --format qcow2 --transient-job --wait --pivot
snap_vm monitor; ended "definition: ... and then it is" 0
check "definition: ... also in the definition" grep -qF "<source file='$snapdir/pool.qcow2'" "$saved"

# An ISO that is on the other host only.
iso=$work/tools.iso
truncate -s 1M "$iso"
check "definition: insert a CD" snap_virt attach-disk snap "$iso" hdc --type cdrom --mode readonly --config
snap_vm stop
rm "$iso"
snap_forgotten
snap_vm start; ended "definition: start where its ISO is missing" 0
snap_vm monitor
check "definition: ... which stays in the definition" grep -qF "<source file='$iso'/>" "$saved"
check "definition: ... as libvirt has it" is_saved
truncate -s 1M "$iso"
check "definition: ... the command in the unit's log inserts it again" advised 'when it is there: '
check "definition: ... for the running VM" grep -qF "$iso" <<<"$(snap_virt domblklist snap)"
snap_vm stop
snap_forgotten

# The cluster is stopped, or in maintenance: no monitor comes.
snap_vm start
snap_vm monitor
outlast 2000 # what was told in the same second counts for the end as well
check "definition: the VM ends, and nobody looks" snap_virt destroy snap
check "definition: ... the unit's log has it" wait_for 40 grep -q 'the cluster has not started it again' "$log"
