# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154,SC2317 # sourced after lib/session.sh; parts are called by their names
# After: watch
# vmtwin update, with apt and a repository on each host, and with a program of the site's. VT_PARTS names some of its parts.

readonly archive=$world/archive program=/etc/vmtwin/update
readonly break_libvirt='install -D /bin/false /etc/libvirt/hooks/qemu && systemctl restart libvirtd'
readonly mend_libvirt="rm $program /etc/libvirt/hooks/qemu && systemctl restart libvirtd"

# ---- what the hosts are offered -----------------------------------------------------------------------------------------------------

# offer SUFFIX LINE: the product's package with a later version, whose postinst begins with that line.
offer() {
	local tree=$lab_dir/package
	rm -rf "$tree" "$archive" && mkdir "$archive" && dpkg-deb -R "$(product_deb "$VT_RELEASE")"/vmtwin_*.deb "$tree" &&
		sed -i "/^Version:/s/\$/.$1/" "$tree/DEBIAN/control" && sed -i "1a $2" "$tree/DEBIAN/postinst" &&
		dpkg-deb -Zgzip -z1 -b "$tree" "$archive" && (cd "$archive" && dpkg-scanpackages . >Packages)
}
offer_next_debian() { printf '%s\n' 'Package: base-files' 'Version: 99' 'Architecture: all' 'Filename: ./none.deb' 'Size: 1' >>"$archive/Packages"; }
version_on() { on "$1" dpkg-query -W -f '${Version} ${db:Status-Status}' vmtwin; } # HOST
both_have() { says 0 "\.$1 installed" version_on host1 && says 0 "\.$1 installed" version_on host2; } # SUFFIX
program_is() { printf '#!/bin/sh\n%s\n' "$2" | on "$1" install -m 700 /dev/stdin $program; } # HOST LINE

# ---- what is seen -------------------------------------------------------------------------------------------------------------------

update() { on "$1" timeout 1500 vmtwin update --yes "${@:2}"; } # HOST OPTION...
status_on() { on "$1" vmtwin status; [ $? -le 2 ]; } # HOST
has_ended() { all_green && lacks '^update:' status_on host1; }
boots_of() { tail -n +$((power_line + 1)) "$world/power.log" | grep -c " boot $1"; } # HOST
traces_on() { version_on "$1" && on "$1" journalctl -q -o cat _SYSTEMD_UNIT=vmtwin-update.service && machine_init "$1"; } # HOST

begin() { # WHAT
	need "$1: all are green before" wait_for 300 has_ended
	scenario "$1"
	began_ms=$(now_ms) traces=$(traces_on "$primary")
}
is_untouched() { check "$scenario: the second host is untouched" eval 'same_vm && diff <(echo "$traces") <(traces_on "$primary")'; }
ends() {
	need "$scenario: it ends" wait_for 900 has_ended
	settled
	check "$scenario: the guest has kept its boot" live_move
	check "$scenario: nobody was fenced" nobody_fenced
}
skip_mails() { need "$scenario: all alarms are over" wait_for 600 all_is_told && mails | wc -l >"$lab_dir/mails-read"; }
goes_on_again() {
	need "$scenario: the same command goes on" says 0 'Both hosts are updated' update "$primary"
	ends
	skip_mails
}

# ---- the parts ----------------------------------------------------------------------------------------------------------------------

refusals() {
	begin refusals
	check "the plan" says 0 "$secondary is updated first" on host1 vmtwin update --dry-run
	check "it asks" says 1 'add --yes; nothing was changed' on host1 vmtwin update
	program_is host2 true && on host2 chown guest $program
	check "a program that is not root's" says 1 "host2: .*$program" update host1
	on host2 rm $program
	on host1 pcs resource meta vm1 allow-migrate=false
	check "a VM that cannot move live" wait_for 120 says 1 'vm1 cannot move live.*--restart' on host1 vmtwin update --dry-run
	check "... unless it may be restarted" says 0 'vm1: is shut down' on host1 vmtwin update --dry-run --restart
	on host1 pcs resource meta vm1 allow-migrate=true
	need "a VM that is not protected" eval 'idle_vm_make plain /var/tmp && on host1 virsh start plain'
	check "... is named" wait_for 120 says 1 'not protected: plain' on host2 vmtwin update --dry-run
	on host1 virsh -q 'destroy plain; undefine plain'
	need "nothing is in the way any more" wait_for 120 on host1 vmtwin update --dry-run
	need "the sources have a new Debian" eval 'offer 0 : && offer_next_debian'
	check "that is refused" says 1 'new release' update host1
	check "... and can be cancelled" says 0 cancelled on host2 vmtwin update --cancel
	: >"$archive/Packages"
	is_untouched
	skip_mails
}

