# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# After: readme
# Services are restarted, alone and together, and stopped for a while. No command waits for ever; only Pacemaker and what ends it
# move the VM.

readonly every_service="corosync pacemaker libvirtd vmtwind"

# Pacemaker, which ends with corosync, gives the VM to the other host: live. The rest leaves it alone.
moved_or_not() { # SERVICES
	if [ "$who" = primary ] && [[ "$1" =~ corosync|pacemaker ]]; then
		check "$scenario: the VM moved live" live_move
	else
		check "$scenario: the VM never stopped" same_vm
	fi
	check "$scenario: nobody was fenced" nobody_fenced
}

restarted() { # HOST WHO SERVICES
	local who=$2
	scenario "$2: restart $3"
	need "$scenario: it ends" type_line "$1" "systemctl restart $3"
	settled
	moved_or_not "$3"
}

# Pacemaker does not start with corosync: who stops both starts both.
stopped() { # HOST WHO SERVICE SECONDS
	local who=$2 start=$3
	[ "$3" != corosync ] || start="corosync pacemaker"
	scenario "$2: $3 stopped for $4 s"
	need "$scenario: it stops" type_line "$1" "systemctl stop $3"
	let_run "$4"
	need "$scenario: it starts" type_line "$1" "systemctl start $start"
	settled
	moved_or_not "$3"
}

restarted "$(vm_host)" primary "pacemaker libvirtd vmtwind"
[ "$VT_SOAK" = yes ] || exit 0
restarted "$(vm_host)" primary "$every_service"
restarted "$(other "$(vm_host)")" secondary "$every_service"
for service in $every_service; do
	restarted "$(vm_host)" primary "$service"
	restarted "$(other "$(vm_host)")" secondary "$service"
done
for pause_s in 5 15 60; do
	for service in corosync pacemaker libvirtd; do
		stopped "$(vm_host)" primary "$service" "$pause_s"
	done
done
