# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# `vmtwin backup --init` is ended while it waits for a wrong address. The site goes on with the repository that it had.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

backups=/etc/vmtwin/backup.conf password=/etc/vmtwin/backup.password
# borg's ssh gets no answer, as from a server that is off.
ssh_hangs() { on host1 install /dev/stdin /usr/local/bin/ssh <<<$'#!/bin/sh\ntouch /run/world/asked; exec sleep 60'; }
# shellcheck disable=SC2094 # it answers what it reads there
interrupts() { # WORD...
	{
		wait_for 20 grep -q password: "$world/said" >&2 && let_run 1 && echo other-password
		wait_for 20 test -e "$world/asked" >&2 && printf '\003' && let_run 3
	} |
		on host1 timeout 40 env --default-signal=INT script -qefc "vmtwin backup $*" /dev/null >"$world/said"
	test -e "$world/asked"
}

need "the site has backups" eval 'nas_begins && job host1 backup --init --borg "$repository" && job host1 backup vm1'
before=$(quiet_on host1 cat $password)
need "a server that does not answer" ssh_hangs
need "it is named, and Ctrl-C ends the wait" interrupts --init --borg ssh://vms@host2/./typo --existing
need "the hosts compare" job host1 share now
for host in host1 host2; do
	check "$host still has the repository" says 0 "borg = $repository" on "$host" cat $backups
	check "... and its password" are_equal "$before" "$(quiet_on "$host" cat $password)"
done