# Without the quorum device, the other host would lose its quorum with this one's vote.
device_goes() {
	begin "the quorum device goes"
	program_is "$secondary" 'touch /run/world/updating; while [ -e /run/world/updating ]; do sleep 1; done; touch /boot/vmlinuz-new'
	need "the update begins" says 141 'goes on without' host "$secondary" 'set -o pipefail; vmtwin update --yes | grep -m1 terminal'
	need "it installs" wait_for 600 test -e "$world/updating"
	need "the device goes" on host3 systemctl stop corosync-qnetd
	need "the hosts notice" wait_for 120 not all_green
	rm "$world/updating"
	check "the update stops, and says why" wait_for 600 says 0 "$primary could not go on without it" status_on "$primary"
	check "nobody has rebooted" test "$(boots_of host1) $(boots_of host2)" = "0 0"
	is_untouched
	need "the device returns" on host3 systemctl start corosync-qnetd
	on "$secondary" rm $program
	need "it votes" wait_for 120 says 0 'Qdevice \(votes 1\)|1 +Qdevice' on "$primary" corosync-quorumtool
	goes_on_again
	rm -f "$lab_dir"/host[12]/boot/vmlinuz-new
}

# It is typed on the host that reboots first.
new_package() {
	begin "new package and kernel"
	need "a package that brings a kernel" offer 1 'touch /boot/vmlinuz-new'
	check "the terminal is lost" says 141 'goes on without' host "$secondary" 'set -o pipefail; vmtwin update --yes | grep -m1 terminal'
	check "status shows it" says 0 "^update: $secondary \(first of two\) is " status_on "$primary"
	ends
	check "both hosts have the package" both_have 1
	check "each has rebooted once" test "$(boots_of host1) $(boots_of host2)" = "1 1"
	told_once "it was planned work"
	rm "$lab_dir"/host[12]/boot/vmlinuz-new
}

failing_package() {
	begin "a package fails"
	need "such a package" offer 2 'exit 1'
	browser_start
	need "login" page_login "$primary" admin
	check "the console shows the plan" eval 'page ask "Update: both hosts" && page sees pre "is updated first"'
	looks_well update-plan
	check "it starts the update, which stops" says 0 'Failed.*stopped while it was installing packages' eval 'page run && page close'
	check "the page says so" page sees '[aria-label=Updates]' 'Stuck.*apt-get has failed'
	looks_well update-stuck
	alarm "$scenario" "$began_ms" 'update is stuck' 'apt-get has failed' 'only one copy'
	is_untouched
	need "a better package" offer 3 :
	goes_on_again
	check "both hosts have it" both_have 3
	check "none has rebooted" test "$(boots_of host1) $(boots_of host2)" = "0 0"
}

absent_host() {
	begin "a host does not return"
	program_is "$secondary" 'touch /run/reboot-required &&
		cp /lib/systemd/system/systemd-poweroff.service /run/systemd/system/systemd-reboot.service && systemctl daemon-reload'
	check "the command says so" says 1 'is still rebooting' update "$primary" --boot-time 1min
	alarm "$scenario" "$began_ms" 'update is stuck' 'still rebooting'
	need "somebody switches it on" machine_boot "$secondary"
	check "it catches up by itself" wait_for 300 says 0 'longer than planned' on "$primary" vmtwin status
	is_untouched
	on "$secondary" rm $program
	goes_on_again
}

failing_trial() {
	begin "a trial start fails"
	program_is "$secondary" "$break_libvirt"
	check "the command says so" says 1 'stopped while.*trial start' update "$primary"
	alarm "$scenario" "$began_ms" 'update is stuck' 'trial start'
	is_untouched
	host "$secondary" "$mend_libvirt"
	goes_on_again
}

