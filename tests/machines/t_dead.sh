# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# After: readme
# A host is dead at once. The other one has it fenced, runs the VM, and takes it back when it is on again.

dies() { # HOST WHO
	scenario "dead $2"
	need "$scenario: it dies" machine_kill "$1"
	settled
	check "$scenario: it was fenced" not nobody_fenced
}

dies "$(vm_host)" primary
check "$scenario: the VM runs on $secondary" vm_runs_on "$secondary"
dies "$(other "$(vm_host)")" secondary
check "$scenario: the VM never stopped" same_vm
