# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # session.sh's; what a scenario sets is for topics
# Topics (t_NAME.sh) and the scenarios in them.

export VT_RESULTS=$lab_dir/results
readonly topic_limit_s=9000 settle_limit_s=300
scenario='' scenario_began='' scenario_line=0 console_line=0 power_line=0 starts=0 typed_by_operator=0

topic_run() { # NAME
	local failed_before rc=0 began=$SECONDS used
	failed_before=$(recorded failed) used=$(account_s)
	# shellcheck disable=SC2016 # expanded there
	VT_TEST="$VT_RELEASE $1" timeout -k 10 "$topic_limit_s" bash -c '. "$1/lib/session.sh"; . "$1/t_$2.sh"' - "$machines_home" "$1" || rc=$?
	VT_TEST="$VT_RELEASE $1" check "never two guests at once" one_guest_at_a_time
	echo "       $VT_RELEASE $1: took $((SECONDS - began)) s, and $(account_s "$used") s of a processor"
	[ "$(recorded failed)" = "$failed_before" ] || return 1
	[ $rc = 0 ] || fail "$1: it ended with $rc"
}

# scenario NAME; then what happens to the pair; then settled. Sets primary and secondary as they are before it.
scenario() {
	scenario=$1 typed_by_operator=0
	need "$scenario: one VM runs before it" vm_host
	primary=$(vm_host) secondary=$(other "$primary")
	starts=$(boots)
	scenario_began=$(date -u +%FT%T.%3NZ)
	scenario_line=$(wc -l <"$stamped")
	console_line=$(wc -l <"$console")
	power_line=$(wc -l <"$world/power.log")
}
# A line that only an operator can type, to repair what happened.
operator() { # HOST LINE
	typed_by_operator=$((typed_by_operator + 1))
	check "$scenario: an operator types on $1: $2" host "$1" "$2"
}

# The pair is as before: PRIM and SECOND green, the VM writes, nothing is lost. Sets away_ms and stall_ms, and writes the table's row.
# A pair that isn't is of no use for the next scenario: the topic ends.
settled() { # [SECONDS]
	local rc=0
	check "$scenario: PRIM and SECOND green" becomes_green "${1:-$settle_limit_s}" || rc=1
	check "$scenario: the VM writes" goes_on 10 120 || rc=1
	check "$scenario: $(verdict)" nothing_lost || rc=1
	read -r away_ms stall_ms < <(gaps "$scenario_line")
	row "$scenario" "$(seconds "$away_ms")" "$(seconds "$stall_ms")" "$(seconds "$(one_copy "$scenario_began")")" "$(lost)" "$typed_by_operator"
	[ $rc = 0 ] || exit 1
}
row() { # SCENARIO AWAY STALL ONE-COPY LOST TYPED
	local IFS='|'
	echo "$*" >>"$lab_dir/table"
	note "$1: VM away $2 s, longest stall $3 s, only one copy up to date $4 s, lost $5, typed by an operator $6"
}
lost() { verdict | sed 's/.*lost \([0-9]*\).*/\1/'; }

# ---- what a scenario did, since it began ----------------------------------------------------------------------------------------

# The same VM as before: never shut down, never started again.
same_vm() {
	[ "$starts $primary" = "$(boots) $(vm_host)" ] || { echo "it started $(($(boots) - starts)) times, and runs on $(vm_host)"; return 1; }
}
# What the guest said of each end and start, by its console.
guest_said() { tail -n +$((console_line + 1)) "$console" | tr -d '\r' | grep -oE '^(BOOT|SHUTDOWN|HALT)' | paste -sd ' '; }
# The guest was asked to shut down, wrote all it had, unmounted its disk and went off; then it was started once.
orderly_move() {
	[ "$(guest_said)" = "SHUTDOWN HALT BOOT" ] || { echo "the guest's log: $(guest_said)"; return 1; }
}
# It runs on the other host, and its guest has noticed nothing.
live_move() {
	[ "$(guest_said) $(vm_host)" = " $secondary" ] || { echo "it runs on $(vm_host); the guest's log: $(guest_said)"; return 1; }
}
nobody_fenced() { ! tail -n +$((power_line + 1)) "$world/power.log" | grep -E "BMC: (on|off) ${1:-}"; } # [HOST]

keep_logs() { # DIRECTORY
	local name
	rm -rf "$1"
	mkdir -p "$1"
	cp -a "$world/power.log" "$world/console" "$stamped" "$lab_dir"/*.console "$1/" 2>/dev/null
	tell_processes >"$1/processes.txt"
	for name in host1 host2; do
		mkdir "$1/$name"
		journalctl -D "$lab_dir/$name/var/log/journal" --no-pager -o short-precise >"$1/$name/journal" 2>/dev/null
		cp -a "$lab_dir/$name/var/log/"{vmtwin,pacemaker,corosync,pcsd,libvirt,apt} "$lab_dir/$name/etc/corosync/corosync.conf" "$1/$name/" 2>/dev/null
		quiet_on "$name" timeout 20 cibadmin -Q >"$1/$name/cib.xml"
		quiet_on "$name" timeout 20 crm_mon -1rfA >"$1/$name/crm_mon.txt"
		quiet_on "$name" ps axfww -o pid,ppid,stat,lstart,args >"$1/$name/ps.txt"
	done
	tell_state >"$1/state.txt" 2>&1
	echo "       $VT_TEST: logs are in $1"
}
