# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Commands that contradict each other, and commands that are killed.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"

begin() { on "$1" vmtwin "${@:2}" >/dev/null 2>&1 & }    # HOST WORD...
end_by() { on "$1" pkill "-$2" --oldest -x vmtwin-job; } # HOST SIGNAL
constraints() { quiet_on host1 cibadmin -Q --scope constraints; }
is_tied() { [[ $(constraints) == *'id="cli-'* ]]; }
is_free() { [[ $(constraints) == *rsc_colocation* ]] && ! is_tied; }
step_runs() { [[ $(quiet_on host1 corosync-cpgtool) == *vmtwin-step/vm1/* ]]; }
tie_to() { # HOST END
	on host1 cibadmin --modify --allow-create --scope constraints --xml-text "<rsc_location id='cli-prefer-vm1-mirror-clone'
		rsc='vm1-mirror-clone' role='Promoted'><rule id='cli-prefer-rule-vm1-mirror-clone' score='INFINITY' boolean-op='and'>
		<expression id='tie-host' attribute='#uname' operation='eq' value='$1' type='string'/>
		<date_expression id='tie-end' operation='lt' end='$(date -d "$2" '+%F %T %:z')'/></rule></rsc_location>"
}

one_of_two_standbys() {
	local said
	said=$(for host in host1 host2; do on $host timeout 200 vmtwin standby 2>&1 & done && wait)
	echo "$said"
	[ "$(grep -c 'may be rebooted' <<<"$said")" = 1 ] && [ "$(grep -c 'nothing was changed' <<<"$said")" = 1 ]
}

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
	check "... the next command waits for that move" says 0 "waiting for .* the move of vm1" on "$to" timeout 200 vmtwin move vm1 "$to"
	check "... no constraint is left" is_free
	check "... the VM has arrived" vm_runs_on "$to"
	need "... the guest reads everything back" read_back $((reads + 1))
	need "PRIM and SECOND green" becomes_green
done

from=$(vm_host) starts=$(boots)
to=$(other "$from")
begin "$from" standby
need "a standby has begun to move the VM live" wait_for 60 step_runs
need "it is killed" end_by "$from" KILL
check "... the other host's standby waits for that move, and moves the VM back" \
	says 0 "may be rebooted" on "$to" timeout 200 vmtwin standby
check "... the guest was not restarted" test "$starts $from" = "$(boots) $(vm_host)"
check "... explain advises no move to a host in standby" explains "$from" "cannot move while $to is in standby"
need "vmtwin unstandby" on "$to" timeout "$green_limit_s" vmtwin unstandby

need "a constraint as a move leaves it if all its processes are killed" tie_to "$from" "30 minutes"
check "... explain names it" explains "$to" "ties it to $from.*pcs resource clear vm1-mirror-clone"
need "one that has expired" tie_to "$from" "1 minute ago"
check "... is not named" wait_for 20 explains "$to" "to move it to the other host"
on host1 timeout 60 pcs resource clear vm1-mirror-clone
need "the command that explain has named clears it" is_free
check "$(verdict)" nothing_lost
