# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# After: readme
# An outage of the switch follows a shorter one, and no message can leave meanwhile. The guest runs in between, so no alarm may say
# that it has been paused since the first one. Afterwards no message may name a host as lost.

readonly hooks=$world/office/hooks

switch_ports() { # STATE (0: blocked, 3: open)
	local host
	for host in host1 host2 host3; do bridge link set dev "vb-$host" state "$1" || return 1; done
}
history_has() { on "$primary" cat /var/lib/vmtwin/events.json | json_says --argjson second "$second" "$1"; } # FILTER
hooks_have() { jq -s ".[$hooks_before:]" "$hooks" | json_says "$1"; } # FILTER
names_lost_host() { on "$primary" cat /run/vmtwin-watch/state.json | json_says "any(.alarms[]; .command == \"vmtwin lost $secondary\")"; }
fits_80_columns() {
	on "$primary" env COLUMNS=80 vmtwin status | tee "$lab_dir/status"
	grep -q '^    VM: .*paused' "$lab_dir/status" && ! grep -E '^(vm1| ).{80}' "$lab_dir/status"
}

need "the office's servers" office_make
type_step "a webhook" both "umask 077; printf '%s\n' 'alert = http://web.example.org/hooks/$hook_token' 'patience_s = 150' >/etc/vmtwin/alert.conf" || exit 1
hooks_before=$(wc -l <"$hooks")

scenario "two outages of the switch"
need "$scenario: the first begins" switch_ports 0
let_run 12
need "$scenario: it ends" switch_ports 3
need "$scenario: the guest goes on" goes_on 10 60
need "$scenario: all are green in between" wait_for 60 all_green
second=$EPOCHSECONDS
need "$scenario: the second begins" switch_ports 0
check "$scenario: while the other host may be dead, it is named" wait_for 150 names_lost_host
check "$scenario: status is a table" fits_80_columns
let_run 15 # the first attempt to send it must not wait for the network
need "$scenario: it ends" switch_ports 3
settled
check "$scenario: the alarm has the second one's time" \
	history_has '[.events[] | select(.cause == "paused" and .raised >= $second)] | length > 0 and all(.began >= $second)'
check "$scenario: no open alarm names a host" not names_lost_host
need "$scenario: everything is told" wait_for 300 all_is_told
check "$scenario: the pause is told" hooks_have 'any(.kind == "alarm" and any(.events[]; .cause == "paused"))'
check "$scenario: no message gives up a host" hooks_have 'all(.text | test("vmtwin lost|that it is off") | not)'
check "$scenario: nor do its events" hooks_have 'all(.[].events[]; .command // "" | startswith("vmtwin lost") | not)'
check "$scenario: no subject repeats a name" hooks_have 'all(.subject | contains("vm1, vm1") | not)'
type_step "no webhook" both "rm /etc/vmtwin/alert.conf"
