# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# After: readme
# docs/guide/MIGRATING.md, typed: the real virt-v2v converts an OVA. Then that VM's host loses power.

# shellcheck source=SCRIPTDIR/lib/ova.sh
. "$machines_home/lib/ova.sh"

# These hosts have neither KVM nor vsock, which tests/hardware tries. The oracle needs the guest's console.
fit_to_machines() {
	local serial="<serial type='file'><source path='/run/world/console/erp.log' append='on'><seclabel model='dac' relabel='no'/></source></serial>"
	on host1 sed -i -e "s/type='kvm'/type='qemu'/; s|<console type='pty'/>|$serial|; /<vsock/d" /var/lib/libvirt/images/erp.xml
}
before() { # LINE
	case $1 in
	"virsh define"*) need "the definition fits these machines" fit_to_machines ;;
	virt-xml*)
		check "protect knows what to do about VMware's network" says 1 "'VM Network'.*choose one that both hosts have" on host1 vmtwin protect erp
		check "... and does not advise to create it" lacks 'ip link add' host host1 '! vmtwin protect erp 2>&1'
		;;
	"vmtwin protect"*)
		on host2 ip link set br0 type bridge stp_state 1
		advice=$(on host1 vmtwin protect erp --dry-run | sed -n 's/.*warning on host2: .*spanning tree.*`\(.*\)`.*/\1/p')
		check "protect warns of spanning tree" host host2 "${advice:-false}"
		check "... and its advice works" lacks 'spanning tree' on host1 vmtwin protect erp --dry-run
		;;
	"vmtwin drill"*) need "the guest writes" eval 'of erp read_back 1 600 && of erp goes_on 20 120' ;;
	esac
}

check "check warns of vm1's NAT" says 0 '^warning +network default of domain vm1 is NAT' on host1 vmtwin check vm1
type_step "a bridge" both "printf '[NetDev]\nName=br0\nKind=bridge\n' >/etc/systemd/network/br0.netdev && networkctl reload" || exit 1
type_step "a kernel" host1 "apt-get install linux-image-cloud-amd64 fdisk" || exit 1
need "an OVA" ova_make erp
while read -r -u 5 section _ line; do
	before "$line"
	type_step "$section" host1 "$line" || exit 1
done 5< <(blocks_of docs/guide/MIGRATING.md 'convert_it|protect_it|try_it')
check "it has moved, and kept its boot" test "$(host_of erp) $(of erp boots)" = "host2 1"

scenario "a converted VM's host loses power"
need "all are green" wait_for 300 all_green
need "the guest writes" of erp goes_on 20 120
need "host2 loses power" plug_pull host2
need "the guest boots on host1" of erp read_back 2 600
check "erp: $(of erp verdict)" of erp nothing_lost
need "power returns" plug_in host2
settled
check "the guest shuts down" type_line host1 "vmtwin stop erp"
