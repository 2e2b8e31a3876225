# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154,SC2317 # sourced after lib/session.sh
# Release: bookworm
# After: readme
# The site goes from Debian 12 to 13 by the lines of docs/guide/HOSTS.md. host2 gets vmtwin as a file, and host1 from a repository.
# host1 is shut out before its turn; with --soak it goes into standby in order. The machines are of no use for other topics afterwards.

guide_lines() { lines_of docs/guide/HOSTS.md "$1"; } # SECTION
has_next_release() { says 0 "^VERSION_CODENAME=$next_release" on "$1" cat /etc/os-release; } # HOST
is_fully_upgraded() { says 0 '^0 upgraded, 0 newly installed, 0 to remove and 0 not upgraded' on "$1" apt-get --simulate full-upgrade; } # HOST

# The line's own connection ends with the machine.
reboots() { # HOST
	local init
	init=$(machine_init "$1") || return 1
	host "$1" reboot
	wait_for 300 not test -e "/proc/$init"
}

# One terminal keeps its variables from line to line. Its user confirms apt's plan, and accepts the default of any other question.
type_guide_line() { # HOST LINE
	[ "$2" != reboot ] || { reboots "$1"; return; }
	type_line "$1" "export DEBIAN_FRONTEND=noninteractive; . ./variables 2>/dev/null
		{ $2; } < <(yes) || exit; declare -p packages >variables 2>/dev/null || :"
}

upgrade_third() {
	local line
	while read -r -u 4 line; do
		need "$scenario: $line" type_guide_line host3 "$line"
	done 4< <(guide_lines the_third_machine)
	need "$scenario: it boots" wait_for 120 machine_is_up host3
}

# The guide upgrades host2, and has the names exchanged for host1.
lines_for() { # HOST
	guide_lines the_hosts_ | sed "s/host1/OTHER/g; s/host2/$1/g; s/OTHER/$(other "$1")/g"
}

upgrade_host() { # HOST [LINE-IN-PLACE-OF-STANDBY]
	local line where
	while read -r -u 4 line; do
		[[ $line != "vmtwin standby "* ]] || line=${2:-$line}
		where=${line##*# }
		where=${where%%,*}
		read -r line <<<"${line% # host*}"
		need "$scenario, $where: $line" type_guide_line "$where" "$line"
	done 4< <(lines_for "$1")
	check "$scenario: it has Debian 13" has_next_release "$1"
	check "$scenario: no package is left behind" is_fully_upgraded "$1"
	check "$scenario: nor is vmtwin" says 0 '\+deb13$' on "$1" dpkg-query --show vmtwin
	check "$scenario: the agents for clouds are left out" on "$1" test ! -e /usr/sbin/fence_aws
}

trials_on() { on "$1" grep -c 'starting up' /var/log/libvirt/qemu/vmtwin-trial-vm1.log; } # HOST

broken_during_standby() {
	local trials
	scenario "nothing changes during a standby"
	need "$scenario: standby" type_line "$primary" "vmtwin standby $secondary"
	trials=$(trials_on "$secondary")
	check "$scenario: unstandby" says 0 'all units are green' host "$primary" "vmtwin unstandby $secondary"
	check "$scenario: it has needed no trial start" test "$(trials_on "$secondary")" = "$trials"
	settled

	scenario "a host is broken during its standby"
	need "$scenario: standby" type_line "$primary" "vmtwin standby $secondary"
	need "$scenario: it is broken" host "$secondary" 'install -D /bin/false /etc/libvirt/hooks/qemu && systemctl restart libvirtd'
	check "$scenario: unstandby fails, and says why" says 1 'trial start.*has failed.*Hook' host "$primary" "vmtwin unstandby $secondary"
	host "$secondary" 'rm /etc/libvirt/hooks/qemu && systemctl restart libvirtd && vmtwin check' >/dev/null
	check "$scenario: after the repair it succeeds" says 0 'all units are green' host "$secondary" "vmtwin unstandby"
	settled
}

touch "$world/older-qemu" # tests/guest/emulator
first_boots=$(boots)
same_boot() { test "$(boots)" = "$first_boots"; }

third_machine() {
	scenario "the third machine goes to Debian 13"
	need "$scenario: its mirror has that" next_offer host3
	upgrade_third
	check "$scenario: it has Debian 13" has_next_release host3
	check "$scenario: it gives its vote again" wait_for 120 says 0 'gives its vote' told host1 "vmtwin status"
	settled
	check "$scenario: the VM never stopped" same_vm
}

first_host() {
	scenario "host2 goes to Debian 13"
	check "$scenario: status says nothing of versions before" lacks 'version of' told host1 "vmtwin status"
	need "$scenario: its mirror has that" next_offer host2
	need "$scenario: vmtwin is there as a file" next_product_as_file host2
	upgrade_host host2
	settled
	check "$scenario: nobody was fenced" nobody_fenced
	warns_of_shut_out host1
	check "an update would reboot host1, and is refused" says 1 'host1 has an older Pacemaker' on host2 vmtwin update --yes
}

second_host() {
	local standby=''
	scenario "host1 goes to Debian 13"
	need "$scenario: its mirror has that" next_offer host1
	need "$scenario: vmtwin is in a repository" next_product_by_apt host1
	if [ "$VT_SOAK" = no ]; then
		scenario "host1 is shut out, and goes to Debian 13"
		need "$scenario: the VM leaves it" type_line host1 "vmtwin move vm1 host2"
		check "$scenario: it knows the other's Pacemaker" says 0 'feature-set' on host1 cat /run/vmtwin/peer.versions
		need "$scenario: its cluster is stopped" type_line host1 "pcs cluster stop"
		check "$scenario: host2 might be dead by now, so no upgrade is advised" lacks 'too old' told host1 "vmtwin check"
		check "$scenario: nor by the console, after its next look" wait_for 20 lacks 'too old' on host1 cat /run/vmtwin-watch/state.json
		check "$scenario: the other's Pacemaker is forgotten" on host1 test ! -e /run/vmtwin/peer.versions
		need "$scenario: it is started" type_line host1 "pcs cluster start"
		need "$scenario: its Pacemaker is refused" wait_for 300 is_refused host1
		tells_of_shut_out host1
		standby=$(guide_lines while_the_hosts_differ)
	fi
	upgrade_host host1 "$standby"
	settled
	check "$scenario: nobody was fenced" nobody_fenced
}

afterwards() {
	local host line
	check "the guest has kept its boot" same_boot
	check "check names the disk that can be faster now" says 0 'vmtwin tune-disks vm1' told host1 "vmtwin check"
	line=$(lines_of docs/guide/VMS.md a_slow_disk)
	need "$line" type_guide_line host1 "$line"
	for host in host1 host2; do
		check "$host: status says nothing of versions any more" lacks 'version of' told "$host" "vmtwin status"
		check "$host: check warns only that nobody is alerted" warns_only_of_alerts "$host"
	done
	loses_power primary "on Debian 13"
}

for part in ${VT_PARTS:-broken_during_standby third_machine first_host second_host afterwards}; do "$part"; done
