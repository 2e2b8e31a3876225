# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# vmtwin-watch on a host without a cluster, and the commands that read its state or send for it. Sourced by run.sh.

# What is written to /etc, /usr and /var/lib from now on is this test's alone.
private_system() {
	local dir
	for dir in etc usr var/lib; do
		mkdir -p "/run/$dir.upper" "/run/$dir.work" &&
			mount -t overlay -o "lowerdir=/$dir,upperdir=/run/$dir.upper,workdir=/run/$dir.work" overlay "/$dir" || return 1
	done
	rm -rf /etc/vmtwin /var/lib/vmtwin /usr/sbin/sendmail
	mkdir -p /etc/vmtwin /usr/libexec/vmtwin /run/vmtwin-watch && mkdir -m 1777 /run/sent &&
		cp "$build/vmtwin-alert" /usr/libexec/vmtwin/ && cp "$vmtwin" /usr/sbin/vmtwin
}

# state AGE JQ: a green unit, changed by that filter.
state() {
	jq -n --argjson age "$1" '{time: (now - $age | floor), written: (now | floor), alarms: [],
		hosts: [{host: "h2", alerts: {failing: 0, misconfigured: false}}, {host: "h1"}],
		units: [{unit: "vm1", copies: 2, planned: false, last_failover: 1800000001, health: {colour: "green"}, vm: {state: "running", colour: "green"},
			hosts: [{state: "PRIM", uptodate: true, lag_s: 1, lag_bytes: 2, ready: {state: "yes"}, figures: {fork: 0, writes: 3,
				write_bytes: 123456789012, write_us: 1500, frozen_ms: 2500, free_bytes: 1, size_bytes: 2}}], last_verify: 5,
			last_verify_differed: false, backups: {overdue: false, drills_scheduled: true, good: {time: 1800000002, seconds: 3},
			repository_alarm: true, in_doubt: true, every_s: 300, read_back: {time: 1800000009},
				drill: {time: 4, result: "failed"}}}]} | '"$2" >/run/vmtwin-watch/state.json
}
anybody() { "${as_stranger[@]}" /usr/sbin/vmtwin "$@"; }
metrics_named_in() { grep -ohE 'vmtwin_[a-z_]+' "$@" | sort -u; }

