# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # common.sh's, session.sh's
# The next release of Debian for machines without a network: its real list of packages, and those of them that an upgrade needs.

readonly next_release=trixie
readonly upgrading_guide=$repo/docs/guide/HOSTS.md

# Prints dpkg's status of a machine that has installed these packages.
status_with() { # RELEASE PACKAGE...
	local name version
	cat "$(tree_dir "$1")/var/lib/dpkg/status"
	tree_apt "$1" -o APT::Get::Download-Only=false --simulate install "${@:2}" | sed -n 's/^Inst \([^ ]*\) (\([^ ]*\) .*/\1 \2/p' |
		while read -r name version; do
			[ "$name" != vmtwin ] || continue
			echo "Status: install ok installed"
			dpkg-deb -f "$(debs_dir "$1")/archives/${name}_${version/:/%3a}"_*.deb
			echo
		done
}

upgrade_download() { # STATUS-FILE PACKAGE...
	local log=$machines_base/debs/$next_release.log
	tree_apt "$next_release" -o "Dir::State::status=$1" -o Dir::Cache::pkgcache= full-upgrade "${@:2}" >>"$log" 2>&1 ||
		not_there "$log" "the upgrade to Debian $next_release can't be downloaded"
}

# Downloads what the guide's lines would fetch on a host and on the third machine.
# shellcheck disable=SC2046,SC2086 # words
next_download() { # RELEASE
	local status packages
	status=$(product_deb "$1")/status
	packages=$(sed -n 's/^    packages="\([^$]*\)" .*/\1/p' "$upgrading_guide")
	tree_make "$next_release"
	product_make "$next_release"
	status_with "$1" "$(product_deb "$1")"/vmtwin_*.deb $(product_names "$1" Recommends) $default_network_packages virtinst >"$status"
	upgrade_download "$status" $packages "$(product_deb "$next_release")"/vmtwin_*.deb
	status_with "$1" $third_packages >"$status"
	upgrade_download "$status"
}

# ---- in a session ----------------------------------------------------------------------------------------------------------------

# Makes the machine's mirror one that it can reach. The mirror has only the list: apt finds the packages in its cache.
next_offer() { # HOST
	local dir=$world/debian/dists/$next_release/main/binary-amd64
	mkdir -p "$dir" &&
		/usr/lib/apt/apt-helper cat-file "$(tree_dir "$next_release")"/var/lib/apt/lists/*_main_binary-amd64_Packages* >"$dir/Packages" &&
		find "$(debs_dir "$next_release")/archives" -maxdepth 1 -name '*.deb' -exec ln -f -t "$lab_dir/$1/var/cache/apt/archives" {} + &&
		echo "deb [trusted=yes] file:/run/world/debian $(release_of "$1") main" >"$lab_dir/$1/etc/apt/sources.list"
}

# The machine gets vmtwin for the next release as a file, or from a repository with a suite for each release.
next_product_as_file() { cp "$(product_deb "$next_release")"/vmtwin_*.deb "$lab_dir/$1/root/"; } # HOST
next_product_by_apt() { # HOST
	local top=$world/vmtwin list=dists/$next_release/main/binary-amd64
	mkdir -p "$top/pool" "$top/$list" && cp "$(product_deb "$next_release")"/vmtwin_*.deb "$top/pool/" &&
		(cd "$top" && dpkg-scanpackages pool >"$list/Packages") &&
		echo "deb [trusted=yes] file:/run/world/vmtwin $(release_of "$1") main" >"$lab_dir/$1/etc/apt/sources.list.d/vmtwin.list"
}

# ---- what the hosts say while they differ ----------------------------------------------------------------------------------------

told() { host "$1" "$2; :"; } # HOST LINE

# Both hosts are in the cluster.
warns_of_shut_out() { # OLDER
	local host command
	for host in host1 host2; do
		for command in status check; do
			check "$host: $command warns that $1 could not rejoin" wait_for 30 \
				says 0 "version of Pacemaker: 3.* but 2.* on $1. Once $1 is out .* only one copy.* upgrade $1 to Debian 13" told "$host" "vmtwin $command"
		done
	done
}

# A refused Pacemaker takes corosync with it as it ends, and vmtwind starts anew after that.
is_refused() { # HOST
	on "$1" journalctl -b -u pacemaker | grep "feature set .* is incompatible" && on "$1" bash -c '! pgrep -x pacemakerd && systemctl is-active vmtwind'
}

# The older host has been refused, and vm1 runs on the other one.
tells_of_shut_out() { # OLDER
	local host command
	for host in host1 host2; do
		check "$host: status says that $1 is shut out" wait_for 120 \
			says 0 "version of Pacemaker: .* $1 cannot rejoin the cluster, so .* upgrade $1 to Debian 13" told "$host" "vmtwin status"
		check "$host: its row gives the cause" says 0 "Pacemaker on $1 is too old" told "$host" "vmtwin status --json"
		check "$host: status shows where the VM runs" wait_for 60 says 0 "$(other "$1") +ALONE +green +uptodate +running" told "$host" "vmtwin status"
		check "$host: check names the different Pacemakers" says 0 "version of Pacemaker: .* upgrade $1" told "$host" "vmtwin check"
		for command in status "status --json" check "explain vm1" "standby $1"; do
			check "$host: $command advises no start that must fail" lacks 'pcs cluster start' told "$host" "vmtwin $command"
		done
		check "$host: nor do the console and the alarms" wait_for 60 lacks 'pcs cluster start' on "$host" cat /run/vmtwin-watch/state.json
	done
}
