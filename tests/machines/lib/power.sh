# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # lab_dir is tests/lab/lib/test.sh's, firmware_s machine.sh's
# The power switch, outside the machines. They ask it by tests/lab/fence_lab.

# Answers until the session ends. A request is a line: who asks, its id, what to do, with which host.
power_switch() {
	local from id action target bell
	exec {bell}<>"$lab_dir/bell"
	while read -r -u "$bell" from id action target; do
		[[ $from,$id,$action,$target =~ ^host[12],[0-9A-Za-z.-]+,[a-z]+,host[12]$ ]] || continue
		power_log "request $id from $from: $action $target"
		power_request "$from" "$id" "$action" "$target" &
	done
}

power_answer() { # FROM ID TEXT
	local file=$lab_dir/power/$1/$2
	power_log "answer $2 to $1: $3"
	echo "$3" >"$file.new" && mv "$file.new" "$file.answer"
}

power_request() { # FROM ID ACTION HOST
	case $3 in
	status) power_answer "$1" "$2" "ok $(machine_is_off "$4" && echo off || echo on)" ;;
	on)
		power_answer "$1" "$2" ok
		machine_boot "$4"
		;;
	off | reboot)
		machine_kill "$4" || { power_answer "$1" "$2" "fail $4 does not go off"; return; }
		power_answer "$1" "$2" "ok off"
		[ "$3" = reboot ] || return
		# A machine tests itself before it boots: longer than the cluster takes to notice that it was gone.
		let_run "$firmware_s"
		machine_boot "$4"
		;;
	*) power_answer "$1" "$2" "fail unknown action" ;;
	esac
}
