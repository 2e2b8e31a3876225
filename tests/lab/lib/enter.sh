# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2059,SC2154 # printf gets -v; lab_dir and lab_name are whose sources this
# The way into a host. Tests take it many times a second, so they source it instead of starting `lab run`.

# Start time of a process in clock ticks since boot: with the pid it names one process for good.
# Fails if there is no such process, or only its zombie.
proc_start() { # PID [VARIABLE]
	local stat fields
	{ read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 1
	read -ra fields <<<"${stat##*) }"
	[[ ${fields[0]} != [ZX] ]] && printf ${2:+-v "$2"} %s "${fields[19]}"
}

# is_alive FILE [VARIABLE]: FILE holds "PID START"; prints the pid if that very process is alive.
is_alive() {
	local pid start now
	read -r pid start 2>/dev/null <"$1" && proc_start "$pid" now && [ "$now" = "$start" ] && printf ${2:+-v "$2"} %s "$pid"
}

# The command takes this shell's place. A host that is off gives ssh's exit code, which no test takes for the command's own.
enter_host() { # HOST COMMAND...
	local init IFS=$' \t\n'
	is_alive "$lab_dir/hosts/$1/init" init || { echo "lab $lab_name: $1 is off: 'lab boot $lab_name $1' boots it" >&2; exit 255; }
	exec nsenter -t "$init" -m -n -p -i -u setpriv --bounding-set=-sys_boot,-sys_time,-sys_module \
		env -i PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin HOME=/root LANG=C.UTF-8 TERM="${TERM:-dumb}" "${@:2}"
}
