# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# What status, vmtwin-watch and drill-picture make of the outcomes of backups and drills. Sourced by run.sh.

outcome() { # FILE AGE ORDER [JQ]
	jq -n "{time: (now - $2 | floor), order: $3, host: \"host1\", seconds: 12} | ${4:-.}" >"/var/lib/vmtwin/outcomes/vm1.$1"
}

test_outcomes() {
	local words='[Bb]ackup|BACKUP|[Dd]rill|DRILL'
	private_system || { skip "no overlay file system"; return; }
	mkdir -p "$work/replies" /var/lib/vmtwin/outcomes /etc/systemd/system/timers.target.wants
	coproc REPLAY { exec "$build/tests/ctl-replay" "$work/replies"; }
	holders+=("$REPLAY_PID")
	read -r -t 10 _ <&"${REPLAY[0]}" || { fail "ctl-replay does not start"; return; }
	printf '%s\n' rc=0 unit0.name=vm1 unit0.host=host1 unit0.state=PRIM unit0.colour=green unit0.uptodate=1 unit0.peer.host=host2 \
		unit0.peer.state=SECOND unit0.peer.colour=green unit0.peer.uptodate=1 >"$work/replies/status"
	check "a site without backups hears nothing of them" lacks "$words" "$vmtwin" status
	check "nor in JSON" lacks "$words" "$vmtwin" status --json
	expect 1 'no drill of vm1 is recorded' "$vmtwin" drill-picture vm1

	outcome backup $((3 * 86400)) 1
	outcome failed_backup 600 2 '.text = "the repository is \u001b[2Jfull."'
	outcome drill 60 3 '. + {result: "failed", source: "the copy on host1", text: "the guest has stopped", picture: true}'
	head -c 300000 /dev/urandom >/var/lib/vmtwin/outcomes/vm1.png
	expect 0 '(3 days ago); FAILED on host1' "$vmtwin" status
	expect 0 'ago): the repository is  [2Jfull' "$vmtwin" status
	expect 0 'ago), from the copy on host1: the guest has stopped' "$vmtwin" status
	check "a full stop is not doubled" lacks 'full\.' any_status
	check "its picture" cmp /var/lib/vmtwin/outcomes/vm1.png <("$vmtwin" drill-picture vm1)
	expect 1 'root' anybody drill-picture vm1
	outcome backup $((3 * 86400)) 4
	check "a good backup ends the failure" lacks 'FAILED on' any_status
	echo '{"time": ' >/var/lib/vmtwin/outcomes/vm1.drill
	check "a damaged outcome is none" lacks drill any_status

	"$build/vmtwin-watch" 2>"$work/log" &
	holders+=($!)
	check "the state has them, and expects none" wait_for 30 state_says '.units[0].backups | .good.order == 4 and .overdue == null'
	(umask 077 && echo 'nonsense = s3cret' >/etc/vmtwin/backup.conf)
	ln -s /lib/systemd/system/vmtwin-drill.timer /etc/systemd/system/timers.target.wants/
	check "even a file with an error asks for backups" wait_for 30 state_says '.units[0].backups | .overdue == false and .drills_scheduled'
	touch -d '-2 days' /var/lib/vmtwin/outcomes/vm1.awaited
	check "a silent timer is noticed" wait_for 30 state_says '.units[0].backups.overdue'
	expect 0 'backup of vm1: OVERDUE, last good one' "$vmtwin" status
	rm /etc/vmtwin/backup.conf
	check "without the file none is expected" wait_for 30 state_says '.units[0].backups.overdue == null'
}
