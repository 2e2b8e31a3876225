# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# Guest: sector
# Each fault strikes a running backup, with borg and with restic. The guest loses nothing, no incomplete point is listed, and the next
# backup succeeds. VT_PARTS: some of borg and restic. VT_FAULTS: some of the functions below.
# shellcheck source=SCRIPTDIR/lib/backup.sh
. "$test_home/lib/backup.sh"

readonly extra_mib=64 changed_mib=48 all_faults="killed full power_cuts append_only corosync_ends"
declare -rA some_faults=([borg]="killed power_cuts" [restic]="full corosync_ends") # of the short form
slowly() { configure "$engine = ${1:-$repository}" "rate_mib = 4" "${@:2}"; }
change_data() { on "$(vm_host)" dd if=/dev/urandom of="$vm_dir/changing" bs=1M count=$changed_mib conv=notrunc,fsync status=none; }
# A backup reads only what the last good one lacks.
strikes() { # WHAT [REPOSITORY [LINE...]]; $phase: when, if not while it copies
	what="$engine, $1" second=$(second) starts=$(boots)
	[ "$changed_after" = "$count" ] || need "$what: the VM has new data" change_data
	changed_after=$count
	slowly "${@:2}"
	need "$what: a backup runs" backup_begins "$second" "${phase:-}"
}
saves() { # HOST [REPOSITORY [LINE...]]
	configure "$engine = ${2:-$repository}" "${@:3}"
	need "$what: the next backup succeeds" says 0 "saved as" on "$1" vmtwin backup vm1
	count=$((count + 1))
	check "$what: ... and is listed" has_points "$count" "$1"
}
did_no_harm() {
	check "$what: the VM goes on" goes_on 20
	check "$what: it never stopped" test "$starts" = "$(boots)"
	check "$what: $(verdict)" nothing_lost
	need "$what: green" becomes_green
	check "$what: no new point is listed" has_points "$count"
}
stored_kib() { du -sk --apparent-size "$world/nas/vms" | cut -f1; }
no_engine() { denies quiet_on "$second" pgrep -r R,S,D,T -x "$engine"; }
is_locked() { compgen -G "$world/nas/vms/lock.exclusive/*" || compgen -G "$world/nas/vms/locks/*"; }

killed() {
	phase=hashing strikes "the view's process is killed during the hashing"
	kill_child "$second" vmtwin-view
	check "$what: it fails" backup_ends 1 "view"

	strikes "the reader is killed"
	kill_child "$second" "$engine"
	check "$what: it fails" backup_ends 1 "signal 9"
	did_no_harm

	strikes "the view's process is killed"
	kill_child "$second" vmtwin-view
	check "$what: it fails" backup_ends 1 "view"
	did_no_harm

	strikes "the job is stopped"
	kill_backup "$second" TERM
	check "$what: it fails" backup_ends 1 "interrupted"

	strikes "the job is killed"
	kill_backup "$second" KILL
	check "$what: the engine ends too" wait_for 30 no_engine
	did_no_harm

	strikes "the terminal is closed"
	kill_command "$second" HUP
	check "$what: the other host follows the job to its end" says 0 "saved as" on "$(other "$second")" timeout 400 vmtwin follow vm1
	count=$((count + 1))
	check "$what: ... which is an event" says 0 'vmtwin backup vm1. is done' on "$second" vmtwin log

	strikes "the worker is killed"
	on "$second" kill -9 "$(worker_pid "$second")"
	check "$what: it fails" backup_ends 1 "no backup was made"
	did_no_harm
	saves "$second"
}

full() {
	strikes "the secondary's disk is full"
	on "$second" bash -c 'fallocate -l "$(($(stat -f -c "%a * %S" /run/disk) - 65536))" /srv/ballast; cat /dev/zero >/srv/ballast2' 2>/dev/null
	check "$what: it fails" backup_ends 1 "no backup was made"
	on "$second" rm /srv/ballast /srv/ballast2
	did_no_harm

	what="$engine, the repository is full"
	need "$what: a small one" on "$second" bash -c 'mkdir -p /srv/small && mount -t tmpfs -o size=16M small /srv/small'
	configure "$engine = /srv/small/vms" "patience_s = 20"
	need "$what: it is made" make_local_repository "$second"
	check "$what: it fails" says 1 "no backup was made" on "$second" vmtwin backup vm1
	check "$what: it lists nothing" says 0 "has no backup" on "$second" vmtwin backup --list
	on "$second" umount /srv/small
	configure "$engine = $repository"
	did_no_harm
}

power_cuts() {
	local before added reads
	strikes "the secondary loses power"
	lab power-cut "$lab_name" "$second"
	check "$what: its lock is left" is_locked
	did_no_harm
	need "$what: the VM moves" on host1 vmtwin move vm1
	need "$what: green" becomes_green
	check "$what: the other host is the secondary" are_different "$(second)" "$second"
	saves "$(second)"

	strikes "the primary loses power"
	reads=$(founds)
	lab power-cut "$lab_name" "$(other "$second")"
	check "$what: it fails" backup_ends 1 "no backup was made"
	need "$what: the VM reads back" read_back $((reads + 1))
	check "$what: $(verdict)" nothing_lost
	need "$what: green" becomes_green
	check "$what: no new point is listed" has_points "$count"
	before=$(stored_kib)
	saves "$(second)" "$repository" "keep = all"
	added=$((($(stored_kib) - before) / 1024))
	check "$what: it adds $added MiB to $((before / 1024))" test $added -lt $((changed_mib + extra_mib / 4))
}

