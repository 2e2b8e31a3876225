# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lab: --sick-disks
# Guest: calm
# The disk of a host that is alone hangs for 45 s, as during a controller's reset. No other host could run the VM, so it waits and goes on.
# Pacemaker's scheduler saves its input on the same disk, and is killed if that hangs (docs/reference/HOST-DETAILS.md).

# shellcheck source=SCRIPTDIR/lib/sick.sh
. "$test_home/lib/sick.sh"

displays_are_written() {
	local status
	status=$(quiet_on "$primary" cibadmin -Q -o status) && [[ $status = *'"ALONE green'* && $status = *'"STOP red'* ]]
}
at_rest() { on "$primary" timeout 120 crm_resource --wait; }
outlasts_hang() { # WHAT [COMMAND DURING THE HANG...]
	need "$1: the cluster is at rest" at_rest
	stall_begin
	disk_becomes "$primary" hang
	let_run 45 &
	[ $# = 1 ] || check "$1: ${*:2}" "${@:2}"
	# On the host itself, status may wait for the disk like any other program.
	check "$1: status says so" wait_for 30 shows "$second" "ALONE +orange.*disk has not answered.*the VM waits"
	wait $!
	disk_becomes "$primary" well
	check "$1: the guest writes again" goes_on 20 "$start_limit_s"
	stall_within "$1" 45000
	need "$1: the cluster has nothing more to do" at_rest
	check "$1: the VM never stopped" never_stopped
	check "$1: $(verdict)" nothing_lost
}

need "a limit that is shorter than the hang" limit_becomes 10
[ "$(vm_host)" = "$(coordinator)" ] || need "also on Pacemaker's coordinator" limit_becomes 10
sick_begins
need "$second goes into standby" on "$primary" timeout 120 vmtwin standby "$second"
need "$primary is ALONE" wait_for 30 state_is "$primary" "ALONE green"
need "the CIB says so" wait_for 60 displays_are_written
outlasts_hang "idle scheduler"
need "the scheduler saves no inputs, as after vmtwin setup" on "$primary" pcs property set pe-input-series-max=0
outlasts_hang "busy scheduler" on "$second" attrd_updater --name news --update 1
need "it saves them again" on "$primary" pcs property unset pe-input-series-max
check "$second returns" on "$primary" timeout 120 vmtwin unstandby "$second"
tidy
check "PRIM and SECOND green" becomes_green
