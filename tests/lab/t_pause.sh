# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Lab: --witness
# Fencing: vmtwin
# Lease: short
# Guest: calm
# The switch of a site with a witness is away, and something else happens to the paused guest.

# shellcheck source=SCRIPTDIR/lib/pause.sh
. "$test_home/lib/pause.sh"
# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

clock_is_right() {
	local guest_s
	guest_s=$(virsh_on host1 domtime vm1 | tr -dc 0-9)
	((guest_s > EPOCHSECONDS - 4 && guest_s < EPOCHSECONDS + 4))
}
same_boot() { [ "$(boots)" = "$starts" ]; }

need "the hosts have a witness" witness_is_configured
check "explain says that the guest would be ended" wait_for 60 explains host1 'lease: the VM is ended, because .*vmtwin setup'
cp "$guest/initrd-watched" "$world/guest/"
need "the guest gets an agent" redefine host1 "s|/initrd<|/initrd-watched<|
	s|</devices>|<channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>&|"
need "it is restarted" on host1 timeout 200 vmtwin restart vm1
need "its agent answers" wait_for 120 virsh_on host1 domtime vm1
need "it writes" goes_on 5
need "guests are paused" pauses_are_configured

starts=$(boots)
need "the switch goes" switch_goes host1
check "status shows the pause" shows host1 paused
for host in host1 host2; do check "$host advises nobody to give a host up" does_not_show "$host" 'vmtwin lost'; done
check "libvirtd ends meanwhile" lab service "$lab_name" host1 kill libvirtd
outlast 15000
need "it is started again" lab service "$lab_name" host1 start libvirtd
need "the switch returns" switch_returns
check "the same boot goes on" same_boot
check "its clock is right" wait_for 10 clock_is_right

need "a user pauses the guest" virsh_on host1 suspend vm1
need "the switch goes" switch_goes host1
need "it returns" lab mend "$lab_name" all
need "the hosts meet" becomes_mirrored
check "the user's pause lasts" wait_for 40 shows host1 'paused by a user'
need "until the user ends it" virsh_on host1 resume vm1
need "PRIM and SECOND green" becomes_green
check "the same boot goes on" same_boot

for program in vmtwin-vmpause vmtwin-worker; do
	host=$(vm_host)
	need "the switch goes" switch_goes "$host"
	need "$program is killed" on "$host" pkill -KILL -x "$program"
	check "the guest is ended, since nothing holds it" wait_for 5 qemu_gone "$host"
	need "the switch returns, and it is started" switch_returns
done
