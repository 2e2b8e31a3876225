# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034 # the arrays are for those who source this
# Reads the table of all parts, tests/budget or VT_BUDGET, and answers questions about it. To be sourced in the root of the source.

table=${VT_BUDGET:-tests/budget}
# The columns, by part.
declare -A levels share_of budget_s wall_s needs
# In the order of the queue: the builds, and then the longest first.
parts=()
share_count=0

read_table() {
	local part in budget wall needed
	while read -r part in budget wall needed _; do
		if ! [[ $in,$budget,$wall,$needed =~ ^(-|[qclds]*([1-9][0-9]?|\*)?[qclds]*),[1-9][0-9]*,([1-9][0-9]*|-),. && -z ${levels[$part]:-} ]]; then
			echo "$table: the row of $part is there twice, or is not PART LEVELS PROCESSOR SECONDS NEEDS TESTS..." >&2
			return 1
		fi
		[ "$needed" != - ] || needed=''
		parts+=("$part")
		levels[$part]=$in budget_s[$part]=$budget wall_s[$part]=$wall needs[$part]=${needed//,/ }
		share_of[$part]=${in//[!0-9]/}
		((${share_of[$part]:-0} <= share_count)) || share_count=${share_of[$part]}
	done < <(grep '^build-' "$table"; grep -vE '^\s*(#|@|$|build-)' "$table" | sort -s -k4,4nr)
	for part in "${parts[@]}"; do
		for needed in ${needs[$part]}; do
			[ -n "${levels[$needed]:-}" ] || { echo "$table: $part needs $needed, which is no part; \"-\" means none" >&2; return 1; }
		done
	done
}

is_build() { [[ $1 == build-* ]]; }         # PART
has_limits() { [ "${wall_s[$1]}" != - ]; }  # PART
in_share() { [[ ${share_of[$1]} == "$2" || ${levels[$1]} == *\** ]]; } # PART SHARE

# in_level PART LEVEL. Of the level "changed" these are only the parts that run for every change.
in_level() {
	local in=${levels[$1]}
	case $2 in
	quick) [[ $in == *q* ]] ;;
	check) [[ $in == *c* ]] ;;
	lint) [[ $in == *l* ]] ;;
	changed) [[ $in == *d* ]] ;;
	topics) [[ $1 == */* && $in == *[1-9*]* ]] ;;
	all) [[ $in == *[cl1-9*]* ]] ;;
	soak) [[ $in == *s* ]] ;;
	esac
}

# Prints the Makefile's target for a part that is no topic.
target_of() { # PART
	case $1 in
	build-* | lint-* | soak-*) echo "$1" ;;
	*) echo "check-$1" ;;
	esac
}

# Reads names of files, and prints "PART FILE" for each part that tests one of them.
claims() { awk "$@" -f tests/lib/claims.awk "$table" -; } # [OPTION-OF-AWK...]
