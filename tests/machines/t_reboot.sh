# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# After: readme
# Either host is rebooted or switched off by its own command. The VM moves to the other host, live.

shutdown_of() { # HOST WHO COMMAND
	scenario "$3 of the $2"
	need "$scenario: it goes off" goes_off "$1" "systemctl $3"
	[ "$3" = reboot ] || check "$scenario: the VM runs elsewhere" wait_for "$settle_limit_s" vm_runs_on "$(other "$1")"
	need "$scenario: it is on again" machine_boot "$1"
	settled
	if [ "$2" = primary ]; then
		check "$scenario: the VM moved live" live_move
	else
		check "$scenario: the VM never stopped" same_vm
	fi
	check "$scenario: nobody was fenced" nobody_fenced
}

shutdown_of "$(vm_host)" primary reboot
[ "$VT_SOAK" = yes ] || exit 0
shutdown_of "$(other "$(vm_host)")" secondary reboot
shutdown_of "$(vm_host)" primary poweroff
shutdown_of "$(other "$(vm_host)")" secondary poweroff
