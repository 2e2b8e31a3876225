# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # variables of run
# After `vmtwin shutdown --site`, the real hooks of NUT and apcupsd tell the UPS to cut the power. Sourced by run.

# systemd's stand-in: the services in $work/active run, and a power-off runs the hooks. The programs that talk to a UPS only take notes.
host_with_ups() {
	cat >/usr/bin/systemctl <<-END
		#!/bin/sh
		case \$1 in
		is-active) grep -qx "\$3" $work/active ;;
		poweroff) for hook in /lib/systemd/system-shutdown/*; do "\$hook" poweroff; done; touch $work/off ;;
		esac
	END
	printf '#!/bin/sh\necho "${0##*/} $*" >>%s/cut\n' "$work" | tee /sbin/upsdrvctl >/etc/apcupsd/apccontrol
	chmod 755 /usr/bin/systemctl /sbin/upsdrvctl
	rm -f /usr/bin/virsh
	has_unit
}

# Prints what the UPS was told. A process namespace of its own ends the part that would power off by force.
site_is_shut_down() { # SERVICE [OPTION]
	echo "$1" >"$work/active"
	rm -f "$work/off" "$work/cut" /etc/killpower "/run/power down" {/etc/apcupsd,/run}/powerfail
	unshare --pid --fork --kill-child "$vmtwin" shutdown --site "${@:2}" && test -e "$work/off" || return 1
	cat "$work/cut" 2>/dev/null || echo "the UPS is left alone"
}

test_ups() {
	rm -f /usr/lib/systemd/system-shutdown/* # this machine's own hooks, which the overlay shows
	installed ups || return
	cp "$vmtwin" /usr/sbin/vmtwin
	check "a host with a unit" host_with_ups
	echo MODE=standalone >/etc/nut/nut.conf
	echo 'MONITOR ups@localhost 1 mon password secondary # not primary' >>/etc/nut/upsmon.conf
	expect 0 'left alone' site_is_shut_down nut-monitor
	echo 'MONITOR own@localhost 1 mon password primary' >>/etc/nut/upsmon.conf
	expect 0 'upsdrvctl shutdown' site_is_shut_down nut-monitor
	expect 0 'left alone' site_is_shut_down nut-monitor --stay-off
	expect 0 'left alone' site_is_shut_down none
	echo ' POWERDOWNFLAG "/run/power down" # in memory' >>/etc/nut/upsmon.conf
	expect 0 'upsdrvctl shutdown' site_is_shut_down nut-monitor
	sed -i /POWERDOWNFLAG/d /etc/nut/upsmon.conf
	expect 0 'NUT will not cut the power, because upsmon.conf has no POWERDOWNFLAG' site_is_shut_down nut-monitor
	expect 0 'apccontrol killpower' site_is_shut_down apcupsd
	sed -i 's|^PWRFAILDIR.*|PWRFAILDIR /run|' /etc/apcupsd/apcupsd.conf
	expect 0 'apccontrol killpower' site_is_shut_down apcupsd
}
