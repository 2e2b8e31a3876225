# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# A backup is deleted by somebody who changes their mind, and while a colleague restores it.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

# Presses Ctrl-C at the question, and keeps the terminal open.
ends_at_ctrl_c() {
	: >"$world/said"
	{
		{ wait_for 60 grep -q 'to continue' "$world/said" && printf '\003' && wait_for 15 test -e "$world/ended"; } || touch "$world/deaf"
		echo no
	} | {
		on host1 env SHELL=/bin/bash timeout 120 script -qec "exec vmtwin backup --delete $point" /dev/null >"$world/said" 2>&1
		touch "$world/ended"
	}
	[ ! -e "$world/deaf" ] || ! cat "$world/said"
}
fetching_is_slow() { # HOST
	on "$1" sed -i '1a case $* in *extract*--sparse*) touch /run/world/fetching; until [ -e /run/world/go-on ]; do sleep 0.1; done ;; esac' \
		/usr/local/bin/borg
}

use_engine borg
back_up
leftover=incomplete-${point%-*}-20200101T010000Z
check "Ctrl-C ends the question" ends_at_ctrl_c

need "a slow repository" fetching_is_slow host2
job host2 restore vm1 --as copy >"$world/restore.said" 2>&1 &
restore=$!
need "the backup is being restored" wait_for 60 test -e "$world/fetching"
job host1 backup --delete "$point" --yes >"$world/delete.said" 2>&1 &
delete=$!
wait_for 40 eval "! kill -0 $delete 2>/dev/null"
need "a backup that pruning would delete" by_hand host2 "borg create ::$leftover /etc/hostname"
need "the VM is saved meanwhile" job host2 backup vm1
check "nothing is pruned" says 0 "$leftover" by_hand host2 "borg list --short"
touch "$world/go-on"
wait $restore
code=$?
wait $delete
check "its deletion waits or is refused, so the restore succeeds" eval '[ $code = 0 ] || ! cat "$world"/{delete,restore}.said'
need "the VM is saved again" job host2 backup vm1
check "pruning goes on" lacks "$leftover" by_hand host2 "borg list --short"
