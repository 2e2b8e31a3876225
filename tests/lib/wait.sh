# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# The ways in which a test waits (tests/README.md). To be sourced.

not() { ! "$@"; }
now_ms() { echo $((${EPOCHREALTIME/[.,]/} / 1000)); }

# wait_for SECONDS COMMAND...: until COMMAND succeeds; fails when the time is up. COMMAND runs in this shell, and its output is dropped.
# The pause between two tries is half the time that has passed, from 10 to 200 ms: short waits end soon, and long ones cost little.
# After a try that took long itself the pause is twice that, but at most a second, and an eighth of the time that has passed.
wait_for() {
	local wait_began_us=${EPOCHREALTIME/[.,]/} wait_limit_ms=$(($1 * 1000)) wait_ms wait_try_ms=0 wait_pause_ms
	shift
	until "$@" >/dev/null 2>&1; do
		wait_ms=$(((${EPOCHREALTIME/[.,]/} - wait_began_us) / 1000))
		[ $wait_ms -lt $wait_limit_ms ] || return 1
		wait_pause_ms=$((2 * (wait_ms - wait_try_ms)))
		((wait_pause_ms <= wait_ms / 8)) || wait_pause_ms=$((wait_ms / 8))
		((wait_pause_ms <= 1000)) || wait_pause_ms=1000
		((wait_pause_ms > 200)) || wait_pause_ms=$((wait_ms < 20 ? 10 : wait_ms > 400 ? 200 : wait_ms / 2))
		sleep "${wait_pause_ms}e-3"
		wait_try_ms=$((wait_ms + wait_pause_ms))
	done
}

# outlast MS: until a timer has run out that tells nobody when it does, such as a lease. MS is derived from the timer's setting.
outlast() { sleep "$(($1 > 0 ? $1 : 0))e-3"; }

# let_run SECONDS: the time is part of the scenario, and nothing is waited for: how long a fault lasts, or when it strikes a load.
let_run() { sleep "$1"; }
