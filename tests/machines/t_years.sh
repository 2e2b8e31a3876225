# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154,SC2317 # sourced after lib/session.sh; parts are called by their names
# After: readme
# Packages: unattended-upgrades needrestart
# The updates of a site's later years: automatic ones, those from a repository of `make repo`, and one kernel after the other.
# VT_PARTS names some of its parts.

readonly security=$world/security kernel_mib=8

# ---- what the hosts are offered -----------------------------------------------------------------------------------------------------

# repack PACKAGE FOLDER SED [LINE]: the package with a version that SED has raised. The line is run in its tree.
repack() {
	local tree=$lab_dir/package
	rm -rf "$tree" && dpkg-deb -R "$1" "$tree" && sed -i "/^Version:/$3" "$tree/DEBIAN/control" && (cd "$tree" && eval "${4:-:}") &&
		dpkg-deb -Zgzip -z1 -b "$tree" "$2"
}
# As Debian's security team would publish them.
publish() {
	(cd "$security" && dpkg-scanpackages . >Packages &&
		printf '%s\n' 'Origin: Debian' 'Label: Debian-Security' "Codename: $VT_RELEASE-security" "Date: $(date -Ru)" 'SHA256:' \
			" $(sha256sum <Packages | cut -d' ' -f1) $(stat -c %s Packages) Packages" >Release)
}
offer_newer() { # NAME...
	local name
	for name; do
		repack "$(find "$lab_dir/host3/var/cache/apt/archives" -name "${name}_*.deb" | sort -V | tail -n 1)" "$security" 's/$/.1/' || return 1
	done
	publish
}
make_package() { # NAME VERSION FIELD [FILE MIB]...
	local tree=$lab_dir/package
	rm -rf "$tree" && mkdir -p "$tree/DEBIAN" "$tree/boot" "$tree/usr/share/$1" || return 1
	touch "$tree/usr/share/$1/file" # dpkg takes a package without files for one that has disappeared
	printf '%s\n' "Package: $1" "Version: $2" 'Architecture: all' 'Maintainer: tests' 'Description: a stand-in' "$3" >"$tree/DEBIAN/control"
	shift 3
	for ((; $# > 0; )); do head -c "$2M" /dev/zero >"$tree/boot/$1" && shift 2 || return 1; done
	dpkg-deb -Zgzip -z1 -b "$tree" "$security"
}
offer_kernel() { # NUMBER [RELEASE]
	local release=${2:-6.1.0-$1-amd64}
	rm -f "$security"/linux-image-*
	make_package "linux-image-$release" "6.1.$1" 'Section: kernel' "vmlinuz-$release" 2 "initrd.img-$release" $((kernel_mib - 2)) &&
		make_package linux-image-amd64 "6.1.$1" "Depends: linux-image-$release" && publish
}
# A later vmtwin, in which a configuration file has changed.
offer_vmtwin() {
	local keys
	keys=$(mktemp -d) && mkdir -p "$lab_dir/later" &&
		repack "$(product_deb "$VT_RELEASE")"/vmtwin_*.deb "$lab_dir/later" 's/+deb/.1+deb/' 'echo "# later" >>etc/logrotate.d/vmtwin' &&
		GNUPGHOME=$keys "$repo/packaging/repo" "$world" "$lab_dir"/later/*.deb
	local code=$?
	GNUPGHOME=$keys gpgconf --kill all
	rm -rf "$keys"
	return $code
}
guide_line() { # NUMBER
	lines_of docs/guide/INSTALL.md install_from_a_repository |
		sed -n "s|https://[^ ]* bookworm|file:/run/world/repo $VT_RELEASE|; $1p"
}
add_repository() { # HOST
	cp "$world/repo/vmtwin.gpg" "$lab_dir/$1/root/" && host "$1" "$(guide_line 1) && $(guide_line 2)"
}

# ---- what is seen -------------------------------------------------------------------------------------------------------------------

on_both() { on host1 "$@" && on host2 "$@"; }
update() { on "$primary" timeout 1500 vmtwin update --yes; }
has_ended() { on_both true && all_green && lacks '^update:' on host1 vmtwin status; }
# Both hosts reboot, so the terminal ends before the update does.
is_updated() { says 0 'second of two' eval 'update; :' && wait_for 600 has_ended; }
version_of() { on "$1" dpkg-query -W -f '${Version}\n' "$2"; } # HOST PACKAGE
both_have() { says 0 "$2" version_of host1 "$1" && says 0 "$2" version_of host2 "$1"; } # PACKAGE PATTERN
boots_of() { tail -n +$((power_line + 1)) "$world/power.log" | grep -c " boot $1"; } # HOST
daemons() { on_both systemctl show --property=MainPID --value corosync corosync-qdevice pacemaker vmtwind; }
kernels_on() { on "$1" bash -c 'cd /boot && echo vmlinuz-*'; }
ends() {
	settled
	check "$scenario: the guest has kept its boot" eval 'same_vm || live_move'
	check "$scenario: nobody was fenced" nobody_fenced
}
unlock_when_told() {
	wait_for 120 says 0 'waiting until another apt has ended' host "$primary" 'vmtwin status; :' >/dev/null && touch "$world/told"
	rm "$world/locked"
}
upgrade_unattended() {
	local first
	host host1 'apt-get update && unattended-upgrade --verbose' &
	first=$!
	host host2 'apt-get update && unattended-upgrade --verbose' && wait "$first"
}

# ---- the parts ----------------------------------------------------------------------------------------------------------------------

automatic() {
	local before pcsd
	scenario "automatic updates on both hosts at once"
	need "$scenario: newer packages" offer_newer libc6 corosync pacemaker iputils-ping
	before=$(daemons) pcsd=$(on host1 systemctl show --property=MainPID --value pcsd)
	need "$scenario: they run" upgrade_unattended
	check "$scenario: the others are installed" eval 'both_have libc6 "\.1$" && both_have iputils-ping "\.1$"'
	check "$scenario: needrestart has restarted pcsd" are_different "$pcsd" "$(on host1 systemctl show --property=MainPID --value pcsd)"
	check "$scenario: no daemon of the cluster was restarted" are_equal "$before" "$(daemons)"
	check "$scenario: check says what waits" says 0 'newer versions: corosync .*pacemaker.*; run .vmtwin update' host host1 'vmtwin check; :'
	settled
	check "$scenario: the guest has stayed" same_vm
}

from_repository() {
	local other plan=$lab_dir/plan
	scenario "an update from the repository"
	need "$scenario: it is made" offer_vmtwin
	for host in host1 host2; do need "$scenario: $host has it" add_repository $host; done
	on host2 sed -i s/4M/5M/ /etc/logrotate.d/vmtwin
	need "$scenario: a package is held" eval 'offer_newer procps && on host1 apt-mark hold procps'
	host "$secondary" "apt-get update -o APT::Update::Pre-Invoke::='touch /run/world/locked; while [ -e /run/world/locked ]; do sleep 1; done'" >/dev/null 2>&1 &
	other=$!
	need "$scenario: another apt has the lock of the lists" wait_for 30 test -e "$world/locked"
	unlock_when_told &
	need "$scenario: it ends well" is_updated
	check "$scenario: status has said that it waits" test -e "$world/told"
	wait "$other" "$!"
	on host1 vmtwin update --dry-run >"$plan"
	check "$scenario: the package that was kept back is named" says 0 'host1: .*kept back.* procps' cat "$plan"
	check "$scenario: so is the configuration file" says 0 'host2: .*/etc/logrotate.d/vmtwin.dpkg-dist' cat "$plan"
	check "$scenario: both hosts have the newer vmtwin" both_have vmtwin '\.1\+deb'
	check "$scenario: and what was held for it" eval 'both_have corosync "\.1$" && both_have pacemaker "\.1$"'
	check "$scenario: each has rebooted once, for the replaced libraries" are_equal "$(boots_of host1) $(boots_of host2)" "1 1"
	check "$scenario: apt's cache is empty" says_nothing on_both find /var/cache/apt/archives -name '*.deb' -print -quit
	ends
}

# The first stand-in has the name of the kernel that runs.
kernels() {
	local number last
	last=$(short_or_long 4 12)
	need "the kernel that runs has a package" offer_kernel 0 "$(uname -r)"
	need "it is installed" on_both bash -c 'apt-get update && apt-get --yes install linux-image-amd64'
	scenario "/boot is full"
	need "$scenario: it holds four kernels" says 0 "^ *$((4 * kernel_mib + 1))M" on "$secondary" df -h --output=size /boot
	need "$scenario: something fills it" on "$secondary" fallocate -l $((2 * kernel_mib + 4))M /boot/dump
	need "$scenario: a new kernel" offer_kernel 1
	check "$scenario: the update stops" says 1 "$secondary .*/boot has . MiB free" update
	check "$scenario: no host is in standby" all_green
	on "$secondary" rm /boot/dump
	for ((number = 1; number <= last; number++)); do
		scenario "kernel $number"
		need "$scenario: it is offered" offer_kernel $number
		need "$scenario: the update" is_updated
		for host in host1 host2; do
			check "$scenario: $host has the running kernel and one more" are_equal "$(kernels_on $host | tr ' ' '\n' | sort)" \
				"$(printf 'vmlinuz-%s\n' "6.1.0-$number-amd64" "$(uname -r)" | sort)"
		done
		ends
	done
}

lasts_twenty_years() { # HOST DATABASE NAME
	on "$1" certutil -L -d "$2" -n "$3" -a | openssl x509 -noout -checkend $((20 * 365 * 86400))
}
certificates() {
	check "the quorum device's certificate lasts for twenty years" lasts_twenty_years host3 /etc/corosync/qnetd/nssdb 'QNetd Cert'
	check "so does the hosts'" lasts_twenty_years host1 /etc/corosync/qdevice/net/nssdb 'Cluster Cert'
	check "Pacemaker's saved inputs have a bound" says 0 'pengine.* 365d' on host1 systemd-tmpfiles --cat-config
}

# The third machine has never had vmtwin. It reaches no mirror of Debian, but has its lists and packages.
by_name() {
	need "a fresh host has the repository" add_repository host3
	host host3 "$(guide_line 3)" >/dev/null 2>&1
	need "it installs vmtwin by its name" type_line host3 "$(guide_line 4)"
	check "that is the repository's version" says 0 '\.1\+deb' version_of host3 vmtwin
	sed -i 's/^Label: vmtwin/Label: forged/' "$world/repo/dists/$VT_RELEASE/InRelease"
	check "a repository that was changed is refused" says 100 'signature|BADSIG' on host1 apt-get update --error-on=any
}

mkdir -p "$security"
installations=()
for host in host1 host2; do
	check "$host has unattended-upgrades and needrestart" type_line $host 'apt-get install unattended-upgrades needrestart' &
	installations+=("$!")
done
wait "${installations[@]}"
for host in host1 host2; do
	echo "\$nrconf{restart} = 'a';" >"$lab_dir/$host/etc/needrestart/conf.d/automatic.conf"
	echo 'deb [trusted=yes] file:/run/world/security ./' >"$lab_dir/$host/etc/apt/sources.list"
	# The machine has it from its next boot on.
	need "$host gets a small /boot" mount -t tmpfs -o size=$((4 * kernel_mib + 1))M boot "$lab_dir/$host/boot"
done
for part in ${VT_PARTS:-certificates automatic from_repository kernels by_name}; do "$part"; done
