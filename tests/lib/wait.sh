# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# The ways in which a test waits (tests/README.md). To be sourced.

# The exit code of a question that could not be answered. It is among those of a timeout, a missing program and a signal, which begin at 124.
no_answer=125

# not COMMAND...: COMMAND has run to its end, and has failed. One that hung, crashed or was not found has not said no.
not() {
	local not_code=0
	"$@" || not_code=$?
	if [ $not_code -ge 124 ]; then
		echo "no answer, exit code $not_code: $*" >&2
		return $no_answer
	fi
	[ $not_code != 0 ]
}

now_ms() { echo $((${EPOCHREALTIME/[.,]/} / 1000)); }

# A suite that follows events defines this anew: it sets `news` to a text that changes with each of them.
read_news() { false; }

# wait_for SECONDS COMMAND...: until COMMAND succeeds; fails when the time is up. COMMAND runs in this shell, and its output is dropped.
# The pause between two tries is half the time that has passed, from 10 to 200 ms: short waits end soon. A try that took long is followed by
# a longer pause, and is not repeated without news. Not everything makes news, so that pause ends too, after 3 s at the latest.
wait_for() {
	local wait_began_us=${EPOCHREALTIME/[.,]/} wait_limit_ms=$(($1 * 1000)) wait_ms=0 wait_try_ms wait_pause_ms wait_end_ms wait_seen news=''
	shift
	while :; do
		read_news || :
		wait_seen=$news wait_try_ms=$wait_ms
		! "$@" >/dev/null 2>&1 || return 0
		wait_ms=$(((${EPOCHREALTIME/[.,]/} - wait_began_us) / 1000))
		[ $wait_ms -lt $wait_limit_ms ] || return 1
		wait_try_ms=$((wait_ms - wait_try_ms))
		wait_least wait_end_ms $((wait_ms + 20 * wait_try_ms)) $((2 * wait_ms + 1000)) $((wait_ms + 3000)) $wait_limit_ms
		wait_least wait_pause_ms $((3 * wait_try_ms)) $((wait_ms / 3)) 1000
		((wait_pause_ms > 200)) || wait_least wait_pause_ms $((wait_ms / 2 + 10)) 200
		while sleep "${wait_pause_ms}e-3"; do
			wait_ms=$(((${EPOCHREALTIME/[.,]/} - wait_began_us) / 1000)) wait_pause_ms=250
			if ! read_news || [ "$news" != "$wait_seen" ] || ((wait_ms >= wait_end_ms)); then break; fi
		done
	done
}

# throughout SECONDS COMMAND...: COMMAND succeeds at each try for so long, at the pace of wait_for. The output of a failed try is shown.
throughout() {
	local throughout_output
	wait_for "$1" throughout_try_fails "${@:2}" || return 0
	echo "it did not hold for $1 s: ${throughout_output:-${*:2}}"
	return 1
}
throughout_try_fails() { ! throughout_output=$("$@" 2>&1); } # COMMAND...

wait_least() { # VARIABLE NUMBER...
	local least=$2 number
	for number in "${@:3}"; do least=$((number < least ? number : least)); done
	printf -v "$1" %d "$least"
}

# outlast MS: until a timer has run out that tells nobody when it does, such as a lease. MS is derived from the timer's setting.
outlast() { sleep "$(($1 > 0 ? $1 : 0))e-3"; }

# let_run SECONDS: the time is part of the scenario, and nothing is waited for: how long a fault lasts, or when it strikes a load.
let_run() { sleep "$1"; }
