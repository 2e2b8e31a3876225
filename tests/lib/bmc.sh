# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# A host's BMC, played by OpenIPMI's ipmi_sim. To be sourced, in a network namespace of the test's own.
#
# fence_ipmilan needs: ip=ADDRESS username=admin password=PASSWORD lanplus=1 cipher=3. Without the last, each call of ipmitool first waits
# for a list of ciphers, which ipmi_sim never sends.

# shellcheck source=SCRIPTDIR/wait.sh
. "${BASH_SOURCE[0]%/*}/wait.sh"

bmc_uuid() { md5sum <<<"$1" | cut -c1-32; } # ADDRESS

# bmc_start DIRECTORY ADDRESS PASSWORD COMMAND...: returns when the BMC listens on port 623 of ADDRESS, which the caller has configured.
# Its chassis runs `COMMAND... status|on|off`; status succeeds if the host is on. COMMAND is a program, and the BMC answers nobody until it
# has ended. PASSWORD has at most 16 characters, and no blank, quote or backslash. DIRECTORY/log has each "on" and "off", and what COMMAND printed.
# While DIRECTORY/slow exists, each answer of the chassis takes the seconds in it. Its machine has the UUID $BMC_UUID, or else bmc_uuid's.
bmc_start() {
	local directory address=$2 secret=$3
	mkdir -p "$1" && directory=$(realpath "$1") && bmc_stop "$directory" || return 1
	shift 3
	printf '%s\n' "$(declare -f bmc_chassis)" "power() { [ ! -e ${directory@Q}/slow ] || sleep \"\$(<${directory@Q}/slow)\"; ${*@Q} \"\$1\" </dev/null >&2; }" 'bmc_chassis "$@"' >"$directory/chassis"
	printf '%s\n' 'mc_setbmc 0x20' 'mc_add 0x20 0 no-device-sdrs 1 1 1 0x9f 1 1' 'mc_enable 0x20' >"$directory/commands"
	cat >"$directory/lan.conf" <<-TEXT
		name "bmc"
		set_working_mc 0x20
		startlan 1
		addr $address 623
		priv_limit admin
		$(printf 'allowed_auths_%s md5\n' callback user operator admin)
		guid ${BMC_UUID:-$(bmc_uuid "$address")}
		endlan
		chassis_control "bash $directory/chassis"
		user 2 true "admin" "$secret" admin 10 md5
	TEXT
	(
		ipmi_sim -n -p -c "$directory/lan.conf" -f "$directory/commands" -s "$directory" </dev/null >>"$directory/log" 2>&1 &
		echo $! >"$directory/pid"
	)
	wait_for 30 bmc_listens "$directory" || { echo "no BMC listens on $address: $(tail -n 3 "$directory/log")"; return 1; }
}

# bmc_stop DIRECTORY: the BMC is dead at once, if it ran. One without power sends no "port unreachable" either: remove its address too.
bmc_stop() {
	! bmc_listens "$1" || kill -KILL "$(<"$1/pid")"
	wait_for 30 not bmc_listens "$1" && rm -f "$1/pid"
}

bmc_listens() { [ -s "$1/pid" ] && [[ $(ss -Hulpn 'sport = 623') == *"pid=$(<"$1/pid"),"* ]]; } # DIRECTORY

# What ipmi_sim runs, in a shell of its own.
bmc_chassis() { # get power | set power 0|1
	local fd
	# A host that is switched on must not inherit the BMC's socket.
	for fd in /proc/self/fd/*; do
		[ -S "$fd" ] || continue
		fd=${fd##*/}
		exec {fd}>&-
	done
	case $* in
	"get power") if power status; then echo power:1; else echo power:0; fi ;;
	"set power 0") echo off >&2 && power off ;;
	"set power 1") echo on >&2 && power on ;;
	*) false ;;
	esac
}
