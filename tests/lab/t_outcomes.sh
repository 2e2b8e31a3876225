# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# Both hosts show the last backup and drill, whichever has made them and whichever dies. Their alarms are sent once.

# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"

picture_on() { on "$1" vmtwin drill-picture vm1 </dev/null | base64; } # HOST
known() { quiet_on "$1" vmtwin status vm1 --json | json_says -c ".units[0].backups | $2"; } # HOST JQ
knows() { wait_for 60 known "$@" || known "$1" '., false'; }
watch_restarts() { on "$1" bash -c 'kill $(pgrep -x vmtwin-watch); flock /run/vmtwin-watch/lock true; setsid /usr/libexec/vmtwin/vmtwin-watch >>/var/log/vmtwin-watch.out 2>&1 </dev/null &'; }

they_outlast_their_host() {
	local primary maker first
	primary=$(vm_host) && maker=$(other "$primary")
	need "a backup" on "$primary" vmtwin backup vm1
	need "a drill" drill "$primary" vm1
	check "the other host shows both" knows "$primary" ".good.host == \"$maker\" and .drill.result == \"booted\" and .overdue == false"
	check "... and the same picture" are_equal "$(picture_on "$primary")" "$(on "$maker" base64 /var/lib/vmtwin/outcomes/vm1.png)"
	need "a picture of several pieces" on "$maker" bash -c 'head -c 700000 /dev/urandom >>/var/lib/vmtwin/outcomes/vm1.png'
	check "... arrives whole" are_equal "$(picture_on "$primary")" "$(picture_on "$maker")"
	first=$(known "$primary" .good.order)
	need "their host loses its power" lab power-cut "$lab_name" "$maker"
	need "the other one forgets what it has only heard" watch_restarts "$primary"
	check "it still shows both" says 0 'backup of vm1: last good one.*drill of vm1: booted in' eval 'quiet_on "$primary" vmtwin status | xargs'
	need "it is back" becomes_green 300
	check "they have survived there" knows "$maker" ".good.order == $first and .drill.picture"
	need "a failover" lab power-cut "$lab_name" "$primary"
	need "... has ended" wait_for 300 vm_runs_on "$maker"
	need "a backup after it" wait_for 300 on "$maker" vmtwin backup vm1
	need "both are back" becomes_green 300
	check "both show the newer one" eval 'knows host1 ".good.order > $first" && knows host2 ".good.order > $first"'
}

a_backup_is_missing() {
	: >"$world/sent"
	configure "borg = $repository" "alarm_after_s = 10"
	check "one alarm" sent_once 'ALARM.*no recent backup \(vm1\)'
	check "status says so, and is green" says 0 'backup of vm1: OVERDUE' on host2 vmtwin status
	check "the plug-in warns" says 1 'VMTWIN WARNING.*backup' on host1 vmtwin status --nagios
	configure "borg = $repository"
	check "one all-clear" sent_once 'all clear on host1/host2: [^;]*no recent backup'
	check "the alarm was not repeated" sent_once 'ALARM.*no recent backup'
}

a_drill_fails() {
	need "drills are scheduled" drills_are_scheduled
	need "one fails" drill_fails
	check "one alarm" sent_once 'ALARM.*drill failed \(vm1\)'
	check "status says so, and is green" says 0 'drill of vm1: FAILED' on host2 vmtwin status
	need "the next one boots" drill host1 vm1
	check "one all-clear" sent_once 'all clear on host1/host2: [^;]*drill failed'
}

need "alerts" alerts_begin
need "vmtwin-watch" watch_begins
need "a repository" backups_begin
need "the guest gets an agent and a screen" gets_agent_and_screen
for part in ${VT_PARTS:-they_outlast_their_host a_backup_is_missing a_drill_fails}; do "$part"; done
