# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced by run after lib/test.sh
# Guest: sector
# After a repaired network Pacemaker sometimes keeps a host "pending", by a record of it that came late, and starts nothing there.
# Such a record is written here; vmtwind puts it right.

shows_pending() { quiet_on host1 crm_mon -1 | grep -q "Node $secondary: pending"; }
stopped_there() { state_is "$secondary" STOP; }

expected_as() { on host1 cibadmin --modify --scope status --xml-text "<node_state id=\"${secondary#host}\" expected=\"$1\"/>"; }
told() { quiet_on "$secondary" grep -c "in the state 'pending'" /var/log/vmtwind.out; }

# CORRECTOR: vmtwind, or pacemaker, which writes the record anew when corosync tells it of the quorum, and starts nothing because of that.
pending_until() { # CORRECTOR
	local told_before
	told_before=$(told)
	check "$1: $secondary is put on standby" on host1 pcs node standby "$secondary"
	check "$1: its unit stops" wait_for 60 stopped_there
	check "$1: a late record of it is written" expected_as down
	check "$1: standby ends" on host1 pcs node unstandby "$secondary"
	wait_for 5 shows_pending && note "Pacemaker shows $secondary as pending"
	if [ "$1" = pacemaker ]; then
		outlast 12000 # MASTER_PENDING_INTERVAL_MS: vmtwind has looked once
		check "$1: the record is written anew" expected_as member
	fi
	check "$1: the unit starts there by itself: PRIM and SECOND green" becomes_green 90
	check "$1: vmtwind's log tells of it" told_since "$told_before"
}

# A host that was fenced by its lease has not rebooted, so its unit may still run.
pending_while_running() {
	local told_before
	told_before=$(told)
	check "its unit runs: a late record is written" expected_as down
	check "its unit runs: Pacemaker shows it as pending" shows_pending
	check "its unit runs: vmtwind corrects that" wait_for 120 told_since "$told_before"
	check "its unit runs: PRIM and SECOND green" becomes_green 90
}
told_since() { [ "$(told)" -gt "$1" ]; } # COUNT

secondary=$(other "$(vm_host)")
before="$(boots) $(shots) $(vm_host)"
pending_until vmtwind
pending_while_running
[ "$VT_SOAK" = no ] || pending_until pacemaker
check "the VM never stopped, nobody was fenced" test "$before" = "$(boots) $(shots) $(vm_host)"
check "$(verdict)" nothing_lost
