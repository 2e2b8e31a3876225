# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by the topics with many VMs, after test.sh
# The VMs app1 to app$vms, whose guests are idle.s.

template_made() {
	as --32 -o "$world/idle.o" "$test_home/idle.s" && objcopy -O binary -j .text "$world/idle.o" "$world/idle.raw" &&
		truncate -s 1M "$world/idle.raw" && cat >"$world/idle.xml" <<-END
			<domain type='qemu'>
			  <name>NAME</name><memory unit='MiB'>16</memory>
			  <os><type arch='x86_64' machine='pc'>hvm</type></os>
			  <devices>
			    <emulator>$VT_EMULATOR</emulator>
			    <disk type='file'><driver name='qemu' type='raw' cache='none'/><source file='/srv/NAME/NAME.raw'/><target dev='vda'/></disk>
			    <serial type='file'><source path='/run/world/console/NAME.log' append='on'><seclabel model='dac' relabel='no'/></source></serial>
			    <controller type='usb' model='none'/><memballoon model='none'/>
			  </devices>
			</domain>
		END
}
for_vms() { on "$1" bash -ec "for i in {$2..$vms}; do vm=app\$i; $3; done"; } # HOST FIRST COMMANDS
readonly put_disk='mkdir /srv/$vm; cp /run/world/idle.raw /srv/$vm/$vm.raw' print_xml='sed s/NAME/$vm/g /run/world/idle.xml'

# Quicker than protect. They start on host1.
units_made() { # FIRST
	local create='vmtwin create $vm --directory /srv/$vm --hosts host1,host2 --good-host host1 --port $((7850 + i))'
	for_vms host1 "$1" "$put_disk; $print_xml >/srv/\$vm/\$vm.xml; $create" && for_vms host2 "$1" "$create" &&
		on host1 bash -c "vmtwin-config apply app{$1..$vms}"
}
