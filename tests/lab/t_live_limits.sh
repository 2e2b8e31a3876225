# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# The time limits of a live move: a destination that starts slowly, a QEMU that is too busy to answer, and a host's shutdown that has no time for the move.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"

slow_start() {
	on "$to" install -D /dev/stdin /etc/libvirt/hooks/qemu <<<$'#!/bin/sh\n[ "$1 $2" != "vm1 prepare" ] || sleep 40' &&
		on "$to" pkill -HUP -x libvirtd && on "$from" timeout 200 vmtwin move vm1 --live && on "$to" rm /etc/libvirt/hooks/qemu &&
		on "$to" pkill -HUP -x libvirtd
}
# For longer than the worker waits for a sign of the agent.
busy_qemu() {
	local typed qemu
	qemu=$(quiet_on "$from" cat /run/libvirt/qemu/vm1.pid)
	set_speed "$from" 2 || return 1
	on "$from" timeout 200 vmtwin move vm1 --live &
	typed=$!
	wait_for 60 is_copying "$from" && on "$from" kill -STOP "$qemu" && let_run 20 && on "$from" kill -CONT "$qemu" &&
		set_speed "$from" 1000 && wait $typed && lift_limits
}
# The move has begun before the shutdown, which therefore has to shorten it.
shuts_down_in_time() {
	local began
	began=$(now_ms)
	on "$from" timeout 60 pcs node standby "$from" && wait_for 60 is_copying "$from" &&
		on "$from" kill "$(service_pid "$from" pacemaker)" &&
		wait_for 150 has_said "$from" "$began" "not sent within the time that its host's shutdown allows"
}

need "the guest uses 256 MiB more" fill_memory 256
from=$(vm_host)
to=$(other "$from")
began=$SECONDS
need "a destination that needs 40 s to start" keeps_running "$to" slow_start
check "... did need them" test $((SECONDS - began)) -ge 40
need "green" becomes_green

from=$to to=$(other "$to")
need "a QEMU that does not answer for 20 s" keeps_running "$to" busy_qemu
need "green" becomes_green

from=$to to=$(other "$to") reads=$(founds) halts=$(grep -ac ^HALT "$console") shots=$(shots)
need "a slow network" set_speed "$from" 1
check "explain expects minutes" foretells "$from" '^its time: about [4-8] min, for [0-9]+ MiB of memory at 1.0 MiB/s'
check "... which fit" lacks '^too long' on "$from" vmtwin explain vm1
need "short limits" on "$from" bash -c \
	'pcs resource update vm1 op migrate_to timeout=400s && pcs property set shutdown-escalation=120s'
check "explain says that Pacemaker has too little time" foretells "$from" '^too long for a move by Pacemaker: after 3 min'
check "... and so has a reboot" explains "$to" '^too long for a reboot of its host: .* after 90 s'
check "standby --dry-run says both times" says 0 'live, in about [4-8] min.*too long for a reboot' eval 'on "$to" vmtwin standby "$from" --dry-run | xargs'
need "apply raises Pacemaker's limit" on "$from" timeout 120 vmtwin-config apply vm1
check "... as explain sees" eval 'foretells "$from" "^its time" && wait_for 20 lacks "^too long for a move" on "$from" vmtwin explain vm1'
check "a shutdown of the host ends the move in time" shuts_down_in_time
need "... the VM starts on $to" read_back $((reads + 1)) 200
check "... its guest has shut down" test "$(grep -ac ^HALT "$console")" = $((halts + 1))
check "... and no host was fenced" test "$(shots)" = "$shots"
check "$(verdict)" nothing_lost
