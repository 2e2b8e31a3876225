# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# After a live move the VM fails once, and is restarted. The operator clears that failure as TROUBLESHOOTING says, while the VM is on the
# host of the failure, and after it has left. The VM goes on running.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"

moves_to() { keeps_running "$1" on "$1" timeout 120 vmtwin move vm1 "$1" --live; } # HOST
fails_once() {
	local reads
	reads=$(founds)
	qemu_dies "$(vm_host)" && read_back $((reads + 1)) && is_quiet && becomes_green && failures
}
survives() { # COMMAND
	local starts host
	starts=$(boots) host=$(vm_host)
	on "$host" timeout 120 bash -c "$1" && is_quiet && goes_on 10 && are_equal "$starts $host" "$(boots) $(vm_host)" && not failures
}

from=$(vm_host) to=$(other "$(vm_host)")
need "a live move" moves_to "$to"
check "without a failure, a cleanup leaves the VM running" keeps_running "$to" on "$to" timeout 60 crm_resource --cleanup
need "QEMU dies, and the VM is restarted" fails_once
check "the cleanup does not restart the guest" survives 'pcs resource cleanup vm1'

need "the VM moves away and back" eval 'moves_to "$from" && moves_to "$to"'
need "it fails again" fails_once
need "it leaves the host of its failure" moves_to "$from"
check "a cleanup of that host does not restart the guest" survives 'pcs resource cleanup vm1'

need "another live move" moves_to "$to"
check "nor does it if only the destination is probed again" survives "crm_resource --refresh --resource vm1 --node $to"

need "the VM moves and fails once more" eval 'moves_to "$from" && fails_once'
check "the guide's line that clears all failures does not restart the guest" \
	survives 'pcs resource unmanage vm1 && pcs resource cleanup && crm_resource --wait; pcs resource manage vm1'
