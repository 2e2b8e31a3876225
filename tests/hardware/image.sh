# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # bed.sh's
# What the three machines have before the user types anything. It is made at native speed, and kept while the packages and this file are
# the same. The hosts have what the product's package depends on and recommends, but not the product: a new package needs no new image.

host_packages() {
	echo "linux-image-amd64 udev zstd apparmor openssh-server borgbackup python3-pyfuse3 virtinst $default_network_packages"
	mixed_packages "$release"
	product_names "$release" Depends
	product_names "$release" Recommends
}

system_make() { # TREE PACKAGE...
	local tree=$1
	shift
	tree_download "$release" "$@"
	tree_copy "$release" "$tree"
	# An emulated processor takes minutes to unpack all drivers.
	printf 'MODULES=list\nRESUME=none\n' | install -D -m 644 /dev/stdin "$tree/etc/initramfs-tools/conf.d/bed"
	printf '%s\n' virtio_pci virtio_blk ext4 crc32c_generic >"$tree/etc/initramfs-tools/modules"
	printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$tree/usr/sbin/policy-rc.d"
	in_tree "$tree" "DEBIAN_FRONTEND=noninteractive apt-get -q -y install $*"
	# From here on dpkg must sync what it writes, and apt has no mirror.
	rm -rf "$tree"/{usr/sbin/policy-rc.d,etc/dpkg/dpkg.cfg.d/machine,var/cache/apt/archives/*.deb,var/lib/apt/lists/*}
	printf '%s\n' '127.0.0.1 localhost' '10.0.0.1 host1' '10.0.0.2 host2' '10.0.0.3 host3' >"$tree/etc/hosts"
	: >"$tree/etc/resolv.conf"
	install -D -m 600 "$kept/key.pub" "$tree/root/.ssh/authorized_keys"
}

# One image serves both hosts: each gets its name from the kernel's command line, and its address by its network card.
host_settings() { # TREE
	local tree=$1 host
	echo '/dev/vda / ext4 errors=remount-ro 0 1' >"$tree/etc/fstab"
	rm -f "$tree/etc/hostname" "$tree/var/lib/dbus/machine-id"
	: >"$tree/etc/machine-id"
	for host in host1 host2; do
		printf '%s\n' '[Match]' "MACAddress=$(mac_address 0 $host)" '[Network]' LinkLocalAddressing=no IPv6AcceptRA=no \
			"Address=10.0.0.${host#host}/24" >"$tree/etc/systemd/network/10-$host.network"
	done
	install -m 600 "$kept/key" "$tree/root/.ssh/id_ed25519"
	echo "host3,10.0.0.3 $(<"$kept/host3/etc/ssh/ssh_host_ed25519_key.pub")" >"$tree/root/.ssh/known_hosts"
	in_tree "$tree" 'systemctl enable systemd-networkd; systemctl mask apt-daily.timer apt-daily-upgrade.timer e2scrub_reap fstrim.timer'
}

images_make() { # PACKAGE...: of the hosts
	ssh-keygen -q -t ed25519 -N '' -C bed -f "$kept/key"
	# shellcheck disable=SC2086 # words
	system_make "$kept/host3" $third_packages
	system_make "$kept/host" "$@"
	host_settings "$kept/host"
	cp "$kept"/host/boot/vmlinuz-* "$kept/vmlinuz"
	cp "$kept"/host/boot/initrd.img-* "$kept/initrd"
	mke2fs -q -t ext4 -E lazy_itable_init=0 -d "$kept/host" "$kept/host.raw" 16G
	rm -rf --one-file-system "$kept/host"
}

# To be run in a subshell, which it ends at the first failure.
images_prepare() {
	local packages recipe
	tree_make "$release"
	product_make "$release"
	packages=$(host_packages | xargs -n 1 | sort -u | xargs)
	recipe="$packages $(cksum <"$here/image.sh")"
	[ "$(cat "$kept/recipe" 2>/dev/null)" != "$recipe" ] || return 0
	say "making the hosts' image (once): $kept/log"
	set -e
	rm -rf --one-file-system "$kept"
	mkdir -p "$kept"
	# shellcheck disable=SC2086 # words
	images_make $packages >"$kept/log" 2>&1 </dev/null
	echo "$recipe" >"$kept/recipe"
}
