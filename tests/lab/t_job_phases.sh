# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Each job is interrupted in each of its phases, by a kill and by a power cut, and the advice of status then works (lib/job_model.sh).
# The short form takes three of these steps. VT_FAULTS chooses between kill and cut, and VT_JOBS among the jobs.

# shellcheck source=SCRIPTDIR/lib/job_model.sh
. "$test_home/lib/job_model.sh"

steps=()
for fault in ${VT_FAULTS:-kill cut}; do
	for phase in $(all_phases); do
		name=${phase%:*} place=vm
		case $phase in
		move:*) name=move-by-restart ;;
		set:*) place=first ;; # It always runs there.
		discard-fork:*) place=other ;;
		esac
		[[ -n ${VT_JOBS:-} && " $VT_JOBS " != *" $name "* ]] || steps+=("$name:$place:$fault:${phase#*:}")
	done
done
[ "$VT_SOAK" = yes ] || steps=("${steps[RANDOM % ${#steps[@]}]}" "${steps[RANDOM % ${#steps[@]}]}" "${steps[RANDOM % ${#steps[@]}]}")
need "there are phases" test ${#steps[@]} -gt 0
begin_model
play_all "${steps[@]}"
