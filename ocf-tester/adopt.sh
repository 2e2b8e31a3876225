# shellcheck shell=bash disable=SC2034,SC2154 # variables of run and lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# vmtwin adopt and release with a libvirtd of its own: VMs as virt-install defines them, their images beside those of other VMs.

# shellcheck source=ocf-tester/guest.sh
. "$here/guest.sh" || return 0
# Other parts' units would be compared with the new one, and one of them is bad on purpose.
find /etc/vmtwin/units -type f ! -name snap.conf -delete
vmtwin=/run/built/vmtwin
pool=$work/pool
conf=/etc/vmtwin/units/win.conf
adopt() { $vmtwin adopt win --hosts one,two --host one "$@"; }

# says NAME CODE TEXT COMMAND...: that exit code, and TEXT in what it prints
says() {
	local name=$1 code=$2 text=$3
	shift 3
	output=$("$@" 2>&1 </dev/null)
	rc=$?
	if [ "$rc" = "$code" ] && [[ $output = *"$text"* ]]; then pass "$name"; else fail "$name" "exit code $rc: $output"; fi
}
defined() { snap_virt dumpxml --inactive --security-info win; }
# All that an adoption could change.
all_of_it() {
	defined
	snap_virt dominfo win | grep -i autostart
	find "$pool" /etc/vmtwin/units /var/lib/libvirt/qemu/nvram -printf '%p %y %u %g %m %s %n\n' 2>/dev/null | grep -v '/units/' | sort
	find "$pool" -type f -exec sha256sum {} + | sort
	ls /etc/vmtwin/units
}
refuses() { # NAME TEXT [OPTION...]
	local before
	before=$(all_of_it)
	says "adopt: $1" 1 "$2" adopt "${@:3}"
	check "adopt: ... and changes nothing" test "$before" = "$(all_of_it)"
}

in_pieces() { # STEP N [OPTION...]: the adoption is killed there
	(strace -f -o /dev/null -e "trace=$1" -e "inject=$1:signal=KILL:when=$2" "$vmtwin" adopt win --hosts one,two --host one "${@:3}" >/dev/null 2>&1; exit $?) 2>/dev/null
}

pacemaker_says() { # QUORUM [RESOURCES]
	program /usr/sbin/crm_mon <<-END
		#!/bin/sh
		echo '<pacemaker-result><summary><current_dc present="true" $1/></summary><resources>${2:-}</resources></pacemaker-result>'
	END
}

win_xml() { # [DISK-TYPE SOURCE [MORE [FORMAT]]]: as virt-install writes it
	cat <<-END
		<domain type='qemu'>
		  <name>win</name><uuid>7b5f0e7c-8c52-4b8e-9d5a-3f2a1c6d7e81</uuid>
		  <memory unit='MiB'>24</memory>
		  <os><type arch='x86_64' machine='pc'>hvm</type><loader readonly='yes' type='pflash'>/usr/share/seabios/bios-256k.bin</loader><nvram>$pool/nvram/win_VARS.fd</nvram></os>
		  <features><acpi/></features>
		  <devices>
		    <emulator>$(command -v qemu-system-x86_64)</emulator>
		    <disk type='${1:-file}' device='disk'><driver name='qemu' type='${4:-qcow2}' discard='unmap'/>
		      <source ${2:-file="'$pool/win.qcow2'"}/><target dev='vda' bus='virtio'/>${3:-}</disk>
		    <disk type='file' device='disk'><driver name='qemu' type='raw' cache='writeback'/>
		      <source file='$pool/data/win.qcow2'/><target dev='vdb' bus='virtio'/></disk>
		    <disk type='file' device='cdrom'><source file='$pool/install.iso'/><target dev='hda' bus='ide'/><readonly/></disk>
		    <controller type='usb' model='none'/>
		  </devices>
		</domain>
	END
}
new_win() {
	chattr -R -i "$pool" 2>/dev/null
	snap_virt undefine win --snapshots-metadata --keep-nvram >/dev/null 2>&1
	rm -rf "$pool" "$conf"
	mkdir -p "$pool/data" "$pool/nvram"
	cp "$work/adopt.qcow2" "$pool/win.qcow2"
	cp "$work/data" "$pool/data/win.qcow2"
	cp "$work/vars" "$pool/nvram/win_VARS.fd"
	echo iso >"$pool/install.iso"
	win_xml "$@" >"$work/win.xml"
	if ! output=$(snap_virt define "$work/win.xml" 2>&1 && snap_virt autostart win 2>&1); then fail "adopt: define a VM" "$output"; fi
}

