# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # common.sh's
# The tree of a Debian release that machines are copied from, and the packages that can be installed in them. Both are kept.

# What a machine has before the user types anything.
readonly tree_packages=systemd,systemd-sysv,dbus,iproute2,procps,iputils-ping
# Debian's recommendations bring a desktop's libraries: another gigabyte in each machine.
readonly tree_recommends='APT::Install-Recommends "false";'

tree_dir() { echo "$machines_base/trees/$1"; }
debs_dir() { echo "$machines_base/debs/$1"; }

# The machine's own mirror of Debian, as its apt names it.
own_mirror() {
	# shellcheck disable=SC2016 # apt's variables
	apt-get indextargets --format '$(RELEASE) $(REPO_URI)' 'Created-By: Packages' 2>/dev/null |
		awk '$1 !~ /-/ { print $2; exit }'
}

# Debian's mirror can't be reached, or lacks something: that says nothing of the product.
readonly no_mirror=75
not_there() { # LOG WORDS...
	tail -n 5 "$1" >&2
	say "${*:2}: see $1"
	exit "$no_mirror"
}

tree_make() { # RELEASE
	local tree log
	tree=$(tree_dir "$1")
	log=$machines_base/trees/$1.log
	[ ! -d "$tree" ] || return 0
	say "making a tree of Debian $1 (once): $log"
	rm -rf "$tree.new"
	mkdir -p "$machines_base/trees"
	# shellcheck disable=SC2046 # no word if apt names no mirror: debootstrap has its own
	debootstrap --variant=minbase "--include=$tree_packages" "$1" "$tree.new" $(own_mirror) >"$log" 2>&1 ||
		not_there "$log" "debootstrap $1 failed"
	mv "$tree.new" "$tree"
}

# This machine's apt, with its way to the registry, working for a tree. It may only download: dpkg would unpack on this machine.
tree_apt() { # RELEASE ARGUMENT...
	local tree
	tree=$(tree_dir "$1")
	mkdir -p "$(debs_dir "$1")/archives/partial"
	apt-get -q -y -o APT::Get::Download-Only=true -o "Dir::State=$tree/var/lib/apt" -o "Dir::State::status=$tree/var/lib/dpkg/status" \
		-o "Dir::Cache=$(debs_dir "$1")" -o Dir::Cache::archives=archives \
		-o "Dir::Etc::sourcelist=$tree/etc/apt/sources.list" -o Dir::Etc::sourceparts=/dev/null \
		-o "Dir::Etc::trustedparts=$tree/etc/apt/trusted.gpg.d" -o Dir::Etc::preferencesparts=/dev/null \
		-o APT::Install-Recommends=false "${@:2}"
}

tree_has() { grep -qx "Package: $2" <(/usr/lib/apt/apt-helper cat-file "$(tree_dir "$1")"/var/lib/apt/lists/*_Packages*); } # RELEASE PACKAGE

# Downloads what `apt-get install PACKAGE...` needs in a machine: a name, or a .deb file. Without the network if it is there already.
tree_download() { # RELEASE PACKAGE...
	local log=$machines_base/debs/$1.log
	mkdir -p "$machines_base/debs"
	tree_apt "$1" install "${@:2}" >"$log" 2>&1 && return
	say "downloading packages of Debian $1"
	{ tree_apt "$1" update && tree_apt "$1" install "${@:2}"; } >>"$log" 2>&1 ||
		not_there "$log" "packages of Debian $1 can't be downloaded"
}

# A machine's disk: packages are linked, the rest is copied. Another run may be downloading into archives/partial.
tree_copy() { # RELEASE DIRECTORY
	cp -ax --reflink=auto "$(tree_dir "$1")" "$2" &&
		mkdir -p "$2/var/cache/apt/archives" &&
		find "$(debs_dir "$1")/archives" -maxdepth 1 -name '*.deb' -exec ln -f -t "$2/var/cache/apt/archives" {} + &&
		printf '%s\n' 'Binary::apt::APT::Keep-Downloaded-Packages "true";' "$tree_recommends" >"$2/etc/apt/apt.conf.d/machine" &&
		printf '%s\n' force-unsafe-io 'path-exclude=/usr/share/doc/*' 'path-exclude=/usr/share/locale/*' >"$2/etc/dpkg/dpkg.cfg.d/machine"
}
