# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by tests after lib/test.sh
# What a step costs, in figures that hardly depend on the machine's load.

# "HOST/PID PROGRAM TICKS HOST/PARENT" for each process, with its children that have ended.
used_ticks() {
	local host
	for host in host1 host2; do
		quiet_on $host bash -c 'cat /proc/[0-9]*/stat' | tr -d '()' | awk -v host=$host '{ print host "/" $1, $2, $14 + $15 + $16 + $17, host "/" $4 }'
	done
}

# "PROGRAM SECONDS". A process that has ended has left all its time to its parent, also that from before.
used_since() { # OUTPUT-OF-used_ticks
	used_ticks | awk -v hz="$(getconf CLK_TCK)" 'function add(program, ticks) { sum[program] += ticks; sum["all"] += ticks }
		NR == FNR { name[$1] = $2; add($2, $3); next }
		$1 in name { add(name[$1], -$3); next }
		$4 in name { add(name[$4], -$3) }
		END { for (program in sum) printf "%s %.1f\n", program, sum[program] / hz }' - <(echo "$1")
}

pacemaker_logs() { cat "$lab_dir"/hosts/host[12]/log/pacemaker/pacemaker.log; }
pacemaker_counts() {
	pacemaker_logs | awk '/Diff: \+\+\+/ && !seen[$(NF - 1)]++ { changes++ } /Calculated transition/ { runs++ } /Initiating .* operation/ { actions++ }
		END { print changes + 0, runs + 0, actions + 0 }'
}

# measured WHAT COMMAND...: as need, and notes the cost on both hosts together.
measured() {
	local ticks began=$SECONDS before after
	ticks=$(used_ticks)
	read -ra before < <(pacemaker_counts)
	need "$@"
	read -ra after < <(pacemaker_counts)
	note "$1: $((SECONDS - began)) s, $((after[0] - before[0])) changes of the CIB, $((after[1] - before[1])) transitions, $((after[2] - before[2])) actions"
	note "  processor seconds: $(used_since "$ticks" | sort -rnk2 | head -n 13 | paste -sd, | sed 's/,/, /g')"
}
