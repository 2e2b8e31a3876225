# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Lab: --qdevice
# Fencing: vmtwin
# Lease: short
# Guest: calm
# The primary is cut off while its worker cannot act (S16). Its guest must be silent before the other host starts the VM. VT_PARTS: some of
# blocked, stopped and killed.

# shellcheck source=SCRIPTDIR/lib/pause.sh
. "$test_home/lib/pause.sh"

heartbeats() { grep -ac '^ALIVE ' "$console"; }
has_more_heartbeats() { [ "$(heartbeats)" -gt "$1" ]; } # COUNT
heart_beats() { wait_for 15 has_more_heartbeats $(($(heartbeats) + 1)); }
is_blocked() { quiet_on "$primary" grep -q '^State:.D' "/proc/$worker/status"; }
is_silent() { qemu_gone "$1" || is_held "$1"; } # HOST
thaw() { quiet_on "$primary" fsfreeze -u /run/disk || :; }
trap thaw EXIT

# The store hangs during a change of names. Corosync's state is on another disk, so nothing resets this host.
blocked() {
	need "$part: corosync has a disk of its own" on "$primary" bash -c 'mountpoint -q /var/lib/corosync ||
		{ cp -a /var/lib/corosync /run/own-corosync && mount --bind /run/own-corosync /var/lib/corosync; }'
	need "$part: the guest rests for a moment" on "$primary" virsh suspend vm1
	need "$part: the file system of $primary hangs" on "$primary" fsfreeze -f /run/disk
	on "$primary" mkdir "$vm_dir/blocks" 2>/dev/null &
	need "$part: the worker waits for it" wait_for 10 is_blocked
	need "$part: the guest goes on" on "$primary" virsh resume vm1
	check "$part: a stall alone does not halt the guest" throughout $((lease_ms / 1000 + 4)) not is_silent "$primary"
	need "$part: the guest is alive without its disk" heart_beats
	lab cut "$lab_name" all "$primary"
}
# Nothing else on the host can help.
stopped() {
	on "$primary" pkill -STOP -x 'vmtwin-worker|vmtwind|libvirtd|corosync' && lab cut "$lab_name" all "$primary"
}
killed() { lab cut "$lab_name" all "$primary" && let_run 3 && on "$primary" kill -KILL "$worker"; }

need "guests are paused" pauses_are_configured
for name in pe-input-series-max pe-warn-series-max pe-error-series-max; do
	need "the scheduler does not depend on the disk" on host1 crm_attribute --name $name --update 0
done
for part in ${VT_PARTS:-blocked stopped killed}; do
	primary=$(vm_host) second=$(other "$primary") reads=$(founds) worker=$(worker_pid "$primary")
	# After the hosts have met, Pacemaker may wait 80 s for a monitor that it has cancelled (TRAPS.md).
	need "$part: the cluster is idle" on "$primary" timeout 120 crm_resource --wait
	"$part" || fail "$part: $primary is not cut off" || exit
	began=$SECONDS
	need "$part: $second starts the VM" wait_for 120 qemu_of "$second"
	check "$part: the old guest is silent by then" is_silent "$primary"
	note "$part: that was $((SECONDS - began)) s after the cut"
	need "$part: the new one reads back" read_back $((reads + 1))
	check "$part: the old guest stays silent" throughout 5 is_silent "$primary"

	thaw
	quiet_on "$primary" pkill -CONT -x 'vmtwin-worker|vmtwind|libvirtd|corosync'
	lab mend "$lab_name" all
	check "$part: it is ended when the hosts meet" wait_for 120 qemu_gone "$primary"
	need "$part: PRIM and SECOND green" becomes_green 180
	check "$part: $(verdict)" nothing_lost
done
