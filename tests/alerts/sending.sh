# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # variables of run
# Alerts arrive, or their failure is shown. Sourced by run.

readonly hook=http://127.0.0.1:8081/hooks/s3cret

alerts() { printf '%s\n' "$@" >/etc/vmtwin/alert.new && mv /etc/vmtwin/alert.{new,conf}; }
requests() { jq -se "$1" "$work/requests"; }  # FILTER
at_ntfy() { curl -s "${2:-$ntfy_url}/json?poll=1" | jq -se "$1"; } # FILTER [URL]

targets_begin() {
	local ntfy
	ntfy=$(find_targets "$build/unpacked") || { skip "$ntfy"; return 1; }
	"$ntfy" serve --config /dev/null --listen-http 127.0.0.1:8080 >"$work/ntfy.log" 2>&1 &
	tests/alerts/servers "$work" 2>"$work/servers.log" &
	check "the servers start" wait_for 60 eval 'listens 8080 && listens 8081'
}

# Its output is left in $work/said.
try_alerts() {
	local code=0
	jq -n '{time: (now | floor), written: (now | floor)}' >/run/vmtwin-watch/state.json
	"$vmtwin" alert --test >"$work/said" 2>&1 || code=$?
	cat "$work/said"
	! grep -qi s3cret "$work/said" || return 99
	return $code
}
says_also() { grep "$1" "$work/said" || { cat "$work/said"; false; }; }

# The real judge has recorded the failover. vmtwin-watch finds it on the disk, as after a restart, and sends it when the other host has
# stayed silent. With little patience it then raises the next alarm itself, because no vmtwind runs here.
watch_begins() {
	mkdir -p /etc/corosync /var/lib/corosync
	printf '%s\n' 'totem {' 'version: 2' 'cluster_name: alone' '}' 'logging {' 'to_syslog: no' '}' \
		'nodelist {' 'node {' 'nodeid: 1' 'name: host2' 'ring0_addr: 127.0.0.1' '}' '}' >/etc/corosync/corosync.conf
	corosync -f >"$work/corosync.log" 2>&1 &
	check "a unit names the hosts" has_unit
	"$build/tests/failover-history" 25 >/var/lib/vmtwin/events.json
	"$build/vmtwin-watch" 2>"$work/log" &
}
logged() { wait_for 120 grep -E "$1" "$work/log" || { cat "$work/log"; false; }; }
have_come() { grep "$1" "$work/mails" && at_ntfy "any(.title | test(\"$1\"))" && at_ntfy "any(.message | test(\"$1\"))" "$ntfy_url-raw"; }

test_failover() {
	local targets=("$to_ntfy" "$to_smtp" "alert = $ntfy_url-raw" "alert = $hook")
	targets_begin || return
	echo 429 8 >"$work/status"
	alerts "${targets[@]}" 'patience_s = 86400'
	watch_begins
	check "the webhook wants a pause" logged 'status 429'
	rm "$work/status"
	check "the failover arrives" wait_for 120 have_come 'ALARM on host1/host2: failover .* and 22 more'
	check "at ntfy in one message, with each VM" at_ntfy 'length == 1 and ([.[0].message | scan("vm[0-9]+")] | unique | length) == 25'
	check "it says once what is true of all" at_ntfy '[.[0].message | scan("was fenced")] | length == 1'
	check "the mail too" test "$(grep -c 'was fenced' "$work/mails") $(grep -c 'same is true of 24 more VMs' "$work/mails")" = '1 1'
	check "ntfy as a webhook took a short form" logged 'delivered to the URL at 127.0.0.1:8080 in a short form'
	check "the other webhook has it" logged 'delivered to the URL at 127.0.0.1:8081'
	check "after its pause" requests 'length == 2 and .[1].time - .[0].time > 7'
	check "with the released keys, and all events" requests '.[1].body | keys == ["body", "events", "host", "id", "kind", "subject", "text"] and
		.text == .subject + "\n\n" + .body and (.events | length) == 25'
	echo 404 >"$work/status"
	alerts "${targets[@]}" 'patience_s = 10'
	check "the next alarm arrives" wait_for 120 have_come 'ALARM on host1/host2: service away'
	check "a refusal is logged with the answer" logged 'status 404: cannot POST'
	check "and shown" wait_for 30 jq -e '.hosts[0].alerts | .failing == 1 and .targets == 4' /run/vmtwin-watch/state.json
	check "no secret is logged or kept" denies grep s3cret "$work/log" /run/vmtwin-watch/state.json /var/lib/vmtwin/events.json
}

test_refused() {
	targets_begin || return
	echo 400 >"$work/status"
	alerts "alert = $hook" 'patience_s = 86400'
	watch_begins
	check "the failover is refused in all forms" logged 'status 400'
	check "down to its subject" requests 'map(.body.events | length)[:3] == [25, 0, 0] and .[2].body.text == .[2].body.subject'
	rm "$work/status"
	check "it is whole when the target is repaired" wait_for 60 requests 'any(.status == 200 and (.body.events | length) == 25)'
}