# A test for promtool: the pair a/b dies, and c/d stays.
top_panel_of_a_dead_site() {
	jq '.panels[0] | (.fieldConfig.defaults.mappings[0].options | with_entries({key: .value.text, value: (.key | tonumber)})) as $value |
		(.targets[0] | select(.instant).expr // "vector(-1)" | gsub("\\$(cluster|pair|unit)"; ".*") | gsub("\\$__range"; "6h")) as $expr |
		{tests: [{interval: "1m", input_series: [{series: "vmtwin_unit_health{pair=\"a/b\",unit=\"vm1\"}", values: "0x10 stale"},
				{series: "vmtwin_unit_health{pair=\"c/d\",unit=\"vm1\"}", values: "0x20"}],
			promql_expr_test: [{$expr, eval_time: "20m", exp_samples: [{labels: "{pair=\"a/b\",unit=\"vm1\"}", value: $value["no data"]},
				{labels: "{pair=\"c/d\",unit=\"vm1\"}", value: $value.safe}]}]}]}' packaging/monitoring/grafana-dashboard.json
}

test_metrics() {
	private_system || { skip "no overlay file system"; return; }
	expect 0 'vmtwin_up{pair=""} 0' anybody metrics
	state 0 '.alarms = [{cause: "space"}, {cause: "space"}, {cause: "fork", unit: "a\"b\\c\nd"}]'
	expect 0 'vmtwin_operation_bytes_total{pair="h1/h2",host="h2",unit="vm1",operation="write"} 123456789012' anybody metrics
	expect 0 'operation="write"} 0.0015' anybody metrics
	expect 0 'unit="a\"b\\c\nd",cause="fork"} 1' anybody metrics
	expect 0 'vmtwin_last_backup_timestamp_seconds{pair="h1/h2",host="h2",unit="vm1"} 1800000002' anybody metrics
	expect 0 'vmtwin_last_read_back_timestamp_seconds{pair="h1/h2",host="h2",unit="vm1"} 1800000009' anybody metrics
	expect 0 'unit="vm1",result="failed"} 1' anybody metrics
	expect 0 'vmtwin_backup_doubt{pair="h1/h2",host="h2",unit="vm1"} 1' anybody metrics
	same "an alarm of both hosts" 1 "$(anybody metrics | grep -c 'cause="space"')"
	check "promtool accepts them" promtool check metrics < <(anybody metrics)
	check "rules and dashboard use no other metric" says_nothing comm -23 <(metrics_named_in packaging/monitoring/*) \
		<(anybody metrics | grep -v '^#' | metrics_named_in)
	check "the rules fire when they should" promtool test rules tests/ctl/rules.yml
	check "the dashboard's queries are PromQL" promtool check rules <(jq '{groups: [{name: "x", rules: [.panels[].targets[] |
		{record: "x", expr: (.expr | gsub("\\$__(rate_interval|range)"; "1m"))}]}]}' packaging/monitoring/grafana-dashboard.json) --lint=none
	check "its top panel does not call a dead site safe" promtool test rules <(top_panel_of_a_dead_site)
	expect 0 '' anybody metrics --output /run/sent/vmtwin.prom
	same "the file" "644 vmtwin.prom" "$(cd /run/sent && find . -type f -printf '%m %P')"
	expect 1 'cannot write /etc/vmtwin.prom' anybody metrics --output /etc/vmtwin.prom
	state 0 'del(.units[0].backups)'
	check "a site without backups has no such samples" lacks '^vmtwin_.*(backup|drill)' anybody metrics
	state 31 .
	same "an old state gives no old values" "vmtwin_state_timestamp_seconds vmtwin_up" "$(anybody metrics | metrics_named_in | xargs)"
}

test_nagios() {
	private_system || { skip "no overlay file system"; return; }
	expect 3 'VMTWIN UNKNOWN - cannot read' anybody status --nagios
	state 0 .
	expect 0 'VMTWIN OK - 1 of 1 green | units=1;;;0 orange=0;0;;0;1 red=0;;0;0;1' anybody status --nagios
	expect 3 'no unit vm2' anybody status vm2 --nagios
	expect 3 'wrong usage' anybody status --what --nagios
	expect 3 'wrong usage' anybody status --nagios --json
	state 0 '.units += [.units[0] | .unit = "vm2" | .health = {colour: "orange", host: "h1", text: "a | b\nc"}]'
	expect 1 'VMTWIN WARNING - 1 of 2 green; vm2 on h1: a / b c | units=2' anybody status --nagios
	expect 0 'VMTWIN OK' anybody status --nagios vm1
	for cause in space backup repository drill; do
		state 0 ".alarms = [{cause: \"$cause\", unit: \"vm1\", text: \"it is $cause\"}]"
		expect 1 "VMTWIN WARNING - 1 of 1 green; it is $cause" anybody status --nagios
	done
	state 0 '.hosts[1] += {heard: true, vmtwind: false}'
	expect 1 'vmtwind on h1 does not answer' anybody status --nagios
	state 0 '.hosts[0] += {heard: true, vmtwind: true, pacemaker: true, alerts: {misconfigured: true}}'
	expect 1 'h2 cannot send its alerts' anybody status --nagios
	state 0 '.units[0].health.colour = "red"'
	expect 2 'VMTWIN CRITICAL' anybody status --nagios
	state 31 .
	expect 2 'vmtwind does not answer' anybody status --nagios
	state 0 '.written -= 31'
	expect 3 's old' anybody status --nagios
}

alerts() { printf '%s\n' "$@" >/etc/vmtwin/alert.conf && chmod 600 /etc/vmtwin/alert.conf; }
recorder() { # PATH
	# shellcheck disable=SC2016 # expanded there
	printf '#!/bin/sh\n{ id -u; echo "$* $VMTWIN_KIND"; cat; } >/run/sent/${0##*/}\n' >"$1" && chmod 755 "$1"
}

test_alert() {
	private_system || { skip "no overlay file system"; return; }
	state 0 .
	expect 1 'no alerts are set up' "$vmtwin" alert --test
	expect 64 'vmtwin alert --test' "$vmtwin" alert
	alerts 'alert = mailto:ops@example.org  # nights' 'from = twin@example.org' 'alert = /usr/sbin/page me;  now'
	expect 1 'run this as root' anybody alert --test
	expect 1 'sendmail is missing' "$vmtwin" alert --test
	recorder /usr/sbin/sendmail && recorder /usr/sbin/page
	expect 0 'sendmail has accepted' "$vmtwin" alert --test
	check "root's rights are gone" denies grep -x 0 /run/sent/{sendmail,page}
	check "sendmail's arguments" grep -x -- '-i -f twin@example.org -- ops@example.org ' /run/sent/sendmail
	check "a command has no shell" grep -x 'me; now test' /run/sent/page
	chmod 700 /usr/sbin/page
	expect 1 '/usr/local/bin' "$vmtwin" alert --test
	alerts 'alert = http://user:s3cret@127.0.0.1:1/s3cret'
	expect 1 'the URL at 127.0.0.1:1: ' "$vmtwin" alert --test
	for line in 'alert = http://user:s3cret@127.0.0.1:1/s3cret' 'http://127.0.0.1/s3cret' 'http://127.0.0.1/s3cret?a=b' 'alert = htp://x/s3cret'; do
		alerts "$line"
		check "no secret in the error: $line" lacks s3cret with_line 'the URL at|alert\.conf:' "$vmtwin" alert --test
	done
	for line in 'alert = example.org' 'alert = mailto:a@x, b@x' 'alert = mailto:-oQ/tmp' 'alerts = mailto:a@x' 'patience_s = 5' 'alert =' \
		'alert = apprise:ntfy' 'proxy = example.org' 'no_proxy = http://x/'; do
		alerts '# who' "$line"
		expect 1 '/etc/vmtwin/alert.conf:2: ' "$vmtwin" alert --test
	done
}

# A subject as no host makes it.
test_mail_is_text() {
	private_system || { skip "no overlay file system"; return; }
	recorder /usr/sbin/sendmail
	jq -n '{kind: 0, to: "ops@example.org", message: {id: "1", subject: "a\r\nBcc: x@example.org =?utf-8?q?b?= ü",
		body: ("<b>ü</b>\n.\n" + "word " * 300)}}' >/run/order
	check "it is sent" "$build/vmtwin-alert" --fd 7 7<>/run/order
	check "one header" grep -x 'Subject: a__Bcc: x@example.org _?utf-8?q?b?_ __' /run/sent/sendmail
	check "the text as it is" grep -x '<b>ü</b>' /run/sent/sendmail
	check "short lines" denies grep '.\{79\}' /run/sent/sendmail
}

