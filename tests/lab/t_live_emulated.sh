# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Without KVM, a QEMU before 9.0 can corrupt a guest's memory in a live move. Unless the site has asked for that, the VM moves by a restart.

if [ "$(<"$guest/type")" = kvm ] || ! [[ $(qemu-system-x86_64 --version) =~ version\ [0-8]\. ]]; then
	skip "this machine has KVM, or a QEMU that moves an emulated guest safely"
	exit
fi
from=$(vm_host) to=$(other "$from") reads=$(founds)

need "the site has not asked for unsafe moves" eval 'on host1 rm /etc/vmtwin/unsafe-live-moves && on host2 rm /etc/vmtwin/unsafe-live-moves'
check "status says why it cannot move live" wait_for 90 says 0 'runs without KVM' on "$to" vmtwin status
check "a live move is refused" says 1 'cannot move live: it runs without KVM' on "$to" timeout 120 vmtwin move vm1 --live
need "Pacemaker moves it" on "$to" timeout 300 crm_resource --move --resource vm1-mirror-clone --promoted --node "$to"
check "... by a restart" eval 'read_back $((reads + 1)) 200 && vm_runs_on "$to" && nothing_lost'
