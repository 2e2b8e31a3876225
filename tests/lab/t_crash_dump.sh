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

for act in destroy managedsave destroy; do
	reads=$(founds)
	need "virsh $act" virsh_on "$host" "$act" vm1
	need "the VM comes back" read_back $((reads + 1)) 120
	check "and that is forgotten" wait_for 60 has_no_failure
done
check "it has stayed on $host" vm_runs_on "$host"
reads=$(founds)
need "its QEMU dies" qemu_dies "$host"
need "the VM comes back" read_back $((reads + 1)) 120
need "the cluster is at rest" settled "$host"
check "that counts" throughout 5 says 0 'fail-count-vm1#' on "$host" cibadmin --query --scope status
