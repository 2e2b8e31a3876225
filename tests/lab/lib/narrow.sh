# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # lib/test.sh's; these are for link.sh
# The benchmarks' slow link, from host1 to host2 of this lab.

in_switch=(nsenter -t "$(cut -d' ' -f1 "$lab_dir/keeper")" -n) host2_port=p2r out=$lab_dir
# shellcheck source=SCRIPTDIR/../../bench/lib/link.sh
. "$repo/tests/bench/lib/link.sh"
trap slow_link_off EXIT

# Not through need: the link would end with its subshell.
narrow_to() { slow_link_on "$@" || { fail "no link of $1 Mbit/s"; exit 1; }; } # MBIT/S US

# The seconds that explain expects for a move of the VM from HOST.
expected_s() { # HOST
	foretells "$1" '^its time' >&2 && quiet_on "$1" vmtwin explain vm1 | awk '/^its time/ { print int(2 + $7 / $12) }'
}
