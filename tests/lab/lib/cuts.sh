# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after test.sh
# Power cuts at random moments, which must lose nothing that the guest has flushed. After each one, CHECK is made too: its name and command.

cut_survived() { # WHAT READS CHECK...
	check "$1: the VM reads back" read_back $(($2 + 1)) 150 || exit
	check "$1: its file system is clean, $(verdict)" nothing_lost || exit
	check "$1: PRIM and SECOND green" becomes_green || exit
	check "$1: $3" "${@:4}" || exit
}

cut_primaries() { # COUNT CHECK...
	local i victim reads
	for ((i = 1; i <= $1; i++)); do
		victim=$(vm_host) reads=$(founds)
		random_pause 4
		# Every other time the link fails first, and what the other host lacks must not count as flushed.
		((i % 2 == 0)) || { drop_ports "$data_ports" && let_run 1; }
		need "cut $i/$1: power cut of $victim" lab power-cut "$lab_name" "$victim"
		mend_ports
		cut_survived "cut $i/$1" "$reads" "${@:2}"
	done
}

cut_pairs() { # COUNT CHECK...
	local i first reads
	for ((i = 1; i <= $1; i++)); do
		first=host$((1 + RANDOM % 2)) reads=$(founds)
		random_pause 4
		need "both, cut $i/$1" cut_both
		need "... they boot" eval "lab boot $lab_name $first && lab boot $lab_name $(other $first)"
		cut_survived "both, cut $i/$1" "$reads" "${@:2}"
	done
}
