# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# After: readme
# Packages are installed again while the VM runs, as every upgrade does it.

reinstalled() { # HOST WHO PACKAGES
	scenario "$2: reinstall ${3//.\/vmtwin_\*.deb/vmtwin}"
	need "$scenario: apt-get ends well" type_line "$1" "apt-get install --reinstall $3"
	settled
	check "$scenario: nobody was fenced" nobody_fenced
}

for packages in "./vmtwin_*.deb" "libvirt-daemon libvirt-daemon-system" pacemaker corosync; do
	reinstalled "$(vm_host)" primary "$packages"
	case $packages in
	pacemaker | corosync) check "$scenario: the VM moved live" live_move ;;
	*) check "$scenario: the VM never stopped" same_vm ;;
	esac
	reinstalled "$(other "$(vm_host)")" secondary "$packages"
	check "$scenario: the VM never stopped" same_vm
done