# The host that the VM prefers comes second, and is broken by its update. The first one gets new packages of the whole stack.
preferred_host() {
	begin "a preferred host"
	need "the VM prefers its host" on host1 vmtwin set vm1 "prefer=$primary"
	program_is "$secondary" '! vmtwin unstandby && cd /var/tmp/stack && dpkg -i corosync_* corosync-qdevice_* pacemaker_* libvirt-daemon-system_*'
	program_is "$primary" "$break_libvirt"
	check "it stops there" says 1 "$primary .*stopped while.*trial start" update "$secondary"
	check "the VM has not tried to return" live_move
	host "$primary" "$mend_libvirt" && on "$secondary" rm $program
	need "the same command goes on" update "$secondary"
	settled
	check "the VM is back, with its boot" same_vm
	check "... and its preference" says 0 "prefer *= *$primary" on "$secondary" vmtwin set vm1
	check "$scenario: nobody was fenced" nobody_fenced
	need "it prefers none again" on host1 vmtwin set vm1 prefer=none
	skip_mails
}

is_cancelled() { says 0 cancelled on "$primary" vmtwin update --cancel; }
service_has_ended() { says 3 '^inactive' on "$secondary" systemctl is-active vmtwin-update; }
cancellations() {
	local host locker
	begin "it is cancelled while it waits for apt"
	host "$secondary" "apt-get update -o APT::Update::Pre-Invoke::='touch /run/world/busy; while [ -e /run/world/busy ]; do sleep 1; done'" >/dev/null 2>&1 &
	locker=$!
	need "$scenario: another apt has the lock" wait_for 30 test -e "$world/busy"
	update "$primary" >/dev/null 2>&1 &
	need "$scenario: status says so" wait_for 120 says 0 'another apt' status_on "$primary"
	check "$scenario: its service ends at once" eval 'is_cancelled && wait_for 30 service_has_ended'
	rm "$world/busy"
	wait $locker $!

	begin "it is cancelled while it installs"
	program_is "$secondary" 'touch /run/world/busy; while [ -e /run/world/busy ]; do sleep 1; done'
	update "$primary" >/dev/null 2>&1 &
	need "$scenario: the command" eval 'wait_for 300 test -e "$world/busy" && is_cancelled'
	for host in host1 host2; do
		check "$scenario: unstandby on $host refuses" says 1 'still installing' on $host vmtwin unstandby "$secondary"
	done
	rm "$world/busy" && on "$secondary" rm $program
	wait $!
	need "$scenario: afterwards it works" eval 'wait_for 60 service_has_ended && on "$primary" vmtwin unstandby "$secondary"'
	settled
	skip_mails
}

# The service prints each step before it takes it.
kill_at() { # HOST STEP
	local command out=$lab_dir/$1/var/tmp/update.out
	: >"$out"
	update "$(other "$1")" --reboot &
	command=$!
	timeout 900 grep -qm1 " is $2" < <(timeout 900 tail -n +1 -f "$out" 2>&1) &&
		on "$1" systemctl kill --signal=KILL vmtwin-update || return 1
	# The reboot may have been ordered already, so this kill is not reported.
	[ "$2" != rebooting ] || on "$(other "$1")" bash -c 'kill "$(pgrep -xf "vmtwin update --yes --reboot")"'
	! wait $command
}
kills() {
	local host step
	begin "killed at each step"
	for host in host1 host2; do
		printf '[Service]\nStandardOutput=append:/var/tmp/update.out\n' |
			host $host 'install -D -m 644 /dev/stdin /etc/systemd/system/vmtwin-update.service.d/out.conf && systemctl daemon-reload'
	done
	for host in $secondary $primary; do
		for step in beginning downloading going installing rebooting catching making; do
			need "$host is killed while it is $step" kill_at "$host" $step
		done
	done
	goes_on_again
	rm -r "$lab_dir"/host[12]/etc/systemd/system/vmtwin-update.service.d
}

for host in host1 host2; do
	mkdir -p "$lab_dir/$host/var/tmp/lists/partial"
	cp -al "$lab_dir/$host/var/cache/apt/archives" "$lab_dir/$host/var/tmp/stack" # an update empties apt's cache
	echo 'deb [trusted=yes] file:/run/world/archive ./' >"$lab_dir/$host/etc/apt/own.list"
	echo 'Dir::Etc::sourcelist "own.list"; Dir::State::lists "/var/tmp/lists";' >"$lab_dir/$host/etc/apt/apt.conf.d/own"
done
need "the hosts have a repository" offer 0 :
for part in ${VT_PARTS:-refusals device_goes new_package failing_package absent_host failing_trial preferred_host cancellations kills}; do "$part"; done
rm "$lab_dir"/host[12]/etc/apt/apt.conf.d/own
