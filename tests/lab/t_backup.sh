# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# docs/guide/BACKUP.md as it is typed, with borg; what is due, what counts as good, and what is pruned. t_backup_faults.sh has the faults.
# shellcheck source=SCRIPTDIR/lib/backup.sh
. "$test_home/lib/backup.sh"

need "a share" nas_begins
primary=$(vm_host) second=$(second) starts=$(boots)

check "without the file the command says what to write" says 1 "no backups are configured on $primary" on "$primary" vmtwin backup
while read -r -u 5 line; do need "$line" on host1 bash -ec "$line"; done 5< <(guide "Set it up")
check "one point" has_points 1
check "the engine gives way" grep -x "19 best-effort: prio 7" "$world/priority"
first=$(points)
series=${first%-*}
check "--init refuses a repository that exists" says 1 "no repository was made" on host2 vmtwin backup --init

forget_records
check "the timer's command on both hosts" on_both vmtwin backup --due
check "... saves no VM twice a night" has_points 1

# Old points: two of this unit, those of units with similar names, another pair's, and what a power cut has left.
old=20200101T010000Z
kept="$series-20200102T010000Z ${series}0-$old $series-2-$old vmtwin-00000000-vm1-$old private"
gone="$series-$old incomplete-$series-$old $series-$old.checkpoint"
need "old points" by_hand "$second" "for name in $kept $gone; do
	borg create --timestamp 2020-01-0\$((1 + \$(grep -c 0102T <<<\$name || :)))T01:00:00 ::\$name /etc/hostname; done"
check "the incomplete one is not listed" has_points 4
configure "borg = $repository" "keep = 1d"
check "typed on the primary, the secondary saves" says 0 "saving the copy on $second" on "$primary" bash -ec "$(guide "What happens at night")"
last=$(points | tail -n1)
check "only its own old points are pruned" diff <(xargs -n1 <<<"$kept $first $last" | sort) <(by_hand "$second" "borg list --short" | sort)
check "the point has the VM and the unit's file" with_fetched "$second" borg "$last" \
	"cmp unit.conf /etc/vmtwin/units/vm1.conf && cmp files/vm1.xml $store/data/vm1.xml && qemu-img info -f qcow2 files/$guest_image"

check "status tells when the repository was read" says 0 "backup repository: all was read back" on "$second" vmtwin status
need "six bytes rot, of data that the next backup needs too" rot_in_point "$second" "$last" unit.conf
check "the next backup notices" says 1 "the repository is damaged.*backup --repair" on "$second" vmtwin backup vm1
check "the repair" says 1 "the damaged data is taken out" on "$second" vmtwin backup --repair --shared --yes
check "a backup after it" on "$second" vmtwin backup vm1
check "... and its point is whole" by_hand "$second" "borg extract --dry-run ::$(points | tail -n1)"

# This ssh has ended before borg can read its message, as on a busy host. A borg that writes could not be stopped from its own PID namespace.
on "$second" bash -c 'cat >/usr/local/bin/ssh && chmod 755 /usr/local/bin/ssh' <<-'EOF'
	#!/bin/sh
	pkill -STOP -x borg
	(sleep 0.5; pkill -CONT -x borg) </dev/null >/dev/null 2>&1 &
	echo 'bash: line 1: borg: command not found' >&2
	exit 127
EOF
configure "borg = ssh://nas/./vms"
check "ssh's last message is not lost" says 1 'has no borg; install' on "$second" vmtwin backup --list
on "$second" rm /usr/local/bin/ssh
configure "borg = $repository" "keep = 1d"

count=$(points | wc -l)
need "backups in quick succession" on "$second" bash -ec 'for _ in 1 2 3; do vmtwin backup vm1; done'
check "... have a name each" has_points $((count + 3))

check "the guide's view" on "$second" bash -ec "$(guide_block "Another backup program" 1)"
on "$second" bash -c 'cat >/usr/local/sbin/save-vm && chmod 755 /usr/local/sbin/save-vm' <<-'EOF'
	#!/bin/sh
	case $1 in
	copy) cp unit.conf "/srv/nas/$VMTWIN_UNIT.conf" && test -s files/vm1.xml ;;
	lose) kill -9 "$(pgrep -x -P "$PPID" vmtwin-view)" ;;
	quote) echo "login with s3cret has failed" >&2; exit 7 ;;
	hang) exec sleep 1000 ;;
	esac
EOF
configure "command = /usr/local/sbin/save-vm copy"
forget_records
check "a site's command is due" says 0 "saved as" on "$second" vmtwin backup --due
check "... and has run" test -s "$world/nas/vm1.conf"
check "... once" says_nothing on "$second" vmtwin backup --due
need "the disk is gone from the unit" on "$primary" mv "$vm_dir/$guest_image" "$vm_dir/away"
check "... that is no backup" says 1 "$guest_image (is missing|was deleted)" on "$second" vmtwin backup vm1
need "... it is back" on "$primary" mv "$vm_dir/away" "$vm_dir/$guest_image"
need "... and green" becomes_green
configure "command = /usr/local/sbin/save-vm lose"
check "its success does not count if the view has ended" says 1 "no backup was made: the view" on "$second" vmtwin backup vm1
configure "command = /usr/local/sbin/save-vm quote"
check "root sees its errors" says 1 "login with s3cret" on "$second" vmtwin backup vm1
check "... and what is published has only its exit code" lacks s3cret with_line 'exit code 7' on "$second" grep -rh 'exit code' /var/lib/vmtwin/outcomes
configure "command = /usr/local/sbin/save-vm hang" "patience_s = 5"
check "one that hangs is given up" says 1 "no progress for 5 s" on "$second" vmtwin backup vm1

check "the VM never stopped" test "$starts $primary" = "$(boots) $(vm_host)"
check "$(verdict)" nothing_lost
check "no backups are configured any more" backups_end
