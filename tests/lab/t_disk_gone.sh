# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# A guest without its disk can't shut down, so a stop must not wait for it: whatever took the disk away. A guest that has its disk gets
# its time, also without vmtwind. The agent is called by hand in maintenance mode, so that each fault is still as it was made.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"
readonly stop_ms=900000 at_once_s=60

story_since() { quiet_on "$primary" tail -n "+$(($1 + 1))" /var/log/vmtwin/vm1.log; }
# libvirt may itself be waiting for the mount. Then the end of QEMU has to show it.
has_ended() {
	local code=0
	vm_runs_on "$primary" || code=$?
	if [ $code = "$no_answer" ]; then qemu_gone "$primary"; else [ $code = 1 ]; fi
}
stops() { # PATTERN: what the unit's log says of it
	local lines
	lines=$(quiet_on "$primary" grep -c '' /var/log/vmtwin/vm1.log)
	on "$primary" timeout "$at_once_s" env OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=vm1 OCF_RESKEY_unit=vm1 \
		OCF_RESKEY_CRM_meta_timeout=$stop_ms /usr/lib/ocf/resource.d/vmtwin/vm stop &&
		has_ended && story_since "$lines" | grep -qE -- "$1" && return
	story_since "$lines"
	return 1
}
mirror() { on "$primary" timeout 100 env OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=vm1-mirror OCF_RESKEY_unit=vm1 /usr/lib/ocf/resource.d/vmtwin/mirror "$1"; }
signal_worker() { on "$primary" kill "-$1" "$(worker_pid "$primary")"; }

worker_is_dead() { signal_worker KILL; }
worker_and_vmtwind_are_dead() { lab service "$lab_name" "$primary" kill vmtwind && signal_worker KILL; }
worker_is_restarted() { signal_worker KILL && mirror stop && mirror start && wait_for 60 mirror promote; }
worker_hangs() { signal_worker STOP; }
worker_and_vmtwind_hang() { on "$primary" kill -STOP "$(service_pid "$primary" vmtwind)" && signal_worker STOP; }
unit_is_demoted() { mirror demote; }
vmtwind_is_dead() { lab service "$lab_name" "$primary" kill vmtwind; }
vmtwind_hangs() { on "$primary" kill -STOP "$(service_pid "$primary" vmtwind)"; }

try() { # FAULT WHAT PATTERN
	local reads
	need "vm1 is ready" vm1_ready
	primary=$(vm_host) reads=$(founds)
	on host1 timeout 120 crm_resource --wait
	maintenance true
	need "${1//_/ }" "$1"
	need "$2" stops "$3"
	quiet_on "$primary" kill -CONT "$(service_pid "$primary" vmtwind)"
	lab service "$lab_name" "$primary" start vmtwind
	maintenance false
	on host1 timeout 60 crm_resource --refresh >/dev/null
	need "the VM is started again and reads back" read_back $((reads + 1)) "$start_limit_s"
	tidy
	check "$(verdict)" nothing_lost
}

# Otherwise the mirror's agent stops the VM itself, before it takes the disk away.
need "the VM may not migrate" configure_without_live_moves
for fault in worker_is_dead worker_and_vmtwind_are_dead worker_is_restarted worker_hangs worker_and_vmtwind_hang unit_is_demoted; do
	try $fault "its guest is ended at once" 'by force.*its disk no longer works'
done
for fault in vmtwind_is_dead vmtwind_hangs; do
	try $fault "its guest shuts down in order" 'its guest shut down'
done
check "PRIM and SECOND green" becomes_green
