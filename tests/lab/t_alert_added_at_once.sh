# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Two people add an address each, on different hosts, while the first one's server is slow. No address is lost in silence.

alerts=/etc/vmtwin/alert.conf
add() { on "$1" timeout 120 vmtwin alert --add "$2" </dev/null >"$world/$1.said" 2>&1; echo $? >"$world/$1.code"; } # HOST ADDRESS
is_kept_or_refused() { # HOST ADDRESS
	[ "$(cat "$world/$1.code")" != 0 ] || { on host1 grep -qF "$2" $alerts && on host2 grep -qF "$2" $alerts; } ||
		! { cut -c 1-100 "$world/$1.said" && on host1 cat $alerts; }
}

for file in asked sent; do install -m 666 /dev/null "$world/$file"; done
printf '#!/bin/sh\ncat >/run/world/asked\nuntil [ -e /run/world/answer ]; do sleep 0.1; done\n' >"$world/slow"
for host in host1 host2; do need "$host has a slow target" on $host install /run/world/slow /usr/local/bin/; done
need "alarms are watched" watch_begins

add host1 /usr/local/bin/slow &
first=$!
need "the first test is under way" wait_for 30 test -s "$world/asked"
add host2 '/usr/bin/tee -a /run/world/sent' &
second=$!
wait_for 8 test -s "$world/host2.code"
touch "$world/answer"
wait $first $second
check "the first address is on both hosts, or was refused" is_kept_or_refused host1 /usr/local/bin/slow
check "so is the second one" is_kept_or_refused host2 /run/world/sent