test_largest() {
	targets_begin || return
	# The real Apprise, behind a script that records what it is given.
	printf '#!/bin/sh\n{ id -u; echo "$*"; env; } >>%s/given\nexec /usr/bin/apprise "$@"\n' "$work" >/usr/local/bin/apprise
	chmod 755 /usr/local/bin/apprise
	alerts "$to_ntfy" "$to_smtp" "alert = $ntfy_url-raw" "alert = $hook"
	expect 0 'status 200: thanks' try_alerts
	check "Apprise's answer is shown" says_also 'Apprise reports: .*Sent Email'
	check "and that ntfy as a webhook refuses long messages" says_also 'short form; .*status 400: .*attachments not allowed'
	check "the test has the largest size" requests '.[0] | .bytes == 65536 and (.body.text | length) == 1900'
	check "ntfy has all of it" at_ntfy '.[0].message | test("the end of the test")'
	check "the mail too" grep 'the end of the test' "$work/mails"
	check "Apprise has run" grep -- --config "$work/given"
	check "without root's rights, and with no secret in arguments or environment" denies grep -E '^0$|s3cret' "$work/given"
	alerts "${to_smtp/s3cret/wrong-s3cret}" "${to_smtp/ops@/nobody@}" 'alert = apprise:nosuch://s3cret/s3cret' 'alert = apprise:json://127.0.0.1:8081/s3cret'
	echo 403 >"$work/status"
	expect 1 '535' try_alerts
	for answer in 'User unknown' 'Unparseable URL' 'error=403.*cannot POST'; do check "the reason is shown: $answer" says_also "$answer"; done
	rm /usr/local/bin/apprise /usr/bin/apprise
	expect 1 'install apprise' try_alerts
}

is_refusal() { # KIND URL
	jq -n --argjson kind "$1" --arg to "$2" '{$kind, $to, message: {subject: "s", body: "b", text: "s"}}' >"$work/order"
	"$build/vmtwin-alert" --fd 7 7<>"$work/order"
	jq -r .receipt.refused "$work/order"
}

test_permanent() {
	targets_begin || return
	expect 0 true is_refusal 3 'mailto://127.0.0.1:2525?from=twin@example.org&to=nobody@example.org'
	echo 404 >"$work/status"
	expect 0 true is_refusal 1 "$hook"
	expect 0 true is_refusal 3 json://127.0.0.1:8081/
	echo 503 >"$work/status"
	expect 0 false is_refusal 1 "$hook"
	expect 0 false is_refusal 3 json://127.0.0.1:8081/
}

# Nothing listens on port 1, so only the proxy can have answered.
test_proxy() {
	targets_begin || return
	alerts 'alert = http://127.0.0.1:1/hook' 'alert = apprise:json://127.0.0.1:1/chat' 'heartbeat = http://127.0.0.1:1/ping' \
		'alert = http://localhost:8081/near' 'proxy = http://127.0.0.1:8081' 'no_proxy = example.org, localhost'
	expect 0 'sent the heartbeat' try_alerts
	check "all but one went through it" requests 'map(.path | sub("http://127.0.0.1:1"; "far")) == ["far/hook", "far/chat", "/near", "far/ping"]'
	alerts 'alert = http://127.0.0.1:1/hook' 'proxy = http://me:s3cret@127.0.0.1:8081'
	expect 0 'sent the test' try_alerts
	check "with a password" requests 'last.proxy_login'
	alerts "$to_ntfy" 'proxy = http://me:s3cret@127.0.0.1:8081'
	expect 1 'alert.conf:2: a proxy with a password' try_alerts
	alerts 'alert = http://127.0.0.1:1/hook' 'proxy = http://me:s3cret@127.0.0.1:port'
	expect 1 'cannot send the test' try_alerts
}

check_of_alerts() { "$build/vmtwin-config" check 2>&1 | grep 'alerts:'; }
mail_is_dropped() { # ADDRESS ADVICE
	alerts "alert = mailto:$1"
	expect 1 "$2" try_alerts
	expect 0 "$2" check_of_alerts
}
mail_has_a_route() { # ADDRESS
	alerts "alert = mailto:$1"
	try_alerts >/dev/null
	expect 0 'this host has a target' check_of_alerts
}

# As debconf writes it.
exim_is() { # TYPE
	printf '%s\n' "dc_eximconfig_configtype='$1'" "dc_other_hostnames='host2'" "dc_local_interfaces='127.0.0.1'" "dc_smarthost='127.0.0.1::2525'" \
		"dc_use_split_config='false'" "dc_minimaldns='true'" "CFILEMODE='644'" >/etc/exim4/update-exim4.conf.conf
	update-exim4.conf
}

test_exim() {
	installed exim || return
	echo host2 >/etc/mailname
	getent passwd Debian-exim >/dev/null || useradd --system --user-group Debian-exim
	install -d -o Debian-exim /var/spool/exim4 /var/log/exim4
	! ldd /usr/sbin/exim4 | grep 'not found' || { skip "Exim lacks a library"; return; }
	check "Debian's default" exim_is local
	mail_is_dropped ops@example.org 'dpkg-reconfigure exim4-config'
	mail_has_a_route daemon@host2
	check "a smarthost" exim_is smarthost
	mail_has_a_route ops@example.org
}

test_postfix() {
	installed postfix || return
	printf '%s\n' 'myhostname = host2' 'mydestination = $myhostname, localhost' 'default_transport = error' >/etc/postfix/main.cf
	mail_is_dropped ops@example.org 'dpkg-reconfigure postfix'
	ln -sf /bin/true /usr/sbin/sendmail # the real one would wait for its daemons
	mail_has_a_route root@host2
	postconf default_transport=smtp
	mail_has_a_route ops@example.org
}
