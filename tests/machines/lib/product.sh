# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # expanded by other shells; common.sh's
# The product as machines get it: built here, for their release.

# A field of the package that lists others: their names, of alternatives the first that the release has.
product_names() { # RELEASE FIELD
	local choices name
	dpkg-deb -f "$(product_deb "$1")"/vmtwin_*.deb "$2" | sed 's/([^)]*)//g' | tr ',|' '\n ' | while read -r -a choices; do
		for name in "${choices[@]}"; do
			[ ${#choices[@]} = 1 ] || tree_has "$1" "$name" || continue
			printf '%s ' "$name"
			break
		done
	done
}

product_deb() { echo "$machines_base/product/${VT_LAB##*-}/$1"; } # RELEASE: the directory where its package lies
released=$(<"$repo/tests/previous-release")
released_dir() { echo "$machines_base/released/$released-$1"; } # RELEASE: the directory with the previous release's package
# What Debian installs with libvirt by recommendation, and its network `default` can't start without.
readonly default_network_packages="dnsmasq-base iptables"

# What README wants of the third machine.
readonly third_packages="corosync-qnetd openssh-server sudo"

# What the everyday jobs of the guide need. The programs for a UPS exclude each other.
readonly operations_packages="ovmf swtpm-tools virtnbdbackup"
readonly ups_packages=("nut-server nut-client" apcupsd)

operations_download() { # RELEASE
	local packages
	for packages in "$operations_packages" "${ups_packages[@]}"; do
		# shellcheck disable=SC2086 # words
		tree_download "$1" $packages
	done
}

# What docs/guide/BACKUP.md speaks of, and what their mounts need.
# shellcheck disable=SC2034 # for run and t_backup.sh
readonly backup_packages="borgbackup python3-pyfuse3 restic fuse3"

# What the guest in the OVA has. virt-v2v needs a kernel on its host too, which a container lacks.
# shellcheck disable=SC2034 # for run and ova.sh
readonly ova_packages="linux-image-cloud-amd64 initramfs-tools e2fsprogs zstd udev grub-pc-bin grub2-common qemu-guest-agent"

# What a VM of virt-install with UEFI and a TPM needs on a host. Debian 13 has SPICE in a package that QEMU recommends.
mixed_packages() { echo ovmf swtpm-tools "$(! tree_has "$1" qemu-system-modules-spice || echo qemu-system-modules-spice)"; } # RELEASE

# What docs/guide/MONITORING.md speaks of: on the pair, and on the site's third machine.
readonly watched_packages="msmtp-mta prometheus-node-exporter cockpit-ws cockpit-bridge cockpit-system cockpit-machines sudo"
readonly office_packages="postfix nginx-light prometheus curl"

monitoring_download() { # RELEASE
	# shellcheck disable=SC2086 # words
	tree_download "$1" $watched_packages && tree_download "$1" $office_packages
}

product_make() { # RELEASE
	local to date
	to=$(product_deb "$1")
	date=$("$repo/packaging/version" epoch) || exit 1
	rm -rf "$to"
	mkdir -p "$to"
	if is_own "$1"; then
		cp "${VT_DEBS:-$build/test-deb}"/*vmtwin_*.deb "$to/" || die "no package: make build-machines"
	elif [ -n "${VT_OTHER_DEBS:-}" ]; then
		cp "$VT_OTHER_DEBS"/*vmtwin_*.deb "$to/" || die "no package in $VT_OTHER_DEBS"
	else
		say "building the package for Debian $1"
		build_in "$1" "$repo" "SOURCE_DATE_EPOCH=$date packaging/deb \"\$BUILT\"" "$to" ||
			die "no package for Debian $1: see $machines_base/builders/log"
		mv "$to"/deb/*vmtwin_*.deb "$to/"
		rm -rf "$to/deb"
	fi
	# shellcheck disable=SC2046,SC2086 # words
	tree_download "$1" "$to"/vmtwin_*.deb $(product_names "$1" Recommends) $default_network_packages virtinst $third_packages
}

released_commit() { git -c "safe.directory=$repo" -C "$repo" rev-parse -q --verify "$released^{commit}" 2>/dev/null; }

# Once: a commit does not change.
released_make() { # RELEASE
	local to source date
	to=$(released_dir "$1") source=$machines_base/released/source-$1
	[ ! -d "$to" ] || return 0
	released_commit >/dev/null || { say "this clone has no commit $released, which the upgrade starts from"; return 0; }
	say "building the previous release for Debian $1 (once)"
	rm -rf "$source" "$to.new"
	mkdir -p "$source" "$to.new"
	git -c "safe.directory=$repo" -C "$repo" archive "$released" | tar -x -C "$source"
	date=$(git -c "safe.directory=$repo" -C "$repo" log -1 --format=%ct "$released")
	build_in "$1" "$source" "SOURCE_DATE_EPOCH=$date packaging/deb \"\$BUILT\"" "$to.new" ||
		die "the previous release can't be built: see $machines_base/builders/log"
	mv "$to.new/deb" "$to"
	rm -rf "$source" "$to.new"
}

# ---- building for a release ------------------------------------------------------------------------------------------------------

is_own() { [ "$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)" = "$1" ]; }

# A tree of another release than this machine's, with what it takes to build. Kept as long as that is the same.
builder_make() { # RELEASE
	local tree=$machines_base/builders/$1 needs
	needs=$("$repo/packaging/deps" list deb | tr '\n' ' ')
	[ "$(cat "$tree/needs" 2>/dev/null)" != "$needs" ] || return 0
	say "making a tree of Debian $1 to build in (once)"
	rm -rf "$tree" "$tree.new"
	# shellcheck disable=SC2086 # words
	tree_download "$1" $needs
	tree_copy "$1" "$tree.new" && printf '#!/bin/sh\nexit 101\n' >"$tree.new/usr/sbin/policy-rc.d" && chmod 755 "$tree.new/usr/sbin/policy-rc.d" &&
		in_tree "$tree.new" "DEBIAN_FRONTEND=noninteractive apt-get -q -y install $needs" &&
		echo "$needs" >"$tree.new/needs" && mv "$tree.new" "$tree"
}

# Its mounts are its own.
in_tree() { # TREE LINE [SOURCE BUILT]: these are at /source and /built there
	unshare --mount --pid --fork --kill-child bash -ec 'tree=$1 line=$2
		mount -t proc proc "$tree/proc"
		mount --rbind /dev "$tree/dev"
		mkdir -p "$tree/source" "$tree/built"
		[ $# -lt 4 ] || { mount --bind "$3" "$tree/source"; mount --bind "$4" "$tree/built"; }
		exec chroot "$tree" env -i HOME=/root LANG=C.UTF-8 PATH=/usr/sbin:/usr/bin:/sbin:/bin BUILT=/built bash -ec "cd /source; $line"' \
		- "$@"
}

# build_in RELEASE SOURCE LINE BUILT: the line finds the last in $BUILT.
build_in() {
	mkdir -p "$machines_base/builders"
	if is_own "$1"; then
		(cd "$2" && BUILT=$4 bash -ec "$3")
	else
		builder_make "$1" && in_tree "$machines_base/builders/$1" "$3" "$2" "$4"
	fi </dev/null >>"$machines_base/builders/log" 2>&1
}
