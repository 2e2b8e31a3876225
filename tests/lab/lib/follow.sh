# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # lib/test.sh's
# What the reader on each host has seen (tests/tools/follow.c). Sourced by test.sh.
#
# The reader only says when a look is worth its cost. What a test asserts, it still asks the commands that a user types.

# Hosts start it at each boot, as soon as it is there.
reader_put() { mkdir -p "$world/follow" && cp "$build/tests/follow" "$world/follow/reader.new" && mv "$world/follow/reader.new" "$world/follow/reader"; }
watch_seldom() { echo 10000 >"$world/follow/seldom"; } # its SELDOM_MS; for the rest of this lab, whose load is measured

# For wait_for. Fails where hosts have no reader.
read_news() {
	local one two
	{ read -r one <"$world/follow/host1" && read -r two <"$world/follow/host2"; } 2>/dev/null && news="$one $two"
}
may_be_green() {
	local news
	! read_news || [[ $news == *green*green ]]
}

# ---- never two hosts that acknowledge writes (S6) ----------------------------------------------------------------

may_acknowledge() { explains "$1" '^state: (PRIM green|ALONE (green|orange))'; } # HOST
watch_anew() { : >"$world/follow/writers"; }
doubles() { awk -v "pace_ms=$(cat "$world/follow/seldom" 2>/dev/null)" -f "$test_home/doubles.awk" "$world/follow/writers"; }
watch_doubles() { doubles | wc -l; }
never_two() {
	grep -qv ' -$' "$world/follow/writers" || { echo "no host was ever seen to be PRIM or ALONE"; return 1; }
	says_nothing doubles
}
