# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034 # sourced after lib/test.sh
# Hosts with a UPS, and a guest that is slow to shut down. The lab has no systemd: a script takes note of the power-off.

# It has nothing to boot, so it ignores its power button.
readonly slow_xml="<domain type='qemu'><name>slow</name><memory unit='MiB'>16</memory><os><type arch='x86_64' machine='pc'>hvm</type></os>
	<features><acpi/></features><devices><emulator>$VT_EMULATOR</emulator></devices></domain>"

with_apcupsd() { # HOST
	on "$1" bash -ec 'mkdir -p /etc/apcupsd; touch /etc/apcupsd/apcupsd.conf
		printf "#!/bin/sh\n[ \$1 != poweroff ] || touch /run/world/off-$0\n" >/usr/bin/systemctl; chmod 755 /usr/bin/systemctl' "$1"
}
