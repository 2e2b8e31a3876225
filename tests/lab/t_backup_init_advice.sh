# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# A site declines backups, and changes its mind. The timer does not fail meanwhile, and what the messages advise works.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

# The unit has only the condition that backup.conf exists, so systemd runs this every hour.
timer_is_content() { job "$1" backup --due; } # HOST
with_password() { on "$1" timeout 120 vmtwin "${@:3}" <<<"$2"; } # HOST PASSWORD WORD...

need "a share" nas_begins
need "backups are declined" job host1 backup --decline
check "the timer does not fail" timer_is_content host2

need "backups are set up" job host1 backup --init --borg "$repository"
back_up
need "they are declined again" job host1 backup --decline
check "a restore does not say that the file lacks a repository, which it has" \
	lacks 'names no repository' with_line . job host1 restore vm1 --as copy
need "the list advises --init" says 1 'backup --init' job host1 backup --list
check "that works, or names --existing" eval 'said=$(job host1 backup --init --borg "$repository" 2>&1) || says 0 --existing echo "$said"'

need "a new pair has no settings" on_both rm -rf /etc/vmtwin/backup.conf /etc/vmtwin/backup.password /var/lib/vmtwin/settings
check "who forgets --existing is told of it" says 1 --existing job host1 backup --init --borg "$repository"
check "a mistyped password is not blamed on files that do not exist" \
	lacks 'tried.password|address in /etc/vmtwin/backup.conf' with_line . with_password host1 wrong backup --init --existing --borg "$repository"
check "a share that is not mounted does not pass for one" says 1 'host2 cannot use the repository' job host1 backup --init --restic /srv/unmounted/vms
