# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154,SC2317 # sourced by run after lib/test.sh; the table calls the functions
# Guest: sector
# Afterwards: any state
# Ways in which an administrator breaks the start of a VM on the standby host alone, although nothing that its definition names is
# missing. The trial start finds each of them, status gives the reason, and after the repair `vmtwin check` makes the host green again.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"
modules=/usr/lib/x86_64-linux-gnu/qemu
[ -e $modules/hw-display-qxl.so ] || { skip "QEMU's modules for SPICE are not installed"; exit 0; }

# name | the reason in status | break | undo
ways() {
	cat <<-'TABLE'
		VNC with TLS and no certificates | ca-cert.pem | configure 'vnc_tls = 1' | unconfigure
		SPICE with TLS and no certificates | Could not load certificates | configure 'spice_tls = 1' | unconfigure
		VNC listens on another host's address | [Ff]ailed to [bf]ind | configure 'vnc_listen = "192.0.2.7"' | unconfigure
		virtlogd is stopped | virtlogd-sock | configure 'stdio_handler = "logd"' && each "$standby" stop virtlogd | each "$standby" start virtlogd && unconfigure
		locking without virtlockd | virtlockd-sock | configure 'lock_manager = "lockd"' | unconfigure
		a module is missing | video model 'qxl' | hide $modules/hw-display-qxl.so | restore $modules/hw-display-qxl.so
		a module is cut short | failed to open module | spoil $modules/hw-usb-redirect.so | restore $modules/hw-usb-redirect.so
		the network card's ROM is missing | efi-virtio.rom | hide /usr/lib/ipxe/qemu/efi-virtio.rom | restore /usr/lib/ipxe/qemu/efi-virtio.rom
		only root may read the BIOS | could not load PC BIOS | there chmod 600 /usr/share/seabios/bios-256k.bin | there chmod 644 /usr/share/seabios/bios-256k.bin
		the keymap is missing | keymap | hide /usr/share/qemu/keymaps/de | restore /usr/share/qemu/keymaps/de
		the hook for VMs fails | site-prepare | hook qemu prepare site-prepare | unhook qemu
		the hook for networks fails | site-firewall | hook network port-created site-firewall | unhook network
		the logs are read-only | Read-only file system | there mount --bind -o ro /var/log/libvirt/qemu /var/log/libvirt/qemu | there umount /var/log/libvirt/qemu
		libvirt's directory is full | No space left | there mount -t tmpfs -o nr_inodes=1,mode=755 full /var/lib/libvirt/qemu | there umount /var/lib/libvirt/qemu
		only root may enter the images | Permission denied | there chmod 700 /var/lib/libvirt/images | there chmod 711 /var/lib/libvirt/images
		a wrapper limits QEMU's memory | Cannot allocate memory | there sed -i '2i ulimit -v 600000' "$VT_EMULATOR" | there sed -i 2d "$VT_EMULATOR"
	TABLE
}

there() { on "$standby" "$@"; }
new_libvirtd() { each "$standby" stop libvirtd && each "$standby" start libvirtd && wait_for 60 virsh_on "$standby" version; }
configure() { # LINE...: of qemu.conf
	there bash -c 'cp -p "$0" /root/ && for line; do sed -i "/^${line%% *} /d" "$0" && echo "$line" >>"$0"; done' /etc/libvirt/qemu.conf "$@" &&
		new_libvirtd
}
unconfigure() { restore /etc/libvirt/qemu.conf && new_libvirtd; }
hide() { there mv "$1" /root/; } # FILE
spoil() { there cp -p "$1" /root/ && there truncate -s 100 "$1"; } # FILE
restore() { there mv "/root/${1##*/}" "$1"; } # FILE
hook() { # KIND OPERATION PROGRAM: the hook calls a program that this host lacks
	there install -D /dev/stdin "/etc/libvirt/hooks/$1" <<<$'#!/bin/sh\n'"[ \"\$2\" != $2 ] || exec /usr/local/sbin/$3" && new_libvirtd
}
unhook() { there rm "/etc/libvirt/hooks/$1" && new_libvirtd; } # KIND

add_network() { # HOST
	on "$1" ip link add br7 up type bridge &&
		define_object "$1" net "<network><name>lan</name><forward mode='bridge'/><bridge name='br7'/></network>" &&
		virsh_on "$1" net-start lan && virsh_on "$1" net-autostart lan
}
devices="<controller type='usb' model='qemu-xhci'/><interface type='network'><source network='lan'/><model type='virtio'/></interface>\
<graphics type='vnc' autoport='yes' keymap='de'/><graphics type='spice' autoport='yes'/><video><model type='qxl'/></video>\
<redirdev bus='usb' type='spicevmc'/><sound model='ich9'/>"

# The exit code of check says nothing here: the lab's hosts have no systemd, which is an error too.
trial_says() { # PATTERN
	local out
	out=$(quiet_on "$standby" timeout 120 vmtwin check vm1)
	grep -qE -- "$1" <<<"$out" || { grep -v '^ok' <<<"$out"; return 1; }
}
is_found() { # REASON
	trial_says "^error +trial start .*$1" && is_named " $standby +SECOND +orange .*a trial start on $standby has failed: .*$1"
}
is_well() { trial_says '^ok +trial start' && becomes_green 60; }

host=$(vm_host)
standby=$(other "$host")
started=$(boots)
need "a network on $host" add_network "$host"
need "a network on $standby" add_network "$standby"
need "the VM gets a desktop's devices" redefine "$host" "/<controller type='usb'/d; s|</devices>|$devices&|"
need "the hosts have judged" judged "$host"
need "the definition is saved" wait_for 60 is_saved "$host"
need "the trial succeeds" is_well

while IFS='|' read -r -u 3 name reason break undo; do
	name=${name% } reason=${reason# }
	need "$name: done" eval "$break"
	check "$name: the trial finds it" is_found "${reason% }"
	need "$name: undone" eval "$undo"
	need "$name: green again" is_well
done 3< <(ways)

check "the VM has stayed on $host" stays_on "$host"
check "it was not restarted" test "$(boots)" = "$started"
check "$(verdict)" nothing_lost
