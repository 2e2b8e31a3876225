# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Commands that contradict each other, and commands that are killed.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"

begin() { on "$1" bash -c 'echo $$ >/run/typed.pid && exec vmtwin "$@"' - "${@:2}" >/dev/null 2>&1 & } # HOST WORD...
end_by() { on "$1" bash -c 'kill "-$1" "$(cat /run/typed.pid)"' - "$2"; }                               # HOST SIGNAL
constraints() { quiet_on host1 cibadmin -Q --scope constraints; }
is_tied() { [[ $(constraints) == *'id="cli-'* ]]; }
is_free() { [[ $(constraints) == *rsc_colocation* ]] && ! is_tied; }

one_of_two_standbys() {
	local said
	said=$(for host in host1 host2; do on $host timeout 200 vmtwin standby 2>&1 & done && wait)
	echo "$said"
	[ "$(grep -c 'may be rebooted' <<<"$said")" = 1 ] && [ "$(grep -c 'nothing was changed' <<<"$said")" = 1 ]
}

need "vm1 is ready" vm1_ready
starts=$(boots)
check "of two standbys at once, one is done and one is refused" one_of_two_standbys
need "vmtwin unstandby" on host1 timeout "$green_limit_s" vmtwin unstandby host1 host2
check "the guest was not restarted" test "$starts" = "$(boots)"

for signal in $(short_or_long KILL "KILL TERM"); do
	from=$(vm_host) reads=$(founds)
	to=$(other "$from")
	begin "$from" standby --restart
	need "a standby has begun to move the VM" wait_for 60 is_tied
	need "it gets SIG$signal" end_by "$from" "$signal"
	check "... the other host's is still refused" says 1 "under way .standby $from, typed on $from.*nothing was changed" on "$to" vmtwin standby
	check "... no constraint is left" wait_for "$start_limit_s" is_free
	check "... the VM has arrived" vm_runs_on "$to"
	check "... and no hold is left" wait_for 20 on "$to" vmtwin move vm1 "$to"
	need "... the guest reads everything back" read_back $((reads + 1))
	need "PRIM and SECOND green" becomes_green
done
check "$(verdict)" nothing_lost