# The turn ends with corosync, so the other host could begin to write. Nobody is fenced, so only vmtwin can stop the engine.
corosync_ends() {
	strikes "corosync ends"
	lab fence-mode "$lab_name" fail
	on "$second" kill -9 "$(service_pid "$second" corosync)"
	check "$what: it fails" backup_ends 1 "has left the cluster"
	lab fence-mode "$lab_name" normal
	need "$what: the host is restarted" power_cycle "$second"
	did_no_harm
	saves "$(second)"
}

# The server runs on the secondary, outside of the engine's processes.
serve_append_only() {
	if [ "$engine" = restic ]; then
		served=rest:http://user:secret-word@127.0.0.1:8123/ setting="hour = 1"
		on "$second" bash -c 'setsid rclone serve restic --append-only --addr 127.0.0.1:8123 "$1" >/dev/null 2>&1 </dev/null &
			echo $! >/run/world/server.pid' - $repository
		wait_for 60 quiet_on "$second" bash -c ': </dev/tcp/127.0.0.1/8123'
		return
	fi
	served=ssh://nas$repository setting="environment = BORG_RSH=/usr/local/bin/nas-ssh"
	# This test reaches one repository by two addresses, which borg would ask about.
	on "$second" sed -i '1a export BORG_RELOCATED_REPO_ACCESS_IS_OK=yes' /usr/local/bin/borg
	on "$second" bash -c 'cat >/usr/local/bin/nas-ssh && chmod 755 /usr/local/bin/nas-ssh' <<-EOF
		#!/bin/sh
		exec env -u BORG_HOST_ID $(sed -n 's/^command="\(.*\)".*/\1/p' "$repo/docs/reference/BACKUP-BY-HAND.md")
	EOF
}
server_pid() {
	[ "$engine" = borg ] || { cat "$world/server.pid"; return; }
	quiet_on "$second" pgrep -P "$(child_of_backup "$second" borg)"
}

append_only() {
	local served setting server line
	what="$engine, append-only" second=$(second)
	serve_append_only || fail "$what: no server"
	saves "$second" "$served" "$setting" "patience_s = 120"

	strikes "the server hangs" "$served" "$setting" "patience_s = 10"
	server=$(server_pid)
	on "$second" kill -STOP "$server"
	check "$what: it is given up" backup_ends 1 "no progress for 10 s"
	check "$what: no password is shown" denies grep secret-word "$world/backup.out"
	quiet_on "$second" kill -9 "$server"
	configure "$engine = $repository"
	did_no_harm
	# What the killed server has left is not the pair's lock.
	by_hand "$second" "$([ "$engine" = borg ] && echo borg break-lock || echo restic unlock --remove-all)" >/dev/null
	while read -r -u 5 line; do
		check "$line" by_hand "$second" "$line"
	done 5< <(guide "An append-only repository" "$engine")
	check "$engine: the guide's pruning keeps the good points" has_points "$count"
}

# Another user's lock is waited for, and never removed.
foreign_lock() {
	what="borg, another user's lock" second=$(second)
	by_hand "$second" 'setsid borg with-lock :: timeout 600 tail --pid=1 -f /dev/null >/dev/null 2>&1 </dev/null & echo $! >/run/world/user.pid'
	need "$what: it is held" wait_for 60 is_locked
	configure "borg = $repository" "patience_s = 20"
	check "$what: the backup fails" says 1 "lock" on "$second" vmtwin backup vm1
	check "$what: the list works" has_points "$count" "$second"
	on "$second" kill -- "-$(cat "$world/user.pid")"
	check "$what: it is released" wait_for 60 not is_locked
}

restic_prunes() {
	local series old=20200101T010000Z name
	what="restic, pruning" series=$(points | tail -n1)
	series=${series%-*}
	for name in "$series good" "$series none" "${series}0 good" "vmtwin-00000000-vm1 good"; do
		by_hand host1 "restic -q backup --time '2020-01-01 01:00:00' --host ${name% *} --tag ${name% *}-$old,${name#* } /etc/hostname"
	done
	count=$((count + 1)) # the other pair's
	saves host1 "$repository" "keep = 1d"
	check "$what: only its own old points are gone" diff <(printf '%s\n' "${series}0" vmtwin-00000000-vm1 | sort) \
		<(by_hand host1 "restic snapshots --json" | jq -r '.[] | select(.time < "2021" or (.tags | index("good") | not)) | .hostname' | sort)
}

is_whole() {
	with_fetched "$(second)" "$engine" "$(points | tail -n1)" "$engine check && cmp files/extra $store/data/extra"
}

need "data that does not change" on "$(vm_host)" dd if=/dev/urandom of="$vm_dir/extra" bs=1M count=$extra_mib conv=fsync status=none
for engine in ${VT_PARTS:-borg restic}; do
	what=$engine count=0 changed_after=''
	need "a share" nas_begins
	configure "$engine = $repository"
	need "$engine: a repository" on host1 vmtwin backup --init
	need "$engine: both hosts have its password" copy_settings host1
	note "$(by_hand host1 "$engine --version || $engine version" 2>/dev/null | grep "^$engine [0-9]")"
	check "$engine: both timers at once save the VM" bash -c '"$1" run "$2" host1 vmtwin backup --due & "$1" run "$2" host2 vmtwin backup --due && wait $!' \
		- "$test_home/lab" "$lab_name"
	count=1
	need "$engine: ... once" has_points 1
	for fault in ${VT_FAULTS:-$(short_or_long "${some_faults[$engine]}" "$all_faults")}; do "$fault"; done
	if [ "$engine" = borg ]; then foreign_lock; else restic_prunes; fi
	check "$engine: the last point and the repository are whole" is_whole
	backups_end
done
