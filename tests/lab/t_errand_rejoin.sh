# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced by run after lib/test.sh
# Guest: calm
# corosync refuses a process that joins a group again before its leave has gone round the ring. No job may fail for that.

host=$(vm_host) second=$(other "$host")
cp "$build/tests/rejoin" "$world/"
# As on a busy host, the ring's token is held up again and again.
on "$second" bash -c 'for _ in {1..20}; do pkill -STOP -x corosync; sleep 0.2; pkill -CONT -x corosync; done' &
check "a process joins again and again" on "$host" /run/world/rejoin
wait $!
