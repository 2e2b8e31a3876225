# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# After: readme
# Only a standby that somebody has asked for is planned work, and not a host on which corosync runs without Pacemaker.
# Also the alarm for a small /boot.

readonly short_patience_s=20

state_has() { on "$primary" cat /run/vmtwin-watch/state.json | json_says "$@"; } # JQ-ARGUMENT...
has_alarm() { state_has --arg cause "$1" 'any(.alarms[]; .cause == $cause)'; } # CAUSE
is_pending() { on "$primary" crm_mon -1 --output-as=xml | grep "<node name=\"$secondary\".* pending=\"true\""; }
no_alarm_since() { # SECONDS
	on "$primary" cat /var/lib/vmtwin/events.json | json_says --argjson since "$1" 'all(.events[]; .raised < $since or (.alarm | not))'
}
# Pacemaker calls a node pending when corosync has come back there alone.
only_corosync_runs() {
	need "$scenario: the cluster stops there" on "$secondary" systemctl stop pacemaker corosync
	need "$scenario: corosync starts" on "$secondary" systemctl start corosync vmtwind
	need "$scenario: the host is pending" wait_for 120 is_pending
}

type_step "little patience" both "umask 077; echo 'patience_s = $short_patience_s' >/etc/vmtwin/alert.conf" || exit 1

scenario "Pacemaker does not run on the secondary"
only_corosync_runs
check "$scenario: the alarm one-copy comes" wait_for 120 has_alarm one-copy
check "$scenario: no host is said to be in standby" state_has 'all(.hosts[]; .standby | not)'
check "$scenario: the work is not planned" says 0 '^vmtwin_unit_planned.* 0$' on "$primary" vmtwin metrics
need "$scenario: it starts" on "$secondary" systemctl start pacemaker
settled
need "$scenario: the alarm ends" wait_for 120 state_has '.alarms == []'

scenario "the same in a real standby"
began=$EPOCHSECONDS
need "$scenario: it is asked for" type_line "$primary" "vmtwin standby $secondary"
check "$scenario: its end can be typed anywhere" wait_for 60 says 2 "run .vmtwin unstandby $secondary.\$" on "$primary" vmtwin status
only_corosync_runs
let_run $((2 * short_patience_s))
check "$scenario: the host is in standby" state_has '.units[0].planned and .units[0].copies == 1 and .hosts[1].standby'
check "$scenario: there was no alarm" no_alarm_since "$began"
need "$scenario: Pacemaker starts" on "$secondary" systemctl start pacemaker
need "$scenario: the host joins" wait_for 120 not is_pending
need "$scenario: it is taken back" type_line "$primary" "vmtwin unstandby $secondary"
settled

need "a /boot that holds three kernels" host "$secondary" \
	"mount -t tmpfs -o size=35M boot /boot && fallocate -l 10M /boot/vmlinuz-1 && fallocate -l 10M /boot/vmlinuz-2"
let_run "$short_patience_s"
check "room for one more is enough" not has_alarm space
need "the third kernel" on "$secondary" fallocate -l 10M /boot/vmlinuz-3
check "the other host knows of the alarm" wait_for 60 state_has --arg host "$secondary" \
	'any(.alarms[]; .cause == "space" and .host == $host and .command == "df -h /boot")'
need "that /boot goes" on "$secondary" umount /boot
check "the alarm ends" wait_for 60 state_has '.alarms == []'
type_step "the usual patience" both "rm /etc/vmtwin/alert.conf"
