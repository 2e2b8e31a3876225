# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # session.sh's
# The hosts' BMCs, and their plugs. A BMC has power only while its host is plugged in.

readonly bmc_password='Lights$out;1'
bmc_address() { echo "$network.10$(number_of "$1")"; } # HOST

bmc_on() { # HOST
	ip address replace "$(bmc_address "$1")/32" dev br0 &&
		bmc_start "$lab_dir/bmc/$1" "$(bmc_address "$1")" "$bmc_password" \
			bash -c '[ "$4" != status ] || exec test -e "$2/$3.pid"; . "$1/lib/session.sh"; bmc_switches "$3" "$4"' - "$machines_home" "$lab_dir" "$1"
}
bmc_off() { ip address del "$(bmc_address "$1")/32" dev br0 && bmc_stop "$lab_dir/bmc/$1"; } # HOST

# A machine tests itself before it boots: longer than the cluster takes to notice that it was gone, and than a slow BMC takes to
# confirm. Pacemaker ends on a host that hears of its own fencing (docs/reference/FAILURE-MODES.md).
bmc_switches() { # HOST on|off
	local slow_s
	slow_s=$(cat "$lab_dir/bmc/$1/slow" 2>/dev/null)
	power_log "BMC: $2 $1"
	if [ "$2" = on ]; then machine_switch_on "$1" $((firmware_s + 4 * slow_s)); else machine_kill "$1"; fi
}

plug_pull() { bmc_off "$1" && machine_kill "$1"; } # HOST
plug_in() { bmc_on "$1" && machine_boot "$1"; }    # HOST
