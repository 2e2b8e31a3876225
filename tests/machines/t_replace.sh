# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# After: readme
# host2 is lost with its disk. The steps of docs/guide/FAILURES.md are typed on a new machine, while the VM runs on host1.

# shellcheck source=SCRIPTDIR/../lab/lib/backup.sh
. "$test_home/lib/backup.sh"

lose_host2() { plug_pull host2 && mv "$lab_dir/host2" "$lab_dir/host2.lost"; }
# The lost one may have got other addresses since it was installed: the new one has them, as the page says.
new_host2() {
	machine_make "$VT_RELEASE" host2 || return
	local file
	for file in etc/hosts etc/systemd/network/10-host0.network; do cp "$lab_dir/host2.lost/$file" "$lab_dir/host2/$file" || return; done
	plug_in host2
}
shows_state() { wait_for 60 eval 'host host1 "vmtwin status" | grep -qw '"$1"; }
is_alone() { [[ "$(state_of host1)" == "ALONE green"* ]]; }
# The timer would add points of its own.
prepare_backups() { # HOST
	type_line "$1" "apt-get install $backup_packages" && nas_begins && on_both systemctl stop vmtwin-backup.timer
}

[ "$(vm_host)" = host1 ] || need "the VM moves to host1" type_line host1 "vmtwin move vm1 host1"
need "PRIM and SECOND green" becomes_green 300
for host in host1 host2; do need "$host has borg and a share" prepare_backups $host; done
need "and a repository" type_line host1 "vmtwin backup --init --borg $repository"
check "host2 has its password" are_equal "$(on host1 cat /etc/vmtwin/backup.password)" "$(on host2 cat /etc/vmtwin/backup.password)"
need "host2 alone gets an address for alerts" host host2 "echo 'alert = /usr/bin/logger -t sent' >>/etc/vmtwin/alert.conf"
need "host1 has it too" wait_for 60 on host1 grep -q logger /etc/vmtwin/alert.conf
need "the VM writes" goes_on 10 120 # or its start after the move would count as one of the scenario
scenario "a site of an earlier release is closed"
need "$scenario: hacluster has a password" on_both bash -c 'echo hacluster:x | chpasswd'
need "$scenario: the vote needs no TLS" on_both sed -i '/tls: required/d' /etc/corosync/corosync.conf
need "$scenario: ... as it runs" on_both bash -c 'corosync-cfgtool -R && systemctl restart corosync-qdevice'
need "$scenario: pcs on host1 has forgotten its logins" on host1 pcs host deauth
check "$scenario: check warns" says 0 'hacluster has a password.*without TLS' host host1 'vmtwin check | tr -d "\n"'
type_step "$scenario" both "vmtwin setup --yes" || exit 1
for host in host1 host2; do check "$scenario: $host" is_closed $host; done
settled
check "$scenario: the VM never stopped" same_vm
scenario "lost host replaced"
need "$scenario: host2 and its disk are gone" lose_host2
need "$scenario: host1 goes on alone" wait_for 120 is_alone
check "$scenario: it sends an alarm" wait_for 400 says 0 'vmtwin ALARM' on host1 journalctl -t sent
need "$scenario: host1 makes a backup alone" type_line host1 "vmtwin backup"
need "$scenario: pcs forgets all logins, as after a theft" type_line host1 "pcs pcsd deauth"
need "host1 has ssh" ssh_install host1
need "$scenario: a new machine with its name" new_host2
typed=0
while read -r -u 4 step where command; do
	typed=$((typed + 1))
	if [[ $command = "vmtwin status" ]]; then # orange is no success
		need "$step, $where: $command" shows_state "$([ "$step" = 1 ] && echo ALONE || echo SECOND)"
	else
		[[ $command != "vmtwin check" ]] || need "$scenario: host2 becomes green" becomes_green "$settle_limit_s"
		type_step "$step" "$where" "$command" || exit 1
	fi
	[[ $command = apt-get* ]] || continue
	need "libvirt works in a container" libvirt_in_container host2
	need "the network that the VM uses" host host2 "virsh net-start default && virsh net-autostart default"
done 4< <(readme_steps "$repo/docs/guide/FAILURES.md" | own_words)
check "$scenario: all lines of the page were found" test "$typed" = 5
for host in host1 host2; do check "$scenario: pcs on $host may use both hosts, and nobody else" is_closed $host; done
need "$scenario: host2 gets borg and the share" prepare_backups host2
check "$scenario: it makes a backup with the settings that it has fetched" type_line host2 "vmtwin backup && vmtwin check"
check "$scenario: it lists both points" has_points 2 host2
check "$scenario: it has the site's alerts" host host2 "vmtwin alert --test"
need "$scenario: they are removed there" on host2 truncate -s 0 /etc/vmtwin/alert.conf
check "$scenario: ... and so on host1" wait_for 60 on host1 test ! -s /etc/vmtwin/alert.conf
need "the backups are removed" backups_end
settled
check "$scenario: the VM never stopped" same_vm
need "$scenario: the VM moves to the new machine" type_line host1 "vmtwin move vm1 host2"
settled
check "$scenario: it runs there" vm_runs_on host2
