# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced after lib/session.sh
# After: readme
# BACKUP.md's setup as it stands there, with borg on a share; then restic and borg on the third machine, over ssh.
# With each, the package's timer makes a backup, a drill boots it, and it is restored.
# Afterwards the VM has lost writes on purpose, so no other topic can follow.

# shellcheck source=SCRIPTDIR/../lab/lib/restore.sh
. "$test_home/lib/restore.sh"

setup_lines() { lines_of docs/guide/BACKUP.md set_it_up; }
type_lines() { # HOST LINES
	local line
	while read -r -u 5 line; do type_step setup "$1" "$line" || exit 1; done 5<<<"$2"
}
last_end() { on "$1" systemctl show -P ExecMainExitTimestampMonotonic vmtwin-backup.service; } # HOST
has_ended_since() { [ "$(last_end "$1")" -gt "$2" ]; }                                          # HOST TIME
# The next full hour comes at once.
timer_fires() { # HOST
	local before
	before=$(last_end "$1")
	host "$1" 'mkdir -p /run/systemd/system/vmtwin-backup.timer.d && systemctl stop vmtwin-backup.timer &&
		printf "[Timer]\nOnActiveSec=1\nAccuracySec=1\nRandomizedDelaySec=0\n" >/run/systemd/system/vmtwin-backup.timer.d/now.conf &&
		systemctl daemon-reload && systemctl start vmtwin-backup.timer' &&
		wait_for 900 has_ended_since "$1" "$before"
	on "$1" journalctl -u vmtwin-backup --no-pager -n 20
	[ "$(on "$1" systemctl show -P Result vmtwin-backup.service)" = success ]
}

forgets() { on_both systemctl stop vmtwin-watch && forget_records && on_both systemctl start vmtwin-watch; }
ssh_steps() { # HOST
	host "$1" "printf '#!/bin/sh\necho $password\n' >askpass && chmod 700 askpass" &&
		type_lines "$1" "$(lines_of docs/guide/BACKUP.md a_server_with_ssh |
			sed 's/vms@nas/ops@host3/; s|^ssh-copy-id|SSH_ASKPASS=/root/askpass SSH_ASKPASS_REQUIRE=force &|')"
}
init_fails() { says 1 "$2" job host1 backup --init --borg "$1"; } # ADDRESS TEXT

night() { # ENGINE
	cp "$console" "$world/before.log"
	need "$1: the timer's service makes a backup" timer_fires "$(second)"
	need "$1: the other host lists it" has_points 1 "$(vm_host)"
	point=$(points)
	mv "$world/before.log" "$world/$point.log"
	check "$1: a drill boots it" says 0 booted job "$(vm_host)" drill vm1 --backup
	check "$1: the VM has lost nothing meanwhile" nothing_lost
	reads=$(founds)
	need "$1: it is restored" job "$(second)" restore vm1 --yes
	need "$1: the VM reads back" read_back $((reads + 1)) 600
	check "$1: the later writes are gone" has_gone_back
	need "$1: it has all that it had flushed before the backup" has_point
	need "$1: green" becomes_green 300
}

cp "$guest/initrd-watched" "$world/guest/initrd" # it has a guest agent
type_step packages both "apt-get install $backup_packages" || exit 1
need "root logs in on the third machine" eval 'script_prepare host1 && script_prepare host2'
need "both hosts have a share" nas_begins
for host in host1 host2; do check "$host: the timer runs without being enabled" on $host systemctl is-active vmtwin-backup.timer; done
check "a drill boots the secondary's copy" says 0 booted job "$(vm_host)" drill vm1

type_lines host1 "$(setup_lines | head -n 1)"
night borg
type_lines host1 "$(setup_lines | tail -n +2)"
check "status shows the backup" wait_for 60 says 0 'backup' job host2 status
for host in host1 host2; do check "$host: check finds no error" on $host vmtwin check; done

need "the pair forgets that it has a backup" forgets
type_lines host1 "$(setup_lines | head -n 1 | sed 's|--borg .*|--restic sftp:host3:vms|')"
night restic
need "a backup every 5 minutes" host host1 'echo "every = 5min" >>/etc/vmtwin/backup.conf'
check "its timer makes one by itself" wait_for 400 says 0 "saved as" on "$(second)" journalctl -u vmtwin-backup-frequent --no-pager
check "... which is listed" says 0 "frequent$" job host1 backup --list
check "... and its idle runs leave no lines" lacks 'Starting|Finished' on "$(second)" journalctl -u vmtwin-backup-frequent --no-pager
need "nightly ones again" host host1 'sed -i /^every/d /etc/vmtwin/backup.conf'

need "the pair forgets that one too" forgets
check "a missing key is named" init_fails ssh://ops@host3/./repository 'root on host1 cannot log in as ops@host3.*ssh-copy-id ops@host3'
check "a server without borg" init_fails ssh://root@host3/./repository 'has no borg; install the package borgbackup'
type_step packages host3 "apt-get install borgbackup" || exit 1
ssh_steps host1
check "an address without /./" init_fails ssh://ops@host3/repository 'written with /\./'
check "the repository is made, but the other host cannot log in" init_fails ssh://ops@host3/./repository 'root on host2 cannot log in.*ssh-copy-id'
check "check names that host too" says 0 'warning +backups on host2: .*ssh-copy-id' on host1 vmtwin check
ssh_steps host2
check "... and then finds it ready" says 0 'ok +backups on host2' on host1 vmtwin check
night "borg over ssh"
