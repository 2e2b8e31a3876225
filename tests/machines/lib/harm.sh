# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # session.sh's
# For t_no_harm.sh: a VM on each host, and what a disturbance has done to them.

vms="vm1 vm2"
readonly aftermath_ms=14000 # with timing = fast, a lease is over and fence_vmtwin has answered by then
declare -A boots_before line_before

# ---- two VMs -------------------------------------------------------------------------------------------------------------------

stamped_of() { if [ "$1" = vm1 ]; then echo "$stamped"; else echo "$stamped.$1"; fi; } # VM
gaps_of() { # VM
	local file
	file=$(stamped_of "$1")
	stamped=$file gaps "${line_before[$1]}"
}
two_vms() {
	if [ ! -e "$world/console/vm2.log" ]; then
		need "a second VM" vm_make vm2
		need "it is protected" type_line host1 "vmtwin protect vm2"
		need "it reads its disk" of vm2 read_back 2 120
	fi
	pgrep -f -- "--stamp $(stamped_of vm2)" >/dev/null ||
		setsid "$guest/oracle" --stamp "$(stamped_of vm2)" "$world/console/vm2.log" >/dev/null 2>&1 &
	need "vm2 writes" of vm2 goes_on 5 120
}
runs_on() { [ "$(host_of "$1")" = "$2" ] || host "$2" "vmtwin move $1 $2"; } # VM HOST
one_on_each() {
	need "vm1 runs on host1" runs_on vm1 host1
	need "vm2 runs on host2" runs_on vm2 host2
	need "all are green" wait_for "$settle_limit_s" all_green
}
# Also those by fence_vmtwin, which switches nothing.
fencings() { on host1 stonith_admin --history '*' --verbose --output-as=xml | grep -c 'status="success"'; }

# ---- a disturbance, and what it did --------------------------------------------------------------------------------------------

begins() { # NAME
	local name
	scenario "$1"
	fencings_before=$(fencings)
	for name in $vms; do
		boots_before[$name]=$(of "$name" boots)
		line_before[$name]=$(wc -l <"$(stamped_of "$name")")
	done
}
said_since() { tail -n +$((line_before[$1] + 1)) "$(stamped_of "$1")"; } # VM
same_boot() { [ "$(of "$1" boots)" = "${boots_before[$1]}" ]; } # VM
never_restarted() { # VM
	same_boot "$1" || { host "$(host_of "$1")" "vmtwin log $1 -n 20"; return 1; }
	! said_since "$1" | grep -E 'I/O error|ACK .* (err|fail)'
}
# The history has more to say of it than that it was moved.
is_told() { # VM
	on host1 cat /var/lib/vmtwin/events.json | json_says --arg vm "$1" --argjson since "$(date -d "$scenario_began" +%s)" \
		'any(.events[]; .unit == $vm and .raised >= $since and .cause != "move" and .cause != "job-ended")'
}
# ends VMS [STATE]: these guests have lived through it. The site is in that state again (default: all_green), and nobody typed anything.
ends() {
	local name away_ms stall_ms
	outlast "$aftermath_ms"
	need "$scenario: the site recovers by itself" wait_for "$settle_limit_s" "${2:-all_green}"
	for name in $vms; do
		need "$scenario: $name writes" of "$name" goes_on 5 "$settle_limit_s"
		check "$scenario: $name has lost nothing" of "$name" nothing_lost
		read -r away_ms stall_ms < <(gaps_of "$name")
		same_boot "$name" || check "$scenario: $name's restart is in the history" wait_for 10 is_told "$name"
		row "$scenario: $name" "$(seconds "$away_ms")" "$(seconds "$stall_ms")" - "$(of "$name" lost)" 0
	done
	for name in $1; do check "$scenario: $name was not restarted, and saw no I/O error" never_restarted "$name"; done
}
unharmed() { # [STATE]
	ends "$vms" "$@"
	check "$scenario: nobody was switched off" nobody_fenced
	check "$scenario: nobody was fenced" test "$(fencings)" -le "$fencings_before"
}
