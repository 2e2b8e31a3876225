# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# A guest whose kernel has panicked while its QEMU runs on, with QEMU's real guest agent and QEMU's watchdog.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

job() { on "$host" timeout 300 vmtwin "$@" </dev/null; }
agent_answers() { virsh_on "$host" qemu-agent-command vm1 '{"execute":"guest-ping"}' --timeout 3; }
is_left_alone() { # WHAT
	local starts
	starts=$(boots)
	outlast 35000 # three monitors, and the timeout
	check "$1: it is not restarted" test "$(boots)" = "$starts"
}
is_restarted() { # WHAT TEXT
	check "$1: it is restarted" read_back $(($(founds) + 1)) 150 || exit
	check "$1: the log says why" says 0 "$2" job log vm1
	check "$1: $(verdict)" nothing_lost
	on "$host" timeout 60 pcs resource cleanup vm1 >/dev/null
}

host=$(vm_host)
cp "$guest/initrd-watched" "$world/guest/"
need "the guest gets an agent, and tells nobody of a panic" redefine "$host" "s|/initrd<|/initrd-watched<|; s|<cmdline>|&unknown_nmi_panic |
	/<panic /d; s|</devices>|<channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>&|"
need "it is restarted" job restart vm1
need "its agent answers" wait_for 90 agent_answers
need "it writes" goes_on 10

check "off: the guest panics" virsh_on "$host" inject-nmi vm1
is_left_alone off
check "agent: it is switched on" job set vm1 guest_check=agent guest_timeout=10
is_restarted agent "agent has not answered"

need "its agent answers again" wait_for 90 agent_answers
is_left_alone "agent, a guest that is well"
check "a user pauses it" virsh_on "$host" suspend vm1
is_left_alone "agent, paused"
check "it is resumed" virsh_on "$host" resume vm1
check "the agent is stopped, as for an update" virsh_on "$host" qemu-agent-command vm1 \
	'{"execute":"guest-exec","arguments":{"path":"/bin/busybox","arg":["sh","-c","busybox sleep 1; busybox killall qemu-ga"]}}'
is_left_alone "agent, stopped in the guest"
check "it was stopped" says 1 'guest agent' agent_answers

check "watchdog: it is switched on" says 0 "next start" job set vm1 guest_check=watchdog guest_timeout=
need "watchdog: the VM is restarted" job restart vm1
need "watchdog: the guest arms it" wait_for 90 grep -q "WATCHDOG armed" "$console"
need "watchdog: it writes" goes_on 10 90
check "watchdog: the definition has none" denies on "$host" grep -q "<watchdog" "$vm_dir/vm1.xml"
is_left_alone "watchdog, fed"
check "watchdog: the guest panics" virsh_on "$host" inject-nmi vm1
is_restarted watchdog "paused by its watchdog"
check "PRIM and SECOND green" becomes_green
