# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # session.sh's
# The site's third machine, host3, with Postfix, nginx and Prometheus; and what has arrived there.

readonly hook_token=s3cret-token

office_configure() {
	local root=$lab_dir/host3
	install -d -m 1777 "$world/office"
	echo 'ops: /run/world/office/mail/' >>"$root/etc/aliases"
	# nginx logs a request's body only if it passes it on.
	cat >"$root/etc/nginx/sites-available/default" <<-END
		log_format body escape=none \$request_body;
		server {
			listen 80;
			client_body_buffer_size 1m;
			location = /hooks/$hook_token { access_log /run/world/office/hooks body; proxy_pass http://127.0.0.1/ok; }
			location = /ping { access_log /run/world/office/heartbeats; return 200; }
			location = /ok { return 200; }
		}
	END
	cp "$lab_dir/host1/usr/share/vmtwin/prometheus-rules.yml" "$root/etc/prometheus/" || return 1
	cat >"$root/etc/prometheus/prometheus.yml" <<-END
		global: {scrape_interval: 5s, evaluation_interval: 5s}
		rule_files: [prometheus-rules.yml]
		scrape_configs: [{job_name: node, static_configs: [{targets: ["host1:9100", "host2:9100"]}]}]
	END
}

office_make() {
	local host
	[ ! -e "$world/office" ] || return 0
	for host in host1 host2 host3; do echo "$network.3 mail.example.org web.example.org" >>"$lab_dir/$host/etc/hosts"; done
	type_line host3 "DEBIAN_FRONTEND=noninteractive apt-get -y install $office_packages" && office_configure &&
		host host3 "postconf mydestination=example.org inet_interfaces=all smtpd_peername_lookup=no && newaliases &&
			systemctl restart postfix nginx prometheus"
}
mail_server() { on host3 systemctl "$1" postfix; } # start|stop

# ---- mail ----------------------------------------------------------------------------------------------------------------------

mails() { find "$world/office/mail/new" -type f -printf '%T@ %p\n' 2>/dev/null | sort -n | cut -d' ' -f2; }
mails_read() { cat "$lab_dir/mails-read" 2>/dev/null || echo 0; }
unread_mails() { mails | tail -n +$(($(mails_read) + 1)); }
has_mail() { [ -n "$(unread_mails)" ]; }
no_mail() { ! has_mail || { unread_mails | xargs cat; return 1; }; }

# The next mail comes, and has all of these. It is left in $lab_dir/mail, on one line.
next_mail() { # PATTERN...
	local pattern file
	wait_for 600 has_mail || { echo "no mail; the history: $(cat "$lab_dir"/host1/var/lib/vmtwin/events.json)"; return 1; }
	file=$(unread_mails | head -n1)
	echo $(($(mails_read) + 1)) >"$lab_dir/mails-read"
	sed -n '/^Subject:/p; /^$/,$p' "$file" | tr -s ' \n' ' ' >"$lab_dir/mail"
	touch -r "$file" "$lab_dir/mail"
	for pattern; do grep -qE -- "$pattern" "$lab_dir/mail" || { echo "no '$pattern' in: $(cat "$lab_dir/mail")"; return 1; }; done
}
alarm() { # WHAT SINCE-MS PATTERN...
	need "$1: the alarm" next_mail '^Subject: vmtwin ALARM' "${@:3}"
	note "$1: $(seconds $(($(date -r "$lab_dir/mail" +%s%3N) - $2))) s from the cause to: $(cut -c1-500 "$lab_dir/mail")"
}
all_clear() { need "$1: the all-clear" next_mail '^Subject: vmtwin all clear' "${@:2}"; } # WHAT PATTERN...

# Then nothing more can come.
all_is_told() {
	local host
	for host in host1 host2; do
		on "$host" cat /run/vmtwin-watch/state.json | json_says '.alarms == [] and all(.hosts[]; .heard and .alerts.waiting == 0)' || return 1
	done
}
subjects_by_mail() { mails | xargs sed -n 's/^Subject: //p'; }
subjects_by_hook() { jq -r .subject "$world/office/hooks"; }
told_once() { # WHAT
	need "$1: nothing waits" wait_for 600 all_is_told
	check "$1: no further mail" no_mail
}

# ---- Prometheus ----------------------------------------------------------------------------------------------------------------

# The query has a result.
prometheus_has() { # QUERY
	on host3 curl -sS --data-urlencode "query=$1" http://localhost:9090/api/v1/query | json_says '.data.result[0]'
}
