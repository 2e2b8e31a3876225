# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # session.sh's
# The site is shut down, and power returns.

# The command's own connection ends with the machine.
goes_off() { # HOST LINE
	local init
	init=$(machine_init "$1") || return 1
	host "$1" "$2"
	wait_for "$shutdown_limit_s" not test -e "/proc/$init" || { echo "$1 is still on: $(tail -n 5 "$lab_dir/$1.console")"; return 1; }
}
readonly shutdown_limit_s=600 within_s=90

all_green() { quiet_on host1 timeout 30 vmtwin status >/dev/null && quiet_on host2 timeout 30 vmtwin status >/dev/null; }
both_off() { machine_is_off host1 && machine_is_off host2; }
both_go_off() { wait_for $((3 * within_s)) both_off || { tell_processes; false; }; }
last_words() { tr -d '\r' <"$console" | grep -oE '^(BOOT|SHUTDOWN|HALT)' | tail -n 2 | paste -sd ' '; }
all_boots() { cat "$world"/console/*.log | grep -c '^BOOT '; }

# site_goes_down WHAT FIRST-HOST VMS COMMAND...: the command starts a shutdown within $within_s. A VM whose name is in $stubborn ignores it.
site_goes_down() {
	local what=$1 first=$2 vms=$3 name began before
	local -A reads
	scenario "$what"
	before=$(all_boots)
	for name in $vms; do reads[$name]=$(of "$name" founds); done
	began=$(now_ms)
	rm -f "$lab_dir/refused"
	# The command may be killed by the shutdown, but must not fail by itself.
	{ "${@:4}" || [ $? -gt 128 ] || touch "$lab_dir/refused"; } 2>&1 | sed 's/^/         /' &
	need "$what: both hosts go off" both_go_off
	# A host whose services hang is off only seconds before the end, and a busy machine adds some.
	timely "$what: until both were off" $(($(now_ms) - began)) $((within_s * 1000 + hiccup_ms))
	check "$what: the command has not failed" test ! -e "$lab_dir/refused"
	check "$what: no VM was moved" test "$(all_boots)" = "$before"
	for name in $vms; do
		[ "$name" = "${stubborn:-}" ] || check "$what: $name shut down in order" test "$(of "$name" last_words)" = "SHUTDOWN HALT"
	done
	check "$what: nobody was fenced" nobody_fenced
	machine_switch_on "$first" 0
	let_run "$(short_or_long 0 60)"
	need "$what: then the other one" machine_boot "$(other "$first")"
	for name in $vms; do
		check "$what: $name reads back" of "$name" read_back $((reads[$name] + 1)) 400
		check "$what: $name: $(of "$name" verdict)" of "$name" nothing_lost
	done
	settled
	check "$what: all are green" wait_for 300 all_green
	# With the device's vote the first host does not wait for long: it fences the other one, which switches that on.
	check "$what: no host that was on was fenced for it" nobody_fenced "$(short_or_long '' "$first")"
}
