# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced by tests/check, after budget.sh
# Chooses the parts that tests/check runs, and says how long they will take.
# It uses these of tests/check: die, repository, has_passed_before, level, logs and processors.

# By part: "waits" once it is chosen. The queue then changes that to runs, passed or failed.
declare -A state
# By part: the changed file for which it was chosen.
declare -A reason

is_chosen() { [ -n "${state[$1]:-}" ]; } # PART

choose_part() { # PART
	local needed
	[ -n "${levels[$1]:-}" ] || die "$table has no part $1"
	! is_chosen "$1" || return 0
	state[$1]=waits
	for needed in ${needs[$1]}; do choose_part "$needed"; done
}

choose_level() { # LEVEL
	local part
	for part in "${parts[@]}"; do
		! in_level "$part" "$1" || choose_part "$part"
	done
}

# A row of several topics is also known by each of them.
matches() { # PART PATTERN
	local topic topics=${1#*/}
	# shellcheck disable=SC2053 # a pattern
	[[ $1 != $2 ]] || return 0
	[[ $1 == */* ]] || return 1
	for topic in ${topics//+/ }; do
		# shellcheck disable=SC2053
		[[ ${1%%/*}/$topic != $2 ]] || return 0
	done
	return 1
}

choose_pattern() { # PATTERN
	local part found=no
	for part in "${parts[@]}"; do
		matches "$part" "$1" || continue
		choose_part "$part"
		found=yes
	done
	[ $found = yes ] || die "$table has no part $1"
}

# ---- a share -----------------------------------------------------------------------------------------------------

# Each commit has the share after that of its parent. A shallow clone cannot count its commits, so there the hash decides.
share_of_commit() {
	local number
	case $(repository rev-parse --is-shallow-repository 2>/dev/null) in
	false) number=$(repository rev-list --count HEAD) || return 1 ;;
	true) number=0x$(repository rev-parse --short=7 HEAD) ;;
	*) return 1 ;;
	esac
	echo $((number % share_count + 1))
}

choose_share() {
	local part share=${SHARE:-}
	[ -n "$share" ] || share=$(share_of_commit) || die "this is no clone, so no commit chooses the share: name one, as in SHARE=1"
	[[ $share =~ ^[1-9][0-9]?$ && $share -le $share_count ]] || die "SHARE=$share: must be a number from 1 to $share_count"
	echo "This is share $share of $share_count. To run it again: make check-share SHARE=$share"
	for part in "${parts[@]}"; do
		! in_share "$part" "$share" || choose_part "$part"
	done
}

# ---- a change ----------------------------------------------------------------------------------------------------

choose_for_file() { # PART FILE
	choose_part "$1"
	reason[$1]=${reason[$1]:-$2}
}

has_short_form() { in_level "$1" all || in_level "$1" changed; } # PART

# A file gets the short forms that claim it. If none does, it gets the long forms that do, and otherwise every short form.
choose_changed() {
	local files claimed claim_lines=() line part file unclaimed=() long_forms=()
	local -A is_claimed has_short
	files=$(tests/changed) || exit 2
	[ -n "$files" ] || die "no changed file is known: say where the change begins (SINCE=COMMIT), or name its files (CHANGED='FILE...')"
	echo "The change is $(tests/changed --describe). Its files: $(wc -l <<<"$files"), which tests/changed lists."
	claimed=$(claims <<<"$files") || exit 2
	[ -z "$claimed" ] || mapfile -t claim_lines <<<"$claimed"

	choose_level changed
	for line in "${claim_lines[@]}"; do
		read -r part file <<<"$line"
		is_claimed[$file]=yes
		has_short_form "$part" || continue
		has_short[$file]=yes
		choose_for_file "$part" "$file"
	done
	for line in "${claim_lines[@]}"; do
		read -r part file <<<"$line"
		[ -n "${has_short[$file]:-}" ] || choose_for_file "$part" "$file"
	done
	for part in "${parts[@]}"; do
		is_chosen "$part" || [[ $'\n'$claimed != *$'\n'"$part "* ]] || long_forms+=("$part")
	done
	[ ${#long_forms[@]} = 0 ] || echo "Long forms test it too, and are left out: make soak SOAK_PARTS='${long_forms[*]}'"

	while read -r file; do
		[ -n "${is_claimed[$file]:-}" ] || unclaimed+=("$file")
	done <<<"$files"
	[ ${#unclaimed[@]} != 0 ] || return 0
	echo "Every short form runs, because no row of $table claims ${unclaimed[*]:0:5}."
	echo "To run less, add the folder to the rows that test it. If a file is no part of the source, remove it or let git ignore it."
	choose_level all
}

# ---- the plan ----------------------------------------------------------------------------------------------------

# The queue keeps nine tenths of the processors busy, but cannot be over before its longest part.
minutes_for() { # PART...
	local part processor_s=0 longest_s=0 seconds
	for part; do
		processor_s=$((processor_s + ${budget_s[$part]}))
		seconds=${wall_s[$part]/-/0}
		((seconds <= longest_s)) || longest_s=$seconds
	done
	seconds=$((processor_s * 1000 / (9 * processors * VT_LOAD)))
	((seconds >= longest_s)) || seconds=$longest_s
	echo $(((seconds + 59) / 60))
}

print_parts() { # PART...
	local part
	printf '%-32s %7s %9s   %s\n' plan seconds processor "${reason[*]:+because of}"
	for part; do
		printf '%-32s %7s %9d   %s\n' "$part" "${wall_s[$part]}" "${budget_s[$part]}" "${reason[$part]:-}"
	done
}

print_plan() {
	local part builds=() tests=() passed=0
	for part in "${parts[@]}"; do
		is_chosen "$part" || continue
		if is_build "$part"; then
			builds+=("$part")
		elif has_passed_before "$part"; then
			((++passed))
		else
			tests+=("$part")
		fi
	done
	if [[ $level == changed || $level == share || $DRY_RUN == yes ]]; then
		print_parts "${tests[@]}" | sed 's/ *$//'
	fi
	((passed == 0)) || echo "Parts that have passed before on this source, and are left out: $passed. To repeat them, remove $logs."
	echo "Parts to run: ${#tests[@]}. That takes about $(minutes_for "${tests[@]}") min on $processors processors," \
		"and up to $(minutes_for "${builds[@]}") min for what is not built yet."
}