qemu-img create -q -f qcow2 "$work/adopt.qcow2" 16M
head -c 64k /dev/zero | tr '\0' v >"$work/vars"
head -c 1M /dev/zero | tr '\0' d >"$work/data"
qemu-io -f qcow2 -c 'write -P 7 0 64k' "$work/adopt.qcow2" >/dev/null
new_win
says "adopt: --dry-run tells the plan" 0 "vda: cache='none' instead of libvirt's default" adopt --dry-run
for text in "moved: $pool/data/win.qcow2" "vdb: cache='none' instead of 'writeback'" "nvram: $pool/win/win_VARS.fd instead of $pool/nvram/win_VARS.fd" \
	"not mirrored: $pool/install.iso; put it on the other host too, or eject it" "autostart: off" "nothing was changed"; do
	check "adopt: ... \"$text\"" grep -qF -- "$text" <<<"$output"
done
before=$(all_of_it)
adopt --dry-run >/dev/null
check "adopt: ... and changes nothing" test "$before" = "$(all_of_it)"

# --- refusals: the reason, the way forward, nothing changed ---
refuses "hosts that are others" "which is neither a nor b" --hosts a,b
says "adopt: a VM that is not there" 1 'libvirt has no VM of this name' $vmtwin adopt lost --hosts one,two --host one
snap_virt start win >/dev/null || fail "adopt: the VM of the tests starts"
refuses "a running VM" "virsh shutdown 7b5f0e7c-8c52-4b8e-9d5a-3f2a1c6d7e81"
snap_virt destroy win >/dev/null
exec 7<"$pool/win.qcow2"
refuses "an image that a process has open" "process $$ "
refuses "... by --dry-run too" "process $$ " --dry-run
exec 7<&-
ln "$pool/win.qcow2" "$pool/again"
refuses "an image with a second name" "find / -xdev -samefile $pool/win.qcow2"
rm "$pool/again"
sed "s/>win</>clone</; s/<uuid>7b/<uuid>8b/" "$work/win.xml" >"$work/clone.xml"
snap_virt define "$work/clone.xml" >/dev/null
refuses "an image of another VM" "also used by the VM 'clone'"
qemu-img create -q -f qcow2 -F qcow2 -b "$pool/win.qcow2" "$pool/linked.qcow2"
sed -i "s#$pool/win.qcow2#$pool/linked.qcow2#; s#$pool/data/win.qcow2#$pool/linked.qcow2#" "$work/clone.xml"
snap_virt define "$work/clone.xml" >/dev/null
refuses "an image that another VM's is based on" "also used by the VM 'clone'"
snap_virt undefine clone --keep-nvram >/dev/null
new_win file "file='$pool/win.qcow2'" '<shareable/>' raw
refuses "a file for several VMs of this host" "remove <shareable/> with virsh edit 7b5f0e7c-8c52-4b8e-9d5a-3f2a1c6d7e81"
new_win block "dev='/dev/vg/win'"
refuses "a block device that is not there" '/dev/vg/win: No such file'
new_win
mv "$pool/win.qcow2" "$pool/base.qcow2"
qemu-img create -q -f qcow2 -F qcow2 -b "$pool/base.qcow2" "$pool/win.qcow2"
refuses "an image based on another one elsewhere" "qemu-img rebase -f qcow2 -b '' $pool/win.qcow2"
qemu-img rebase -f qcow2 -b '' "$pool/win.qcow2"
says "adopt: ... until it is done as it says" 0 'nothing was changed' adopt --dry-run

