# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154,SC2317 # sourced by run after lib/test.sh; phases are called by their names
# Afterwards: any state
# Guest: sector
# A site with many VMs, and what each job costs there. The guests are idle.s; vm1 is stopped, because its guest is never idle.
# VT_VMS is their number. VT_PHASES names the functions phase_* to run; the first one is protect, or the quicker create.
# Lab: --no-autoboot --token 3000

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"
# shellcheck source=SCRIPTDIR/lib/cost.sh
. "$test_home/lib/cost.sh"
# shellcheck source=SCRIPTDIR/lib/many.sh
. "$test_home/lib/many.sh"
# shellcheck source=SCRIPTDIR/../alerts/targets.sh
. "$repo/tests/alerts/targets.sh"

alerts=wanted # of the first takeover
vms=${VT_VMS:-$(short_or_long 3 25)} from=host1 to=host2 loops=()
readonly all_phases="protect trials idle standby pcs_standby takeover site_start busy standby takeover calm one_more"
readonly phases=${VT_PHASES:-$(short_or_long "protect standby takeover" "$all_phases")}
readonly limit_s=$((240 + 30 * vms))

# ---- the VMs -----------------------------------------------------------------------------------------------------

defined() { for_vms "$from" "$1" "$put_disk; $print_xml | virsh -q define /dev/stdin"; } # FIRST

job() { on "$1" timeout $limit_s vmtwin "${@:2}" </dev/null; } # HOST WORD...
# Asking often would be a part of the load.
slowly() { "$@" || { let_run 3; false; }; }
all_green() { [ "$(quiet_on "$from" timeout 30 vmtwin status | grep -cE ' (PRIM|SECOND) +green')" = $((2 * vms + 2)) ]; }
all_become_green() { wait_for $limit_s slowly all_green || { job "$from" status; false; }; }
all_run_on() { [ "$(quiet_on "$1" timeout 60 virsh -q list --name --state-running | grep -c .)" = "$vms" ]; }
at_rest() { on "$from" timeout $limit_s crm_resource --wait; }
guest_boots() { cat "$world"/console/app*.log | wc -l; }
have_booted() { [ "$(guest_boots)" -ge "$1" ]; } # TIMES
boot_times() { stat -c %Y "$world"/console/app*.log | sort -n | awk -v since="$1" 'NR == 1 { first = $1 } END { print first - since " to " $1 - since " s" }'; }
swap_hosts() { from=$to to=$(other "$to"); }

# ---- what is said ------------------------------------------------------------------------------------------------

stories() { cat "$lab_dir"/hosts/host[12]/log/vmtwin/app*.log; }
one_at_a_time() { stories | grep -E 'the VM is mov(ing|ed) live' | sort | awk '/is moving/ && open++ { print; bad = 1 } /is moved/ { open = 0 } END { exit bad }'; }
# Nothing is ever wrong with these hosts, except that one is in standby.
no_false_warning() { ! stories | grep -E 'not (be )?ready' | grep -v 'standby' | grep -m5 .; }
# The job succeeds, reports no trouble, and names no other place for a VM than the one where all are to be.
truthful_job() { # WORD...
	local said
	said=$(job "$to" "$@" 2>&1) || { echo "$said"; return 1; }
	! grep -E "could not|does not answer|not (be )?ready|failed|(runs|running) on $from" <<<"$said"
}
mon_shows_all() { [ "$(quiet_on "$from" crm_mon -1A | grep -cE 'vmtwin-app[0-9]+\s.*(PRIM|SECOND) green uptodate')" = $((2 * vms)) ]; }
no_daemon_killed() { ! pacemaker_logs | grep -m5 -E 'will now be killed|Respawning|Evicting client'; }

# ---- alerts, to a real ntfy and by SMTP, on the loopback of the host that takes over -------------------------------

alerts_with_patience() { on "$office" bash -c 'printf "%s\n" "$@" >/etc/vmtwin/alert.conf' - "$to_ntfy" "$to_smtp" "patience_s = $1"; } # SECONDS
at_ntfy() { quiet_on "$office" curl -s --noproxy '*' "$ntfy_url/json?poll=1" | jq -se "$1"; } # FILTER
has_arrived() { grep "ALARM.*$1" "$world/office/mails" && at_ntfy "any(.title | test(\"ALARM.*$1\"))"; } # WORDS
arrives() { wait_for $limit_s slowly has_arrived "$1" || { tail "$lab_dir/hosts/$office/log/vmtwin-watch.out"; false; }; } # WORDS
signal_watch() { on "$to" bash -c "kill -$1 \$(pidof vmtwin-watch)"; } # SIGNAL

alerts_begin() {
	local ntfy
	office=$to
	ntfy=$(find_targets "$build/unpacked") || { skip "alerts: $ntfy"; return 1; }
	mkdir -p "$world/office" && cp "$ntfy" "$repo/tests/alerts/servers" "$world/office/"
	need "ntfy and the mail server start" on "$office" bash -c 'cd /run/world/office
		setsid ./ntfy serve --config /dev/null --listen-http 127.0.0.1:8080 >ntfy.log 2>&1 </dev/null &
		setsid ./servers . >servers.log 2>&1 </dev/null &'
	# So much that the alarm waits for the last VM on any machine.
	need "alerts are set up" alerts_with_patience $((2 * limit_s))
}

