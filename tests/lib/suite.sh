# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# What all suites written in shell share: checks, and their count (tests/README.md). To be sourced; a suite's last command is summary.
#
# VT_TEST, if set, names the test in each line. VT_RESULTS, if set, is a file in which the processes of one suite count together.

# shellcheck source=SCRIPTDIR/wait.sh
. "${BASH_SOURCE[0]%/*}/wait.sh"

# ---- counting ----------------------------------------------------------------------------------------------------

declare -gA results_here=([passed]=0 [failed]=0 [skipped]=0)

record() { # passed|failed|skipped
	if [ -n "${VT_RESULTS:-}" ]; then echo "$1" >>"$VT_RESULTS"; else results_here[$1]=$((${results_here[$1]} + 1)); fi
}
recorded() { # passed|failed|skipped: how many
	if [ -n "${VT_RESULTS:-}" ]; then grep -c "^$1$" "$VT_RESULTS"; else echo "${results_here[$1]}"; fi
}

pass() { # [WHAT]
	[ $# = 0 ] || echo "ok     ${VT_TEST:+$VT_TEST: }$1"
	record passed
}
skip() { # WHY
	echo "skip   ${VT_TEST:+$VT_TEST: }$*"
	record skipped
}
# tests/check shows the lines behind a bar. A suite that has more to tell or to stop defines after_failure.
fail() { # WHAT [DETAILS]
	echo "FAILED ${VT_TEST:+$VT_TEST: }$1"
	[ -z "${2:-}" ] || printf '         | %s\n' "${2//$'\n'/$'\n         | '}"
	record failed
	! declare -F after_failure >/dev/null || after_failure
	return 1
}

summary() {
	echo "$(recorded passed) passed, $(recorded failed) failed, $(recorded skipped) skipped"
	[ "$(recorded failed)" = 0 ]
}

# ---- checks ------------------------------------------------------------------------------------------------------

# check WHAT COMMAND...: COMMAND succeeds. It runs in a subshell, and what it prints is shown if it fails.
check() {
	local what=$1 out
	shift
	if out=$("$@" 2>&1); then pass "$what"; else fail "$what" "${out:-$*}"; fi
}

# expect CODE TEXT COMMAND...: COMMAND ends with that exit code, and TEXT is in what it prints.
expect() {
	local code=$1 text=$2 out rc
	shift 2
	out=$("$@" 2>&1 </dev/null)
	rc=$?
	if [ "$rc" != "$code" ]; then
		fail "$*: exit code $rc instead of $code" "$out"
	elif [[ $out != *"$text"* ]]; then
		fail "$*: does not say '$text'" "$out"
	else
		pass
	fi
}

# That something is absent needs a command that has worked: `not` would accept one that has ended with an error.

# lacks PATTERN COMMAND...: COMMAND succeeds, and prints no such line.
lacks() {
	local out
	out=$("${@:2}" 2>&1) || { echo "exit code $?: $out"; return 1; }
	denies grep -aE -- "$1" <<<"$out"
}
says_nothing() { lacks . "$@"; } # COMMAND...

# denies COMMAND...: it ends with 1, which is the "no" of test, grep and pgrep.
denies() {
	"$@"
	[ $? = 1 ]
}

# with_line PATTERN COMMAND...: passes on what COMMAND prints, and succeeds if there is such a line and COMMAND has run to its end.
# It lets `lacks` ask a command whose exit code is a verdict, such as status: the line proves that it has answered.
with_line() {
	local out code=0
	out=$("${@:2}" 2>&1) || code=$?
	printf '%s\n' "$out"
	[ $code -lt 124 ] || return $code
	grep -qaE -- "$1" <<<"$out" || { echo "no line has '$1'"; return 1; }
}

# json_says [OPTION...] FILTER: as `jq -e` on standard input. Without any input, as after a command that has failed, jq 1.6 would succeed.
json_says() { jq -en "${@:1:$#-1}" "input | (${!#})"; }

# A tool that fails prints nothing, so two empty texts are not equal, and an empty one differs from nothing.
are_equal() { # TEXT TEXT
	are_not_empty "$1" "$2" || return 1
	diff <(printf '%s\n' "$1") <(printf '%s\n' "$2")
}
are_different() { # TEXT TEXT
	are_not_empty "$1" "$2" || return 1
	[ "$1" != "$2" ] || { echo "both are: $1"; return 1; }
}
are_not_empty() { [[ -n $1 && -n $2 ]] || { echo "a text is empty: '$1', '$2'"; return 1; }; } # TEXT TEXT

# ---- short and long form -----------------------------------------------------------------------------------------

short_or_long() { if [ "${VT_SOAK:-no}" = no ]; then echo "$1"; else echo "$2"; fi; } # IN-CHECK IN-SOAK

# timely WHAT MS LIMIT_MS: the limit is the product's own timers, and a margin for the machine.
timely() {
	if ! [[ $2 =~ ^[0-9]+$ ]]; then
		fail "$1: no time was measured" "$2"
	elif [ "$2" -le "$3" ]; then
		pass "$1: $2 ms, of at most $3"
	else
		fail "$1: $2 ms instead of at most $3"
	fi
}

# ---- tests side by side ------------------------------------------------------------------------------------------

# side_by_side JOBS RUNNER TEST...: `RUNNER TEST` for each, JOBS at a time and in this order. The output of each is shown when it ends.
# Needs VT_RESULTS.
side_by_side() {
	local jobs=$1 runner=$2 test
	shift 2
	for test; do
		while [ "$(jobs -rp | wc -l)" -ge "$jobs" ]; do wait -n; done
		run_apart "$runner" "$test" &
	done
	wait
}

# A test that ends badly, or counts nothing, has failed, even if it did not say so.
run_apart() { # RUNNER TEST
	local all=$VT_RESULTS VT_TEST=$2 output
	local -x VT_RESULTS
	if ! VT_RESULTS=$(mktemp) || ! output=$(mktemp); then
		echo failed >>"$all"
		return
	fi
	"$1" "$2" >"$output" 2>&1 </dev/null || [ "$(recorded failed)" != 0 ] || fail "it ended badly, or was not over in time" >>"$output"
	[ -s "$VT_RESULTS" ] || fail "it has checked nothing" >>"$output"
	cat "$output"
	cat "$VT_RESULTS" >>"$all"
	rm -f "$output" "$VT_RESULTS"
}
