# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# The guest's agent does not return from a freeze, because its hook waits, as for a database's lock. The guest itself is well and
# writes. Each command must end, the cluster must leave the guest alone, and a guest that freezes late must be thawed.

# shellcheck source=SCRIPTDIR/lib/freeze.sh
. "$test_home/lib/freeze.sh"
readonly operators_limit_s=600

was_left_alone() { # WHEN
	check "$1: the guest writes" goes_on 5
	check "$1: it has not been restarted" are_equal "$starts" "$(boots)"
	check "$1: no monitor has failed" lacks 'Failed Resource Actions' on "$host" crm_mon -1
}
is_thawed_late() { # WHEN
	check "$1: the freeze ends after the hook" wait_for 90 has_no_mark
	check "$1: the guest is thawed" says 0 thawed virsh_on "$host" qemu-agent-command vm1 '{"execute":"guest-fsfreeze-status"}' --timeout 9
	check "$1: libvirt has the operator's limit again" on "$host" grep -q "<agentTimeout>$operators_limit_s<" /run/libvirt/qemu/vm1.xml
	was_left_alone "$1"
}

host=$(vm_host) second=$(other "$host")
need "a guest with such a hook" hooked_initrd
need "it gets an agent" redefine "$host" "s|/initrd<|/initrd-hooked<|
	s|</devices>|<channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>&|"
need "it is restarted" job "$host" restart vm1
need "its agent answers" wait_for 180 virsh_on "$host" domtime vm1
need "the cluster pings that" job "$host" set vm1 guest_check=agent guest_timeout=20
need "an operator lets libvirt wait long" virsh_on "$host" guest-agent-timeout vm1 --timeout "$operators_limit_s"
need "it writes" goes_on 10
need "both are green" becomes_green
starts=$(boots)

need "the hook takes longer than a monitor may" hook_takes 50
need "Ctrl-C during the freeze" is_interrupted 10 "$host" snapshot vm1
is_thawed_late Ctrl-C
need "what it has left is deleted" job "$host" snapshot vm1 --delete

need "the hook takes four minutes" hook_takes 240
began=$SECONDS
check "the snapshot is made within two minutes, unfrozen" says 0 "power cut" job_for 120 "$host" snapshot vm1
check "the log says what to do" wait_for 30 says 0 "end the freeze hook" job "$host" log vm1
need "the snapshot is deleted" job "$host" snapshot vm1 --delete
check "the next one is refused" says 1 "vmtwin snapshot vm1 --no-freeze" job_for 30 "$second" snapshot vm1
check "... and that advice works" says 0 "power cut" job_for 30 "$second" snapshot vm1 --no-freeze
need "it is deleted too" job "$host" snapshot vm1 --delete
check "no move leaves the thaw behind" says 1 "freeze of its file systems has not ended" job "$host" move vm1
was_left_alone "during the hook"
let_run $((began + 235 - SECONDS))
is_thawed_late snapshot

need "the hook never ends" hook_takes 3000
check "without a freeze the agent is not asked" says 0 "power cut" job_for 30 "$host" snapshot vm1 --no-freeze
need "that is deleted" job "$host" snapshot vm1 --delete
check "a view fails within two minutes" says 1 "could not be frozen" job_for 120 "$second" view vm1 --freeze -- true
let_run "$(short_or_long 40 150)"
was_left_alone view
check "both are green" becomes_green
check "the VM can be restarted" job "$host" restart vm1
check "... by a shutdown" lacks "by force" job "$host" log vm1
check "... which ends the freeze" wait_for 30 has_no_mark
check "... and no request of it reaches the next boot" throughout 35 vm_runs_on "$host"
