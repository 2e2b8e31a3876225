# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # session.sh's
# An OVA as VMware exports it: Debian with GRUB on a SCSI disk, in the network "VM Network". It runs the writer of tests/guest.

readonly ova_mib=1200

ova_system() { # TREE
	tree_copy "$VT_RELEASE" "$1" && install -D /dev/stdin "$1/etc/initramfs-tools/conf.d/ova" <<<$'MODULES=list\nRESUME=none\nFSTYPE=ext4' &&
		echo "UUID=$uuid / ext4 defaults 0 1" >"$1/etc/fstab" &&
		in_tree "$1" "DEBIAN_FRONTEND=noninteractive apt-get -q -y install $ova_packages" || return 1
	rm -rf "$1"/var/{cache/apt,lib/apt/lists}
	install "$guest/writer" "$1/usr/local/bin/"
	install /dev/stdin "$1/usr/local/bin/load" <<-'END'
		#!/bin/bash
		tag=$RANDOM
		printf '\nBOOT %s\n' $tag
		[ ! -e /run/initramfs/fsck-root ] || echo FSCK clean
		exec writer --tag $tag --rate 5 /srv/ring
	END
	cat >"$1/etc/systemd/system/writer.service" <<-'END'
		[Service]
		ExecStart=/usr/local/bin/load
		StandardOutput=tty
		TTYPath=/dev/ttyS0
	END
	ln -s ../writer.service "$1/etc/systemd/system/multi-user.target.wants/"
}

# grub-install wants a block device. GRUB's first sector finds the rest right behind itself.
ova_disk() { # TREE DISK
	local words="root=UUID=$uuid fsck.mode=force quiet no_timer_check mitigations=off cryptomgr.notests" kernel
	kernel=$(ls "$1/lib/modules")
	printf '%s\n' GRUB_TIMEOUT=0 GRUB_TERMINAL=console "GRUB_CMDLINE_LINUX='$words'" >"$1/etc/default/grub"
	printf '%s\n' 'set timeout=0' 'menuentry Debian {' "linux /boot/vmlinuz-$kernel $words" "initrd /boot/initrd.img-$kernel" '}' |
		install -D -m 644 /dev/stdin "$1/boot/grub/grub.cfg"
	in_tree "$1" 'cp -r /usr/lib/grub/i386-pc /boot/grub/ && grub-mkimage -O i386-pc -p "(hd0,1)/boot/grub" -o /core biosdisk part_msdos ext2' &&
		cat "$1/boot/grub/i386-pc/boot.img" "$1/core" >"$2" && truncate -s ${ova_mib}M "$2" &&
		printf 'label: dos\n2048,,L,*\n' | on host1 sfdisk -q --wipe never "${2#"$lab_dir"/host1}" &&
		mke2fs -qF -t ext4 -U "$uuid" -E offset=1048576 -d "$1" "$2" $((ova_mib - 1))M
}

ova_item() { # TYPE ID ELEMENT=VALUE...
	local pair
	echo "<Item><rasd:ResourceType>$1</rasd:ResourceType><rasd:InstanceID>$2</rasd:InstanceID>"
	for pair in "${@:3}"; do echo "<rasd:${pair%%=*}>${pair#*=}</rasd:${pair%%=*}>"; done
	echo '</Item>'
}
ova_description() { # NAME
	cat <<-END
		<?xml version="1.0" encoding="UTF-8"?>
		<Envelope xmlns="http://schemas.dmtf.org/ovf/envelope/1" xmlns:ovf="http://schemas.dmtf.org/ovf/envelope/1"
		 xmlns:rasd="http://schemas.dmtf.org/wbem/wscim/1/cim-schema/2/CIM_ResourceAllocationSettingData">
		<References><File ovf:href="$1-disk1.vmdk" ovf:id="file1"/></References>
		<DiskSection><Disk ovf:capacity="$((ova_mib << 20))" ovf:diskId="vmdisk1" ovf:fileRef="file1"/></DiskSection>
		<NetworkSection><Network ovf:name="VM Network"/></NetworkSection>
		<VirtualSystem ovf:id="$1"><Name>$1</Name><VirtualHardwareSection>
		$(ova_item 3 1 VirtualQuantity=1)
		$(ova_item 4 2 VirtualQuantity=256)
		$(ova_item 6 3 ResourceSubType=lsilogic)
		$(ova_item 17 4 HostResource=ovf:/disk/vmdisk1 Parent=3)
		$(ova_item 10 5 'Connection=VM Network' ResourceSubType=VmxNet3)
		</VirtualHardwareSection></VirtualSystem></Envelope>
	END
}

# As /root/NAME.ova on host1.
ova_make() { # NAME
	local work=$lab_dir/host1/var/tmp/ova uuid=7e570a00-1111-4222-8333-444455556666
	mkdir "$work" && ova_system "$work/tree" && ova_disk "$work/tree" "$work/disk" && ova_description "$1" >"$work/$1.ovf" &&
		qemu-img convert -f raw -O vmdk -o subformat=streamOptimized "$work/disk" "$work/$1-disk1.vmdk" &&
		tar -C "$work" -cf "$lab_dir/host1/root/$1.ova" "$1.ovf" "$1-disk1.vmdk" && rm -r "$work"
}
