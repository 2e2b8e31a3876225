# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# After: readme
# vmtwind is stopped on either host: for a while, which no VM notices, and for good, which gives the VM to the other host.

readonly away_limit_s=300 # vmtwind(8), WHILE VMTWIND IS AWAY

stopped() { # HOST WHO SECONDS
	scenario "$2: vmtwind stopped for $3 s"
	need "$scenario: it stops" type_line "$1" "systemctl stop vmtwind"
	let_run "$3"
	need "$scenario: it starts" type_line "$1" "systemctl start vmtwind"
	settled
	check "$scenario: the VM never stopped" same_vm
	check "$scenario: nobody was fenced" nobody_fenced
}

gone() { # HOST WHO; then the scenario's own checks, then back
	scenario "$2: vmtwind gone for good"
	need "$scenario: it is disabled" type_line "$1" "systemctl disable --now vmtwind"
}
back() { # HOST
	need "$scenario: it is enabled again" type_line "$1" "systemctl enable --now vmtwind"
	settled
	check "$scenario: nobody was fenced" nobody_fenced
}

for pause_s in $(short_or_long 15 "5 15 60"); do
	stopped "$(vm_host)" primary "$pause_s"
	stopped "$(other "$(vm_host)")" secondary "$pause_s"
done

gone "$(vm_host)" primary
since=$SECONDS
need "$scenario: the VM runs on $secondary" wait_for "$away_limit_s" vm_runs_on "$secondary"
note "$scenario: it runs there $((SECONDS - since)) s after vmtwind went"
back "$primary"
check "$scenario: the VM moved live" live_move

gone "$(other "$(vm_host)")" secondary
outlast $((away_limit_s * 1000))
back "$secondary"
check "$scenario: the VM never stopped" same_vm
