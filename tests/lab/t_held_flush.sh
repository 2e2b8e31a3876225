# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# While the other host is being fenced, a flush is held, and with it the kernel's lock on the image. With the default settings the guest
# lives on, and its QEMU answers. A disk without them is named by check, and tune-disks corrects it.
# Before QEMU 9 those are QEMU's own defaults, because a backup by NBD crashes a VM that has an I/O thread.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"
# shellcheck source=SCRIPTDIR/lib/domain.sh
. "$test_home/lib/domain.sh"
readonly fencing_s=20

answers_pings() { on "$host" bash -c 'ip address replace 192.0.2.2/24 dev guest0 && ping -c 3 -i 0.3 -w 5 192.0.2.1'; }
qemu_answers() { on "$host" timeout 4 virsh qemu-monitor-command vm1 query-status; }
qemus_stacks() { quiet_on "$host" bash -c 'cat /proc/$(</run/libvirt/qemu/vm1.pid)/task/*/stack'; }
waits_for_the_lock() { says 0 "$write_call" qemus_stacks; }
driver_of() { virsh_on "$host" dumpxml vm1 --xpath "//disk[target/@dev='$1']/driver" | tr '"' "'"; } # DISK
backs_up_by_nbd() {
	on "$host" bash -ec 'virsh -q backup-begin vm1 /dev/stdin <<<"$1"; qemu-io -r -f raw -c "read 0 4k" nbd://127.0.0.1/vda; virsh -q domjobabort vm1' - \
		"<domainbackup mode='pull'><server name='127.0.0.1' port='10809'/></domainbackup>"
}
restarts() {
	local reads
	reads=$(founds)
	on "$host" timeout 200 vmtwin restart vm1 && read_back $((reads + 1))
}
checked() { on "$host" vmtwin check; :; }

# The guest waits for each of its requests, so another program has the flush that is held. The guest rests until then.
hold_a_flush() {
	write_call=pwrite
	[[ $(driver_of vda) != *native* ]] || write_call=io_submit
	lab fence-mode "$lab_name" slow $fencing_s
	need "$1: the guest rests" virsh_on "$host" suspend vm1
	on "$host" bash -c 'touch /run/flushing; while [ -e /run/flushing ]; do sync --data "$1"; done' - "$(disk_of "$host")" &
	flusher=$!
	need "$1: the other host dies" lab power-cut "$lab_name" "$(other "$host")"
	need "$1: a flush is held" wait_for 10 on "$host" pgrep --exact --older 1 sync
	need "$1: the guest goes on" virsh_on "$host" resume vm1
	need "$1: its next write waits for that flush" wait_for 10 waits_for_the_lock
}
lets_go() {
	on "$host" rm /run/flushing
	wait $flusher
	lab fence-mode "$lab_name" normal
	check "$1: the guest goes on" goes_on
	need "$1: both are green" becomes_green
}
lives_on() { # WHAT
	hold_a_flush "$1"
	check "$1: QEMU answers" qemu_answers
	check "$1: the guest answers pings" answers_pings
	check "$1: virsh answers" says 0 running on "$host" timeout 4 virsh domstate vm1
	check "$1: the write has waited all that time" waits_for_the_lock
	lets_go "$1"
}

host=$(vm_host)
cp "$guest/initrd-watched" "$world/guest/"
need "the disk has QEMU's defaults, and the guest a network" redefine "$host" "$to_default_io
	s|/initrd<|/initrd-watched<|; s|<cmdline>|&vmtwin.chatter=1 |
	s|</devices>|<interface type='ethernet'><target dev='guest0'/><model type='virtio'/></interface>&|"
need "the VM is stopped" on "$host" timeout 200 vmtwin stop vm1
# A write to a new cluster would wait in a thread of QEMU's pool, which blocks nothing else.
need "its image is preallocated, as by virt-install" on "$host" bash -c \
	'qemu-img convert -O qcow2 -o preallocation=metadata "$1" "$1.new" && mv "$1.new" "$1"' - "$vm_dir/vm1.qcow2"
need "the VM runs with them" restarts
if disks_are_tuned; then
	check "check names it" says 0 'disk vda of domain vm1 is slower.*vmtwin tune-disks vm1' checked
	check "tune-disks, from the other host" says 0 'vda gets io=.*vmtwin restart vm1' eval 'on "$(other "$host")" vmtwin tune-disks vm1 | tr "\n" " "'
	check "typed again, it tells only of the restart" lacks ' gets ' on "$host" vmtwin tune-disks vm1
	need "the VM is restarted" restarts
else
	check "tune-disks says why it leaves them" says 0 'need QEMU 9 or later' on "$(other "$host")" vmtwin tune-disks vm1
fi
check "check is content" lacks 'slower|I/O thread' checked
check "it has vmtwin's settings" has_chosen_io driver_of vda
check "add-disk" on "$host" vmtwin add-disk vm1 16M
check "that disk has them at once" has_chosen_io driver_of vdb
check "a backup by NBD" backs_up_by_nbd
need "the guest outlives that" eval 'goes_on && says 0 "^running \(booted" virsh_on "$host" domstate vm1 --reason'
need "both are green" becomes_green
lives_on "by default"

need "an administrator chooses an I/O thread" redefine "$host" "$to_iothread"
disks_are_tuned || check "check warns of that" says 0 "vda of domain vm1 has an I/O thread, with which this host's QEMU crashes" checked
need "the VM runs with it" eval 'restarts && becomes_green'
lives_on "with an I/O thread"

# This shows that the checks above can fail, and is why native comes only with a thread.
need "an administrator takes the threads away" redefine "$host" "$to_native_io"
check "tune-disks leaves that choice" lacks ' gets ' on "$host" vmtwin tune-disks vm1
need "the VM runs without them" eval 'restarts && becomes_green'
hold_a_flush "without one"
check "QEMU does not answer" eval 'qemu_answers; [ $? = 124 ]'
check "nor does the guest" not answers_pings
lets_go "without one"