state_says() { jq -e "$1" /run/vmtwin-watch/state.json; }

test_watch() {
	private_system || { skip "no overlay file system"; return; }
	mkdir /var/lib/vmtwin && echo '{"format": 1, "events": [' >/var/lib/vmtwin/events.json
	alerts 'alert = /bin/true'
	(umask 077 && exec "$build/vmtwin-watch" 2>"$work/log") &
	holders+=($!)
	check "its state shows that vmtwind has never answered" wait_for 30 state_says '.time == 0 and .hosts[0].alerts.targets == 1'
	chmod 644 /etc/vmtwin/alert.conf
	check "only root reads the targets" wait_for 30 denies "${as_stranger[@]}" cat /etc/vmtwin/alert.conf
	expect 2 'vmtwind does not answer' anybody status --nagios
	expect 1 'another vmtwin-watch runs' "$build/vmtwin-watch"
	check "a damaged history is kept" grep -q events /var/lib/vmtwin/events.json.unread
	check "anybody reads the new one" wait_for 30 "${as_stranger[@]}" jq -e '.events == []' /var/lib/vmtwin/events.json
	alerts 'alert = /bin/true' 'alert = nonsense'
	check "an error changes nothing" wait_for 30 state_says '.hosts[0].alerts | .misconfigured and .targets == 1'
	check "and is logged" grep 'alert.conf:2: .*the previous settings count' "$work/log"
}

test_on() {
	expect 64 'cannot be run on another host' "$vmtwin" on h2 destroy vm1
	expect 64 "unknown option '--delete'" "$vmtwin" on h2 discard-fork vm1 --delete x
	expect 64 'cannot be run on another host' "$vmtwin" on h2 force-primary vm1
	expect 64 "unknown option '--list'" "$vmtwin" on h2 verify --list
	expect 64 "only explain has --verbose" "$vmtwin" on h2 verify vm1 --verbose
}