# The next alarm has a cause that the cluster does not notice.
alerts_arrive() {
	local failover='map(select(.title | test("ALARM.*failover")).message)'
	check "the failover arrives at ntfy and by SMTP" arrives failover
	note "$(at_ntfy "${failover}[]")"
	check "in one message that names each VM" at_ntfy "$failover | length == 1 and ([.[0] | scan(\"app[0-9]+\")] | unique | length) == $vms"
	need "vmtwin-watch hangs on $to" signal_watch STOP
	need "less patience" alerts_with_patience 10
	check "the next alarm arrives too" arrives 'service away'
	need "no more alerts" on "$office" rm /etc/vmtwin/alert.conf
	need "vmtwin-watch goes on" signal_watch CONT
}

# ---- phases ------------------------------------------------------------------------------------------------------

phase_create() {
	need "$vms units are in the cluster" units_made 1
	measured "their first start" wait_for $limit_s have_booted "$vms"
}

phase_protect() {
	need "$vms VMs are defined" defined 1
	measured "protect --all" job "$from" protect --all
	measured "their first start" for_vms "$from" 1 'crm_resource --resource $vm --meta --delete-parameter target-role'
	need "they boot" wait_for $limit_s have_booted "$vms"
}

phase_one_more() {
	vms=$((vms + 1))
	need "one more VM is defined" defined $vms
	measured "protect of one more" job "$from" protect "app$vms"
	need "it is started" job "$from" start "app$vms"
}

trial_times() { sed -n 's/.* app[0-9]* info: a trial start has succeeded in \([0-9]*\) ms/\1/p' "$lab_dir/hosts/$to/log/vmtwind.out"; }
have_passed() { [ "$(trial_times | wc -l)" -ge "$1" ]; } # TRIALS
largest_copy_kib() {
	on "$to" bash -c 'vmtwin check app1 >/dev/null & while kill -0 $! 2>/dev/null; do ps -C qemu-system-x86 -o rss=; done' | sort -n | tail -n 1
}
phase_trials() {
	local before
	need "each VM gets a trial by itself" wait_for $limit_s have_passed "$vms"
	before=$(trial_times | wc -l)
	need "the packages change" on "$to" install -D /dev/null /var/lib/dpkg/status
	measured "a trial of each VM" wait_for $limit_s have_passed $((before + vms))
	note "the median trial took $(trial_times | tail -n "$vms" | sort -n | sed -n "$((vms / 2 + 1))p") ms"
	note "a copy's QEMU had $(largest_copy_kib) KiB"
}

# vmtwin asks Pacemaker more often in the minute after a change.
phase_idle() {
	check "crm_mon -A shows all units" wait_for 30 slowly mon_shows_all
	outlast 60000
	measured "idle" let_run 60
}

moved_live() { # BOOTS-BEFORE
	check "all run on $to" all_run_on "$to"
	check "no guest was restarted" test "$(guest_boots)" = "$1"
	check "they moved one at a time" one_at_a_time
	measured "unstandby" truthful_job unstandby "$from"
	swap_hosts
}

phase_standby() {
	local before
	before=$(guest_boots)
	measured "standby" truthful_job standby "$from"
	moved_live "$before"
}

phase_pcs_standby() {
	local before
	before=$(guest_boots)
	measured "pcs node standby" on "$to" pcs node standby "$from" --wait=$limit_s
	moved_live "$before"
}

phase_takeover() {
	local goal=$(($(guest_boots) + vms)) cut
	note "$(job "$to" explain "app$vms" | grep "^If $from fails")"
	need "the configuration is durable" configuration_is_durable
	[ $alerts != wanted ] || { alerts_begin && alerts=sent; } || alerts=over
	cut=$EPOCHSECONDS
	need "$from loses power" lab power-cut "$lab_name" "$from"
	measured "takeover" wait_for $limit_s have_booted $goal
	note "the guests booted $(boot_times "$cut") after the cut"
	need "$from boots" lab boot "$lab_name" "$from"
	swap_hosts
	measured "its return" all_become_green
	[ $alerts != sent ] || alerts_arrive
	alerts=over
	check "all run on $from" all_run_on "$from"
	check "each guest booted once" test "$(guest_boots)" = $goal
}

site_starts() { lab boot "$lab_name" host1 && lab boot "$lab_name" host2 && wait_for $limit_s have_booted "$1"; } # BOOTS
phase_site_start() {
	local began
	need "the configuration is durable" configuration_is_durable
	need "both hosts lose power" cut_both
	began=$EPOCHSECONDS
	measured "the site's start" site_starts $(($(guest_boots) + vms))
	note "the guests booted $(boot_times "$began") after the power came back"
	need "all are green" all_become_green
	# The next phase needs them on one host.
	all_run_on "$from" || need "they are gathered" eval 'job "$from" standby "$to" && job "$from" unstandby "$to"'
}

phase_busy() {
	for _ in 1 2; do
		sh -c 'while :; do :; done' &
		loops+=($!)
	done
}

phase_calm() {
	[ ${#loops[@]} = 0 ] || kill "${loops[@]}"
	loops=()
}

trap phase_calm EXIT
for phase in $phases; do declare -F "phase_$phase" >/dev/null || fail "VT_PHASES: there is no phase $phase" || exit; done
need "vm1 is stopped" job host1 stop vm1
need "the guest is built" template_made
need "vmtwin-watch starts" watch_begins
[ "$VT_SOAK" = no ] || watch_seldom
for phase in $phases; do
	note "---- $phase, with $vms VMs"
	"phase_$phase"
	need "all are green" all_become_green
	need "the cluster is at rest" at_rest
	check "no failure is counted" lacks fail-count= on host1 timeout 15 crm_mon -1 --failcounts
done
check "no warning was false" no_false_warning
check "Pacemaker has logged its work" test "$(pacemaker_counts)" != "0 0 0"
check "no daemon of Pacemaker was killed" no_daemon_killed