# --- bases and snapshots ---
data=$pool/.vmtwin/win/data
reads() { qemu-io -r -f qcow2 -c "read -P $2 $3 64k" "$data/$1"; } # IMAGE PATTERN OFFSET
names_only_the_unit() { ! grep -F "$pool/" | grep -vF -e "$pool/win/" -e install.iso -e "$pool/data/"; }
cp "$work/adopt.qcow2" "$work/base.qcow2"
new_win file "file='$pool/win.qcow2'" "<backingStore type='file'><format type='qcow2'/><source file='$work/base.qcow2'/></backingStore>"
qemu-img create -q -f qcow2 "$pool/win.qcow2" 16M
says "adopt: a backing file that only the definition names" 0 "copied: $work/base.qcow2" adopt
check "adopt: ... is the unit's own now" denies grep -F "$work/base.qcow2" "$data/win.xml"
check "adopt: ... and the image names it too" reads win.qcow2 7 0
with_snapshots() { # an internal one, then two external ones, the second of which was given up
	new_win
	sed 's#<loader.*</nvram>##; s#<target dev=.vdb.#<readonly/>&#' "$work/win.xml" >"$work/bios.xml" # else libvirt takes no internal one
	snap_virt "define $work/bios.xml; snapshot-create-as win inner; define $work/win.xml; detach-disk win vdb --config" >/dev/null
	snap_virt "snapshot-create-as win old --disk-only" >/dev/null && defined >"$work/win.xml" &&
		qemu-io -f qcow2 -c 'write -P 8 64k 64k' "$pool/win.old" >/dev/null &&
		snap_virt "snapshot-create-as win branch --disk-only; define $work/win.xml; snapshot-current win old" >/dev/null
}
check "adopt: a VM with an NVRAM and snapshots" with_snapshots
before=$(sha256sum "$pool/win.qcow2" "$pool/win.branch")
says "adopt: its bases are copied ahead" 0 "snapshots: kept" adopt --copy-bases --ahead
ahead=$(stat -c %i "$pool"/.vmtwin/win/adopting.copies/* | sort)
says "adopt: with its snapshots" 0 "is adopted" adopt --copy-bases
check "adopt: ... those copies are used" are_equal "$ahead" "$(stat -c %i "$data/win.qcow2" "$data/win.branch" | sort)"
check "adopt: ... the originals are unchanged" are_equal "$before" "$(sha256sum "$pool/win.qcow2" "$pool/win.branch")"
rm "$pool/win.qcow2" "$pool/win.branch"
check "adopt: ... each chain is whole without them" eval 'reads win.old 7 0 && reads win.old 8 64k && reads win.branch 7 0 && reads win.branch 8 64k'
for name in inner old branch; do
	check "adopt: ... the snapshot $name has the new paths" names_only_the_unit <<<"$(snap_virt snapshot-dumpxml win $name || echo "$pool/lost")"
done
check "adopt: ... the current one is the same" test "$(snap_virt snapshot-current win --name)" = old
check "adopt: ... the other branch is known as unused" grep -q "^unused .* $pool/win/win.branch$" "$data/win.xml"
with_snapshots
(strace -f -o /dev/null -P /usr/bin/qemu-img -e inject=execve:error=EIO "$vmtwin" adopt win --hosts one,two --host one --copy-bases) >/dev/null 2>&1
says "adopt: interrupted before the images know their bases" 0 "by an earlier run" adopt
rm "$pool/win.qcow2"
check "adopt: ... they know them now" reads win.old 7 0

with_snapshots
no_big_files() { (trap '' XFSZ && ulimit -f 64 && "$@"); }
for option in --ahead ''; do
	says "adopt: a copy that fails $option" 1 "cannot copy" no_big_files adopt --copy-bases $option
	check "adopt: ... is removed" test ! -e "$pool/.vmtwin/win"
done
new_win
mv "$pool/win.qcow2" "$pool/base.qcow2"
qemu-img create -q -f qcow2 -F qcow2 -b "$pool/base.qcow2" "$pool/win.qcow2"
snap_virt "start win; destroy win; snapshot-create-as win one --disk-only --no-metadata --diskspec vdb,snapshot=no" >/dev/null
qemu-img rebase -f qcow2 -b '' "$pool/win.one"
says "adopt: an image that was made independent" 0 "is adopted" adopt
check "adopt: ... the definition names no old base" names_only_the_unit <"$data/win.xml"

# --- a block device ---
cp "$work/adopt.qcow2" "$work/device" && truncate -s 2M "$work/device"
loop=$(losetup -f --show "$work/device")
ln -s "$loop" "$work/lv"
new_win block "dev='$work/lv'" '<shareable/>' raw
says "adopt: a device for several VMs" 0 "not mirrored: $work/lv (disk vda), which both hosts must reach" adopt
new_win block "dev='$work/lv'"
mark=/var/lib/vmtwin/jobs/other.json
mkdir -p "${mark%/*}" && echo '{"format":1,"kind":"protect","phase":"switching","uuid":"7b5f0e7c-8c52-4b8e-9d5a-3f2a1c6d7e81","disk":"vda"}' >$mark
refuses "a disk that may have been switched to a copy" "finish that with vmtwin protect win"
rm $mark
# Through another node, as QEMU does it, so that the time of the device's own node stays.
scribble() { printf %s "$1" | dd of="$work/node" bs=1M seek=1 conv=notrunc,fsync status=none; } # TEXT
mknod "$work/node" b 7 "$((0x$(stat -c %T "$loop")))"
written_meanwhile() { # the adoption stands still after its copy
	local tracer
	: >"$work/trace"
	strace -f -o "$work/trace" -e trace=syncfs -e inject=syncfs:signal=STOP:when=1 "$vmtwin" adopt win --hosts one,two --host one --directory "$pool/win" &
	tracer=$!
	until grep -q 'stopped by SIGSTOP' "$work/trace" || ! alive $tracer; do sleep 0.05; done
	scribble meanwhile
	kill -CONT "$(awk '/stopped by SIGSTOP/ { print $1; exit }' "$work/trace")"
	wait $tracer
}
says "adopt: a device that is written to meanwhile" 1 "was written to while it was copied; nothing was changed" written_meanwhile
says "adopt: a block device" 0 "copied: $loop, a device" adopt --directory "$pool/win"
check "adopt: ... is a file in the unit" cmp "$loop" "$data/lv"
check "adopt: ... which the definition names" grep -F "<source file='$pool/win/lv'" "$data/win.xml"
new_win
qemu-img create -q -f qcow2 -F qcow2 -b "$work/lv" "$pool/win.qcow2"
says "adopt: a base on a device" 0 "copied: $loop" adopt --copy-bases --ahead
scribble committed
says "adopt: ... that is written to before the shutdown" 0 "is adopted" adopt --copy-bases
check "adopt: ... is copied as it is then" cmp "$loop" "$data/lv"
device_interrupted() { # between the unit's file and libvirt's new definition
	for ((n = 1; n < 30; n++)); do
		new_win block "dev='$work/lv'"
		in_pieces fsync $n --directory "$pool/win"
		[ ! -e "$conf" ] || break
	done
	grep -qF "$work/lv" <<<"$(defined)"
}
check "adopt: a device, interrupted" device_interrupted
scribble since
says "adopt: ... and written to since" 1 "cp --sparse=always --preserve=all $work/lv $data/lv" adopt
cp --sparse=always --preserve=all "$work/lv" "$data/lv"
renumbered=$(losetup -f --show "$work/device")
losetup -d "$loop"
loop=$renumbered
rm "$work/lv"
says "adopt: ... and not active after a boot" 1 "make the device available" adopt
ln -s "$loop" "$work/lv"
says "adopt: ... copied again, and with another number" 0 "is adopted" adopt
check "adopt: ... has the new data" cmp "$loop" "$data/lv"
losetup -d "$loop"

# --- firmware without an NVRAM ---
new_win
sed -i "s#<nvram>.*</nvram>##; s#type='pflash'#& stateless='yes'#" "$work/win.xml"
check "adopt: a stateless loader is defined" snap_virt define "$work/win.xml"
says "adopt: a stateless loader" 0 "win is adopted" adopt
check "adopt: ... gets no NVRAM" lacks nvram defined
new_win
cp /usr/share/seabios/bios-256k.bin "$pool/nvram/all.fd"
sed -i "s#<loader.*</nvram>#<loader readonly='no' type='pflash'>$pool/nvram/all.fd</loader>#" "$work/win.xml"
check "adopt: a loader that is written to is defined" snap_virt define "$work/win.xml"
says "adopt: a loader that is written to" 0 "loader: $pool/win/all.fd instead of" adopt
check "adopt: ... is copied" cmp "$pool/nvram/all.fd" "$pool/.vmtwin/win/data/all.fd"

# --- there and back ---
adopted() { # the VM is the unit's, and nothing of it is elsewhere
	[ -e $conf ] && cmp "$pool/.vmtwin/win/data/win.qcow2" "$work/adopt.qcow2" && cmp "$pool/.vmtwin/win/data/vdb-win.qcow2" "$work/data" &&
		cmp "$pool/.vmtwin/win/data/win_VARS.fd" "$work/vars" && [ ! -e "$pool/win.qcow2" ] && [ ! -e "$pool/data/win.qcow2" ] && [ ! -e "$pool/nvram/win_VARS.fd" ] &&
		[ -z "$(ls -A "$pool/win")" ] && [ ! -e "$pool/.vmtwin/win/adopting" ] && cmp <(defined) <(sed '/^<!-- Saved by vmtwin on /,$d' "$pool/.vmtwin/win/data/win.xml") &&
		grep -q 'Autostart: *disable' <<<"$(snap_virt dominfo win)"
}
new_win
tpm=tpm2/tpm2-00.permall place=/var/lib/libvirt/swtpm/7b5f0e7c-8c52-4b8e-9d5a-3f2a1c6d7e81
tpm_is() { [ "$(cat "$1/$tpm")" = "$2" ] || { head "$1/$tpm"*; return 1; }; } # DIRECTORY TEXT
mkdir -p "$place/tpm2" && echo sealed >"$place/$tpm"
before=$(defined)
says "adopt: done" 0 "on two, type: vmtwin create win --directory $pool/win --hosts one,two --good-host one --port 7791" adopt # 7790 is that of the unit snap
check "adopt: ... all is in the unit" adopted
check "adopt: ... the state of its TPM too" tpm_is "$pool/.vmtwin/win/data/tpm" sealed
check "adopt: ... as it said" grep -q "copied: $place" <<<"$output"
echo 'sealed in the unit' >"$pool/.vmtwin/win/data/tpm/$tpm"
check "adopt: ... the definition differs in what was told only" diff <(sed "s#$pool/win.qcow2#$pool/win/win.qcow2#; s#$pool/data/win.qcow2#$pool/win/vdb-win.qcow2#
	s#$pool/nvram/#$pool/win/#; s# discard='unmap'# cache='none' discard='unmap'#; s#cache='writeback'#cache='none'#" <<<"$before") <(defined)
says "adopt: again" 1 "unit 'win' already exists" adopt
before=$(all_of_it)
says "release: Pacemaker does not answer" 1 'Start it: pcs cluster start; then take the VM out of the cluster, and release it on the host that this command names: vmtwin-config remove win.' \
	$vmtwin release win
pacemaker_says with_quorum='"false"'
says "release: the cluster has no quorum" 1 'pcs quorum status' $vmtwin release win
pacemaker_says with_quorum='"true"' '<resource id="win" resource_agent="ocf:vmtwin:vm"/>'
says "release: the cluster has the VM" 1 'still has its resource win' $vmtwin release win --force
check "release: ... and changes nothing" test "$before" = "$(all_of_it)"
pacemaker_says with_quorum='"true"'
says "release: --dry-run" 0 'nothing was changed' $vmtwin release win --dry-run
check "release: ... changes nothing" adopted
says "release: done" 0 'virsh start' $vmtwin release win
check "release: ... the files are back" cmp "$pool/win/win.qcow2" "$work/adopt.qcow2"
check "release: ... libvirt has the state of its TPM" tpm_is "$place" 'sealed in the unit'
check "release: ... and what was there before is kept" grep -qx sealed "$place/$tpm.replaced"
echo 'sealed by libvirt' >"$place/$tpm"
check "release: ... the VM starts" snap_virt start win
snap_virt destroy win >/dev/null
says "adopt: from its own directory, with all that is there" 0 'is adopted' adopt --directory "$pool/win"
check "adopt: ... that too" adopted
check "adopt: ... with the TPM as libvirt had it last" tpm_is "$pool/.vmtwin/win/data/tpm" 'sealed by libvirt'
echo 'sealed in the unit' >"$pool/.vmtwin/win/data/tpm/$tpm"
sed -i "s#</devices>#<tpm><backend type='emulator'/></tpm>&#" "$pool/.vmtwin/win/data/win.xml"
mkdir "$pool/.vmtwin/win/data/spare" && mv "$pool/.vmtwin/win/data/"{tpm/$tpm,spare/} # as virsh undefine leaves it
says "destroy: gives the VM back as well" 0 'was removed from this host' $vmtwin destroy win --keep-data
check "destroy: ... with its TPM" tpm_is "$place" 'sealed in the unit'
older=$(cat "$pool/win/win.xml.replaced")
chown 12:34 "$pool/win" "$pool/win/win.qcow2"
chmod 770 "$pool/win"
says "adopt: --dry-run with a directory that is not root's" 0 "directory: will belong to root, with mode 0751" adopt --directory "$pool/win" --dry-run
check "adopt: ... leaves it so" test "$(stat -c '%u:%g %a' "$pool/win")" = '12:34 770'
for option in --dry-run ''; do
	says "adopt: once more, beside an older definition $option" 0 "renamed: $pool/win/win.xml, to win.xml.replaced-2" adopt --directory "$pool/win" $option
done
check "adopt: ... which stays as it is" are_equal "$older" "$(cat "$pool/.vmtwin/win/data/win.xml.replaced")"
check "adopt: ... as all the rest" adopted
check "adopt: ... the directory is root's, the image is not" test "$(stat -c '%u:%g' "$pool/win" "$pool/.vmtwin/win/data" "$pool/.vmtwin/win/data/win.qcow2" | xargs)" = '0:34 0:34 12:34'
$vmtwin release win >/dev/null
qemu-img create -q -f qcow2 -F qcow2 -b win.qcow2 "$pool/win/win.old"
says "adopt: with an old snapshot beside the image" 0 'is adopted' adopt --directory "$pool/win"
check "adopt: ... of which the unit knows that it is not used" grep -q "^unused .* $pool/win/win.old$" "$pool/.vmtwin/win/data/win.xml"
$vmtwin release win >/dev/null
rm "$pool/win/win.old"
# --- which definition is the newer one ---
edited() { # FROM TO: adopted, and changed in libvirt while the VM is off
	adopt --directory "$pool/win" >/dev/null
	defined | sed "s#$1#$2#" >"$work/edited.xml"
	check "release: a change in libvirt" snap_virt define "$work/edited.xml"
}
edited ">24576</memory>" ">32768</memory>"
says "release: --dry-run after a change in libvirt" 0 'libvirt keeps its definition' $vmtwin release win --dry-run
says "release: after a change in libvirt" 0 "libvirt keeps its definition, which was changed since $pool/win/win.xml was saved" $vmtwin release win
check "release: ... which is still there" grep -q ">32768</memory>" <<<"$(defined)"
edited "$pool/win/win.qcow2" "$pool/win/gone.qcow2"
says "release: a definition without the VM's images" 0 'virsh start' $vmtwin release win
check "release: ... gives way to the unit's" grep -q "$pool/win/win.qcow2" <<<"$(defined)"
edited ">32768</memory>" ">24576</memory>"
sed -i 's/^<!-- Saved by vmtwin on [^ ]*/<!-- Saved by vmtwin on two/' "$pool/.vmtwin/win/data/win.xml"
says "release: a definition that the other host saved" 0 'virsh start' $vmtwin release win
check "release: ... is taken" grep -q ">32768</memory>" <<<"$(defined)"
rm -rf "$pool/.vmtwin"

# --- a copied image, from another file system ---
mkdir -p "$work/elsewhere"
mount -t tmpfs -o size=40M tmpfs "$work/elsewhere"
for ((n = 1; n < 30; n++)); do # until it is killed between the unit's file and libvirt's new definition
	new_win
	mv "$pool/data/win.qcow2" "$work/elsewhere/"
	sed -i "s#$pool/data/win.qcow2#$work/elsewhere/win.qcow2#" "$work/win.xml"
	snap_virt define "$work/win.xml" >/dev/null
	in_pieces fsync $n
	[ ! -e $conf ] || break
done
if [ -e $conf ] && grep -q "$work/elsewhere" <<<"$(defined)"; then
	touch "$work/elsewhere/win.qcow2"
	says "adopt: interrupted, and a copied image has changed since" 1 "cp --sparse=always --preserve=all $work/elsewhere/win.qcow2 $pool/.vmtwin/win/data/vdb-win.qcow2" adopt
	cp --sparse=always --preserve=all "$work/elsewhere/win.qcow2" "$pool/.vmtwin/win/data/vdb-win.qcow2"
	says "adopt: ... copied again as it says" 0 'is adopted' adopt
	check "adopt: ... the old image is still there" cmp "$work/elsewhere/win.qcow2" "$work/data"
else
	fail "adopt: killed after the unit's file" "no such step"
fi
umount "$work/elsewhere"

# --- killed at each step: untouched or adopted, and the same command gets to the end ---
untouched() {
	[ ! -e $conf ] && [ "$(defined)" = "$before" ] && cmp "$pool/win.qcow2" "$work/adopt.qcow2" && cmp "$pool/data/win.qcow2" "$work/data" &&
		cmp "$pool/nvram/win_VARS.fd" "$work/vars"
}
in_unit() { [ -e $conf ] && cmp "$pool/.vmtwin/win/data/win.qcow2" "$work/adopt.qcow2" && cmp "$pool/.vmtwin/win/data/vdb-win.qcow2" "$work/data"; }
# VMTWIN_OCF_EVERY=1: at each single one, instead of every fourth.
kills=0 bad='' every=${VMTWIN_OCF_EVERY:-4}
for step in mkdir link linkat rename renameat2 fsync syncfs ioctl fchmod unlink unlinkat rmdir; do
	for ((n = 1 + RANDOM % every; n < 60; n += every)); do
		new_win
		before=$(defined)
		in_pieces "$step" $n
		[ $? = 137 ] || break
		kills=$((kills + 1))
		untouched >/dev/null 2>&1 || in_unit || bad+=" $step:$n"
		output=$(adopt 2>&1) || [[ $output = *"already exists"* ]] || bad+=" $step:$n:$output"
		adopted || bad+=" after-$step:$n"
	done
done
check "adopt: killed at $kills steps, no VM is lost" test -z "$bad" -a "$kills" -gt 8
[ -z "$bad" ] || echo "$bad" | head -c 2000
new_win
snap_virt undefine win --keep-nvram >/dev/null
chattr -R -i "$pool" 2>/dev/null
rm -rf "$pool" $conf
