# shellcheck shell=bash disable=SC2154 # variables of run and lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# ocf:vmtwin:vm as libvirtd's client: it leaves no error in that one's log, and libvirtd may end at any moment of a monitor.

# shellcheck source=ocf-tester/guest.sh
. "$here/guest.sh" || return 0
# shellcheck source=ocf-tester/hosts.sh
. "$here/hosts.sh"
mark_log() { logged=$(wc -l <"$work/libvirtd.log"); }
# libvirtd has no cgroups here, and says so at each start.
no_errors() { snap_answers >/dev/null && ! tail -n "+$((logged + 1))" "$work/libvirtd.log" | grep ' error : ' | grep -v virCgroup; }
# Each request of a monitor in turn is the one at which libvirtd ends.
survives() { # HOW
	local n cutter
	for ((n = 1; ; n++)); do
		python3 -S "$here/cut.py" "$work/cut.sock" "$n" "$1" & cutter=$!
		wait_for 10 test -S "$work/cut.sock" || return 1
		snap_vm monitor "uri=qemu+unix:///system?socket=$work/cut.sock"
		[ "$rc" = 0 ] || { echo "at request $n: exit code $rc: $output"; return 1; }
		wait "$cutter" || { [ $? = 3 ] && [ "$n" -gt 8 ]; return; }
	done
}

snap_vm start
# The child's name sorts before its parent's.
snap_virt snapshot-create-as snap z-first >/dev/null && snap_virt snapshot-create-as snap y-second >/dev/null
mark_log
snap_vm monitor; ended "libvirtd: monitor" 0
check "libvirtd: ... leaves no error in its log, nor does the process between the monitors" no_errors
for how in reset $([ "$long" = no ] || echo eof pipe); do
	check "libvirtd: it ends at any request of a monitor ($how), and the VM is left alone" survives "$how"
done
# While QEMU stands still, its first request keeps libvirt's job, as one does that waits for the guest.
qemu=$(cat /run/libvirt/qemu/snap.pid)
snap_virt suspend snap >/dev/null && touch /run/vmtwin/snap.suspended && kill -STOP "$qemu"
snap_virt domblkstat snap vda >/dev/null & asker=$!
check "libvirtd: another client has the domain's job" wait_for 10 eval 'snap_virt domcontrol snap | grep -q occupied'
snap_vm monitor timeout=5000; ended "libvirtd: ... a monitor that queues behind it does not fail" 190 'not finished within'
kill -CONT "$qemu" && wait "$asker"
snap_vm monitor; ended "libvirtd: ... and the next one finds the VM well" 0
mark_log
snap_vm stop; ended "libvirtd: stop" 0
snap_forgotten >/dev/null
snap_vm monitor; ended "libvirtd: monitor of a VM that it does not know" 7 'not defined'
snap_vm start; ended "libvirtd: start with snapshots" 0
check "libvirtd: ... no error in its log from these either" no_errors
snap_end
