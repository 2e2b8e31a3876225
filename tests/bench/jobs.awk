# SPDX-License-Identifier: GPL-2.0-or-later
# The tables of make bench-jobs, from lines JOB|ROUND|MS|PROCESSOR-MS|KIB|LONGEST-SILENCE-MS. The first round is the base.

!($1 in is_job) { is_job[$1]; job[++jobs] = $1 }
!($2 in is_round) { is_round[$2]; round[++rounds] = $2 }
{ for (field = 3; field <= 6; field++) value[$1, $2, field] = $field }

function cell(name, at, field, unit,    now, base) {
	now = value[name, round[at], field]
	base = value[name, round[1], field]
	if (now == 0)
		return "-"
	return sprintf("%.1f", now / unit) (at > 1 && base > 0 ? sprintf(" x%.1f", now / base) : "")
}

function table(title, field, unit,    row, at, line) {
	line = sprintf("%-28s", title)
	for (at = 1; at <= rounds; at++)
		line = line sprintf(" %13s", round[at])
	print line
	for (row = 1; row <= jobs; row++) {
		line = sprintf("  %-26s", job[row])
		for (at = 1; at <= rounds; at++)
			line = line sprintf(" %13s", cell(job[row], at, field, unit))
		print line
	}
}

END {
	table("seconds", 3, 1000)
	table("processor seconds", 4, 1000)
	table("peak memory, MiB", 5, 1024)
	for (row = 1; row <= jobs; row++)
		for (at = 1; at <= rounds; at++)
			if (value[job[row], round[at], 6] >= 10000)
				printf "%s shows nothing for %d s, with %s\n", job[row], value[job[row], round[at], 6] / 1000, round[at]
}
