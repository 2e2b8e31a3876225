# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# set, unprotect and protect, interrupted at each of their steps (step.c): by a kill, by a power cut of the host without the VM, and by one
# of the VM's host. Then the same command is typed again. VT_FAULTS chooses among them. The short form takes one step for each.

file=/etc/vmtwin/units/vm1.conf mark=$world/step output=$world/said
job() { on "$1" timeout 400 vmtwin "${@:2}" </dev/null; } # HOST WORD...
both_online() { quiet_on host1 timeout 15 crm_mon -1 | grep -q "Online: \[ host1 host2 \]" && quiet_on host2 pgrep -x vmtwin-errands && quiet_on host1 pgrep -x vmtwin-errands; }
has_ended_or_waits() { [ -s "$mark" ] || ! kill -0 "$1" 2>/dev/null; } # PID

# Typed on the VM's host. Sets what, and counts in reached. The job's lines are in $output.
interrupted() { # WORD...
	local pid victim=$second
	rm -f "$mark"
	on "$first" timeout 400 env LD_PRELOAD=/run/world/step.so VT_STEP="$step" VT_STEP_FILE=/run/world/step ${kill:+VT_STEP_KILL=1} vmtwin "$@" \
		>"$output" 2>&1 </dev/null &
	pid=$!
	wait_for 400 has_ended_or_waits $pid
	if [ ! -s "$mark" ]; then
		what="$1, not interrupted"
		wait $pid || { fail "$what" "$(cat "$output")"; exit; }
		return
	fi
	reached=$((reached + 1))
	what="$1, $fault at '$(cut -c1-60 "$mark")'"
	[ "$fault" != own_cut ] || victim=$first
	[ -n "$kill" ] || need "$what: power cut of $victim" lab power-cut "$lab_name" "$victim"
	rm -f "$mark"
	wait $pid
	need "$what: both hosts are back" wait_for 180 both_online
	job "$second" "$@" >>"$output" 2>&1
	# A kill in the last step leaves nothing to finish.
	case $?,$1 in
	0,* | 4,unprotect) pass "$what: the same command finishes" ;;
	*) fail "$what: the same command does not finish" "$(cat "$output")" || exit ;;
	esac
}

runs_with_all() {
	need "$what: the VM writes" goes_on 10 180
	need "$what: $(verdict)" nothing_lost
	first=$(vm_host) || exit
	second=$(other "$first")
}

round() {
	local value=$((RANDOM % 900 + 10)) keeper
	first=host1 second=host2 interrupted set vm1 restarts=$value # on host2 it would be one step
	check "$what: both files" eval 'on host1 grep -qx "restarts = $value" $file && on host2 grep -qx "restarts = $value" $file'
	check "$what: the cluster" says 0 "Nothing to change" on "$first" vmtwin-config apply
	need "$what: green" becomes_green 180
	runs_with_all

	interrupted unprotect vm1
	keeper=$(sed -n 's/.* is an ordinary VM on \(host.\) now.*/\1/p' "$output" | sort -u)
	need "$what: it names one host" test "$keeper" = host1 -o "$keeper" = host2
	check "$what: no unit is left" eval 'denies on host1 test -e $file && denies on host2 test -e $file'
	need "$what: the old copy is deleted as it says" on "$(other "$keeper")" bash -c "$(grep -m1 '^    vmtwin leftovers ' "$output") --yes"
	need "$what: libvirt starts the VM" on "$keeper" virsh start vm1
	runs_with_all

	interrupted protect vm1
	check "$what: green" is_green
	runs_with_all
}

cp "$build/lab-tools/step.so" "$world/"
first=$(vm_host) second=$(other "$first")
for fault in ${VT_FAULTS:-kill other_cut own_cut}; do
	[ "$fault" = kill ] && kill=yes || kill=''
	if [ "$VT_SOAK" = no ]; then
		step=$((RANDOM % 3 + 1)) reached=0
		round
		check "$fault: step $step was reached" test $reached -gt 0
		continue
	fi
	for ((step = 1, reached = 1; reached > 0; step++)); do
		reached=0
		round
	done
	check "$fault: there were steps" test $step -gt 4
done
