# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# A guest with on_crash=coredump-restart panics, and libvirt needs 40 s for the dump, as for a guest with some GiB. The dump is whole
# afterwards, as on a plain host. Nor is it a failure if an administrator ends the VM, however often.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"
helper=/usr/lib/libvirt/libvirt_iohelper
has_no_failure() { lacks 'fail-count-vm1#' on "$host" cibadmin --query --scope status; }
has_dump() { says 0 vm1 on "$host" find /var/lib/libvirt/qemu/dump -type f -size +30M; }

host=$(vm_host) reads=$(founds)
need "a crash is to be dumped" redefine "$host" 's/<on_crash>destroy/<on_crash>coredump-restart/'
need "the VM is restarted" on "$host" timeout 120 vmtwin restart vm1
need "it reads back" read_back $((reads + 1))
need "dumps are slow" on "$host" bash -c 'mv "$1" "$1.real" && printf "#!/bin/sh\nsleep 40\nexec %s.real \"\$@\"\n" "$1" >"$1" && chmod +x "$1"' - $helper
need "the guest panics" virsh_on "$host" qemu-monitor-command vm1 --hmp 'o /b 0x505 1'
check "status tells of the dump" wait_for 30 shows "$host" 'libvirt writes its memory to a dump'
check "the VM comes back" read_back $((reads + 2)) 120
check "the dump is whole" has_dump || on "$host" vmtwin log vm1 --local -n 6
check "that was no failure" has_no_failure

failures_are() { says 0 "value=\"$1\"" on "$host" attrd_updater --query --name 'fail-count-vm1#monitor_10000'; } # COUNT
comes_back_after() { # COMMAND...
	local before
	before=$(founds)
	"$@" && read_back $((before + 1)) 120 && settled "$host" && vm_runs_on "$host" && [ "$(founds)" = $((before + 1)) ]
}

need "both hosts are green" becomes_green
need "the VM moves live" on "$host" timeout 120 vmtwin move vm1 --live
host=$(other "$host")
check "it is started once after a save" comes_back_after virsh_on "$host" save vm1 /srv/saved
check "that was no failure either" has_no_failure
for _ in 1 2; do need "its QEMU dies, and it comes back" comes_back_after qemu_dies "$host"; done
check "those count" failures_are 2
check "a destroy at the limit leaves it on its host" comes_back_after virsh_on "$host" destroy vm1
check "and the real failures still count" failures_are 2
