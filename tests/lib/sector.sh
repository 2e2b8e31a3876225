# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash
# For the disks of tests/tools/sick-disk.c.

health_line() { printf '%-30s\n' "$@"; }
# Where these bytes of a file are on its disk. Standard input: what `xfs_io -c fiemap` says of it.
places_of() { # OFFSET...
	tail -n +2 | tr -c '0-9\n' ' ' | awk -v all="$*" 'BEGIN { split(all, want) }
		NF == 5 { for (i in want) if ($2 <= want[i] / 512 && want[i] / 512 <= $3) printf "%.0f\n", want[i] + ($4 - $2) * 512 }'
}
bad_lines() { places_of "$@" | while read -r place; do health_line "bad $place"; done | grep .; }
