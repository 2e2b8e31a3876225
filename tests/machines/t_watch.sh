# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# After: readme
# docs/guide/MONITORING.md, typed. Then the VM's host dies: one mail, the page follows, Prometheus knows, and the all-clear comes.

both_ok() { on host1 vmtwin status --nagios && on host2 vmtwin status --nagios; }

set_up() {
	local section line host office
	for host in host1 host2; do check "$host: check says that nobody is told" says 0 'would tell nobody' on "$host" vmtwin check; done
	check "the office's servers" office_make &
	office=$!
	type_step packages both "apt-get install $watched_packages" || exit 1
	wait "$office" || exit 1
	type_step "a webhook and a heartbeat" both "umask 077; printf '%s\n' 'alert = http://web.example.org/hooks/$hook_token' 'heartbeat = http://web.example.org/ping' >/etc/vmtwin/alert.conf" || exit 1
	while read -r -u 5 section _ line; do
		[[ $line != "vmtwin alert"* ]] || { type_step "$section" host2 "$line" && continue; exit 1; }
		line=${line%%  *# both}
		[[ $line != *--nagios ]] || need "the plug-in has its state" wait_for 120 both_ok
		type_step "$section" both "$line" || exit 1
	done 5< <(blocks "$repo/docs/guide/MONITORING.md")
	for host in host1 host2; do need "a test mail" next_mail '^Subject: vmtwin test from host[12]'; done
	type_step accounts both "useradd -m -G sudo admin && useradd -m guest && printf '%s:$password\n' admin guest | chpasswd" || exit 1
}

keeps_secret() { # HOST
	local all
	all=$(on "$1" bash -c 'cat /run/vmtwin-watch/state.json /var/lib/vmtwin/events.json; journalctl -u vmtwin-watch; vmtwin metrics; vmtwin check')
	[[ $all = *"the URL at web.example.org"* ]] && ! grep "$hook_token" <<<"$all"
}

quiet_on host1 id admin >/dev/null || set_up
browser_start
scenario "dead primary, watched"
check "Prometheus has the writes" wait_for 120 prometheus_has 'vmtwin_operations_total{unit="vm1",operation="write"} > 0'
check "and their time" prometheus_has 'vmtwin_operation_seconds_total{unit="vm1",operation="flush"} > 0'
check "two copies, by both hosts" wait_for 60 prometheus_has 'count(vmtwin_unit_copies{pair="host1/host2"} == 2) == 2'
check "promtool accepts the metrics" promtool check metrics < <(on host1 runuser -u guest vmtwin metrics)
check "the plug-in needs no privileges" wait_for 120 says 0 '^VMTWIN OK' on host1 runuser -u guest -- vmtwin status --nagios
need "login on $secondary" page_login "$secondary" admin
check "the page says safe" page sees .headline '^Safe$'
looks_well safe

began_ms=$(now_ms)
need "$scenario: it dies" machine_kill "$primary"
check "the page no longer says safe" page sees .headline '^(Not safe|1 VM down)$'
note "the page was no longer green $(seconds $(($(now_ms) - began_ms))) s after the cut"
check "the page has the VM on $secondary" page sees td.vm "Running on $secondary"
shown_ms=$(now_ms)
started=$(on "$secondary" bash -c 'date -r /run/libvirt/qemu/vm1.pid +%s%3N')
note "the page had the VM running $(seconds $((shown_ms - started))) s after QEMU began"
alarm failover "$began_ms" 'failover \(vm1\)' \
	"vm1 has been running on $secondary since [0-9:]+ UTC, because $primary stopped answering and was fenced\. Nothing is lost"
settled
check "$scenario: it was fenced" not nobody_fenced
check "the page says safe again" page sees .headline '^Safe$'
check "vm1's page" page open vm1
check "it has the failover's timeline" page sees .timeline "$primary is heard for the last time.*$primary has left the cluster.*$primary is fenced.*vm1 is started on $secondary"
check "what explain says" page sees pre "If $secondary fails now, vm1 starts on $primary"
check "and the log" page sees pre 'promoted alone'
looks_well unit
check "all without a reload, and without an error" page unharmed
check "Prometheus has fired its rule" wait_for 60 prometheus_has 'count(ALERTS{alertname="VmtwinFailover",alertstate="firing"}) == 1'

need "login without administrative access" page_login "$secondary" guest
check "it can look" page sees .headline '^Safe$'
check "it has no buttons" says 0 '^0$' page count button
for access in require try; do
	check "the bridge stops nothing for it ($access)" says 0 '^refused' page spawn "$access" /usr/sbin/vmtwin stop vm1
done
check "the VM runs on" vm_runs_on "$secondary"

all_clear failover 'failover \(vm1\)' 'vm1 has two up-to-date copies again'
told_once failover
check "the webhook got the same" are_equal "$(subjects_by_mail | sort)" "$(subjects_by_hook | sort)"
check "heartbeats beyond the two tests" test "$(wc -l <"$world/office/heartbeats")" -gt 2
for host in host1 host2; do check "$host: the webhook's token is in no state, log or output" keeps_secret "$host"; done
