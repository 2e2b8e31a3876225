# shellcheck shell=bash disable=SC2034,SC2154 # variables of run and lib.sh, and of the parts that source this
# SPDX-License-Identifier: GPL-2.0-or-later
# The unit snap with a real QEMU guest (firmware only) under a libvirtd of its own. Fails if that can't be had.

if ! command -v libvirtd >/dev/null || ! command -v qemu-system-x86_64 >/dev/null; then
	skip "snapshot, definition: all checks: libvirtd or qemu-system-x86_64 is not installed"
	return 1
fi

unit snap
snapdir=$work/images/snap
snap_vm() { agent vm "$1" unit=snap start_tries=1 start_interval=1 stop_tries=1 stop_interval=1 "${@:2}"; }
snap_virt() { timeout 20 virsh -q -c qemu:///system "$@"; }
snap_answers() { snap_virt list; }
# The image that the running VM writes to.
snap_image() { snap_virt domblklist snap | awk '$1 == "vda" { print $2 }'; }
writes_to() { [ "$(snap_image)" = "$1" ] || { echo "it writes to $(snap_image)"; return 1; }; }
# The guest writes. QEMU does that for it, because it has only its firmware.
snap_writes() { lacks 'rror' snap_virt qemu-monitor-command snap --hmp 'qemu-io -d /machine/peripheral/virtio-disk0/virtio-backend "write -f 0 64k"'; }
# As after a failover: this host's libvirt knows nothing of the VM.
snap_forgotten() { snap_virt undefine snap --snapshots-metadata --checkpoints-metadata --nvram; }
# As if the VM had run on another host, which has saved all its records.
snap_ran_elsewhere() {
	sed -i 's/^\( *"host": *\)"[^"]*"/\1"another"/' "$snapdir/.inventory.json"
	find "$snapdir" -name '*.xml' -exec sed -i "s/^<!-- Saved by vmtwin on [^ ]*/<!-- Saved by vmtwin on another/" {} +
}
force_start() { /run/built/vmtwin force-start snap "$@" </dev/null; }
force_says() { # CODE PATTERN [OPTION...]
	local out
	out=$(force_start "${@:3}" 2>&1)
	[ $? = "$1" ] && grep -qz -- "$2" <<<"$out" && return
	echo "$out"
	return 1
}

if ! snap_answers 2>/dev/null; then
	mkdir -p /etc/libvirt /var/lib/libvirt /var/log/libvirt/qemu /var/cache/libvirt
	rm -f /etc/libvirt/qemu/networks/autostart/* /etc/libvirt/qemu/autostart/* /run/libvirtd.pid
	printf '%s\n' 'security_driver = "none"' 'user = "root"' 'group = "root"' 'cgroup_controllers = []' 'namespaces = []' \
		'stdio_handler = "file"' 'remember_owner = 0' >/etc/libvirt/qemu.conf
	: >/etc/libvirt/libvirtd.conf
	libvirtd >"$work/libvirtd.log" 2>&1 &
	wait_for 20 snap_answers || fail "a private libvirtd starts" "$(tail -5 "$work/libvirtd.log")"
fi

rm -rf "${snapdir:?}"/* "$snapdir/.inventory.json" # of the part before
qemu-img create -q -f qcow2 "$snapdir/disk.qcow2" 16M
cat >"$snapdir/snap.xml" <<-END
	<domain type='qemu'>
	  <name>snap</name><uuid>0c0f63f0-7f0e-4d4e-8a52-6a3d3d0f1a11</uuid>
	  <memory unit='MiB'>24</memory>
	  <os><type arch='x86_64' machine='pc'>hvm</type></os>
	  <devices>
	    <emulator>$(command -v qemu-system-x86_64)</emulator>
	    <disk type='file' device='disk'><driver name='qemu' type='qcow2'/>
	      <source file='$snapdir/disk.qcow2'/><target dev='vda' bus='virtio'/></disk>
	    <controller type='usb' model='none'/>
	  </devices>
	</domain>
END
