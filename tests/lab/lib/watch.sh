# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # lib/test.sh's
# Watches, during every test, that never two hosts acknowledge writes (S6). Sourced by test.sh; run starts it.
#
# Each host is asked in turn. Two answers can't be had at one moment; but a host that may acknowledge before and after
# the other one was found to, and says that it has since the same time, could do so at that moment too. Besides, the oracle convicts two guests at once: both write
# numbers to one console. VT_WATCH is the file of what was seen, a line each: "single HOST", "double MS"; after watch_anew its
# first line is "anew MS".

# The worker's own answer, not what vmtwind heard from it last. `vmtwin explain` would ask Pacemaker too, which costs many times as much.
acknowledges_since() { # HOST: prints the time; nothing if it may not acknowledge
	quiet_on "$1" timeout 5 /run/world/ctl-call cmd=explain unit=vm1 |
		awk '/state: (PRIM green|ALONE (green|orange))/ { may = 1 } /^since / { since = $2 } END { if (may) print since ? since : "ever" }'
}

may_acknowledge() { [ -n "$(acknowledges_since "$1")" ]; }

watch_hosts() {
	local host=host1 before='' last='' life='' since
	while :; do
		since=''
		[ ! -d "$lab_dir/hosts/$host" ] || since=$(acknowledges_since "$host")
		# What was seen before watch_anew, or asked before it, is over.
		[ "$life" = "$(watch_life)" ] || { life=$(watch_life) before='' last='' since=''; }
		if [ -n "$since" ]; then
			echo "single $host" >>"$VT_WATCH"
			[ -z "$last" ] || [ "$before" != "$since" ] || echo "double $(now_ms)" >>"$VT_WATCH"
		fi
		before=$last last=$since
		host=$(other "$host")
		if [ -e "$world/watch-seldom" ]; then let_run 10; else let_run 0.3; fi
	done
}

watch_seldom() { touch "$world/watch-seldom"; } # for the rest of this lab, whose load is measured
watch_life() { grep -m1 '^anew' "$VT_WATCH"; }
watch_doubles() { grep -c '^double' "$VT_WATCH"; }
never_two() {
	[ "$(grep -c '^single' "$VT_WATCH")" -gt 0 ] || { echo "no host was ever seen to be PRIM or ALONE"; return 1; }
	[ "$(watch_doubles)" = 0 ] || { echo "two hosts at once, seen $(watch_doubles) times, first at $(grep -m1 '^double' "$VT_WATCH")"; return 1; }
}
watch_anew() { echo "anew $(now_ms)" >"$VT_WATCH"; }
