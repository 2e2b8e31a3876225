# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# libvirt accepts what status recommends for a shared folder, and for a device that nothing can judge.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

host=$(vm_host)
for one in host1 host2; do need "$one has the folder" on "$one" mkdir /srv/media; done
need "the VM shares it" redefine "$host" "s|<vcpu|<memoryBacking><source type='memfd'/><access mode='shared'/></memoryBacking>&|
	s|</devices>|<filesystem type='mount'><driver type='virtiofs'/><source dir='/srv/media'/><target dir='media'/></filesystem>&|"
need "status names it" is_named 'shared directory'
check "libvirt would refuse <readonly/>, so that is not offered" lacks readonly status_table "$host"
need "it is shared by 9p" redefine "$host" "/<driver type='virtiofs'/d"
check "now it is offered" is_named 'add <readonly/>'
need "libvirt accepts that" redefine "$host" 's|</filesystem>|<readonly/>&|'
check "both hosts are green" becomes_green

need "it gets the host's sound" redefine "$host" "s|<audio id='1' type='none'|<audio id='1' type='alsa'|"
check "status doubts that" is_named 'may not be ready: domain vm1 has audio/@type=alsa'
need "its command is typed" type_on "$host" "$(health "$host" text | grep -o 'virsh metadata[^`]*')"
check "both hosts are green again" becomes_green
