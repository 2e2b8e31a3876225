# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# After: readme
# Pacemaker's own way to upgrade: in maintenance mode the cluster is stopped, on one host or on both, and the VM goes on.

maintained() { # WHO HOST OPTION
	scenario "maintenance: cluster stopped on $1"
	need "$scenario: the mode is on" type_line "$primary" "pcs property set maintenance-mode=true"
	need "$scenario: it stops" type_line "$2" "pcs cluster stop$3"
	outlast $((2 * lease_ms))
	need "$scenario: it starts" type_line "$2" "pcs cluster start$3 --wait"
	need "$scenario: the mode is off" type_line "$primary" "pcs property set maintenance-mode=false"
	settled
	check "$scenario: the VM never stopped" same_vm
	check "$scenario: nobody was fenced" nobody_fenced
}

maintained "the secondary" "$(other "$(vm_host)")" ''
maintained "the primary" "$(vm_host)" ''
maintained both host1 ' --all'
