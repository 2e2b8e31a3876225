# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Random jobs on either host, mixed with faults (lib/job_model.sh): 50 steps in the soak, or VT_ROUNDS. The short form always
# takes the same 4. VT_STEPS plays given steps.

# shellcheck source=SCRIPTDIR/lib/job_model.sh
. "$test_home/lib/job_model.sh"

pick() { # VARIABLE CHOICE...
	local at=$((RANDOM % ($# - 1) + 2))
	printf -v "$1" %s "${!at}"
}
draw_step() {
	local name place manner second_job
	pick name "${jobs[@]}"
	pick place vm vm other
	pick second_job "${jobs[@]}"
	pick manner alone alone "with:$second_job" "with:$second_job" "kill:$((RANDOM % 8 + 1))" "kill:$((RANDOM % 8 + 1))" \
		"cut:$((RANDOM % 8 + 1))" link daemon then-cut
	[[ $name != @(snapshot|delete-snapshot|revert) || $manner != alone ]] || pick manner alone off
	steps+=("$name:$place:$manner")
}

read -ra steps <<<"${VT_STEPS:-}"
jobs=()
for name in $(all_jobs); do words_of "$name" && [ ${#words[@]} -gt 0 ] && jobs+=("$name"); done
rounds=50
[ "$VT_SOAK" = yes ] || [ -n "${VT_ROUNDS:-}" ] || rounds=4 RANDOM=1
while [ -z "${VT_STEPS:-}" ] && [ ${#steps[@]} -lt "${VT_ROUNDS:-$rounds}" ]; do draw_step; done
begin_model
play_all "${steps[@]}"
