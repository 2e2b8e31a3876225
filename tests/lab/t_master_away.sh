# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# vmtwind is away on either host, for seconds, a minute, for good. While it lasts the VM doesn't notice, and Pacemaker fails
# nothing; a primary without vmtwind for good gives the VM to the other host.

vmtwind_down() { # HOST: and it stays away until vmtwind_up
	on "$1" touch /run/lab/vmtwind.down && on "$1" kill -9 "$(service_pid "$1" vmtwind)"
}
vmtwind_up() { on "$1" rm /run/lab/vmtwind.down; }
is_up() { quiet_on "$1" timeout 5 vmtwin status vm1 >/dev/null; }

# Nothing that an operator had to clean up: neither counted nor shown.
no_failures() {
	local failed
	failed=$(quiet_on host1 timeout 15 crm_mon -1 --include=none,failures,failcounts) || return 1
	! grep -E 'vm1' <<<"$failed"
}

# away HOST WHO SECONDS: the guest goes on writing for as long as vmtwind is away, and afterwards.
away() {
	local host=$1 who=$2 seconds=$3 end
	check "$who: vmtwind is away for $seconds s" vmtwind_down "$host"
	end=$(($(now_ms) + seconds * 1000))
	while [ "$(now_ms)" -lt $end ]; do
		goes_on 10 30 >/dev/null || { check "$who: the VM goes on" goes_on 1 1; exit; }
	done
	check "$who: ... then it is back" vmtwind_up "$host"
	check "$who: PRIM and SECOND green" becomes_green || exit
	check "$who: the VM never stopped" test "$starts $primary" = "$(boots) $(vm_host)" || exit
	check "$who: Pacemaker has nothing to complain of" no_failures
}

primary=$(vm_host) secondary=$(other "$(vm_host)")
starts=$(boots)
stall_begin
[ "$VT_SOAK" = yes ] && absences="5 15 60" || absences=15
for seconds in $absences; do
	away "$primary" primary "$seconds"
	away "$secondary" secondary "$seconds"
done
stall_within "vmtwind is away" 0

if [ "$VT_SOAK" = no ]; then # the rest takes minutes
	check "$(verdict)" nothing_lost
	exit
fi

# For good. Two minutes are the agent's limit, docs/man/vmtwind.8.scd.
shown_without() { quiet_on "$(other "$1")" timeout 15 crm_mon -1 | grep -q "without vmtwind for"; }
need "secondary: vmtwind is away for good" vmtwind_down "$secondary"
check "secondary: Pacemaker shows it" wait_for 200 shown_without "$secondary"
check "secondary: the VM goes on" goes_on 20
check "secondary: ... and never stopped" test "$starts $primary" = "$(boots) $(vm_host)"
check "secondary: vmtwind is back" vmtwind_up "$secondary"
check "secondary: PRIM and SECOND green" becomes_green || exit

since=$(now_ms)
need "primary: vmtwind is away for good" vmtwind_down "$primary"
check "primary: the VM moves to $secondary" wait_for 300 vm_runs_on "$secondary" || { tell_state; exit; }
note "it runs there $((($(now_ms) - since) / 1000)) s after vmtwind went away"
check "primary: it reads back everything" read_back $((starts + 1))
check "primary: ... and goes on" goes_on 20
check "primary: vmtwind is back" vmtwind_up "$primary"
check "primary: PRIM and SECOND green" becomes_green
check "$(verdict)" nothing_lost
tidy
