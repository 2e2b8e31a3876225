# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# A freeze does not end. The guest may be frozen, cannot move live, and guest_check is blind meanwhile, so status must say that.

# shellcheck source=SCRIPTDIR/lib/freeze.sh
. "$test_home/lib/freeze.sh"

host=$(vm_host)
need "a guest with such a hook" hooked_initrd
need "it gets an agent" redefine "$host" "s|/initrd<|/initrd-hooked<|
	s|</devices>|<channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>&|"
need "it is restarted" job "$host" restart vm1
need "its agent answers" wait_for 180 virsh_on "$host" domtime vm1
need "the cluster pings that" job "$host" set vm1 guest_check=agent guest_timeout=20
need "both are green" becomes_green
need "the hook never ends" hook_takes 3000
need "Ctrl-C during the freeze" is_interrupted 10 "$host" snapshot vm1
need "what it has left is deleted" job "$host" snapshot vm1 --delete
need "the log has the delay" wait_for 120 says 0 "end the freeze hook" job "$host" log vm1
check "status names the freeze" is_named 'freeze|frozen'
check "no live move is promised" lacks 'a move: live' job "$host" explain vm1
