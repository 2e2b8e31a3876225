# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by t_promise.sh
# What administrators do. act_NAME does it, with the VM on $host, the other one $second, and $n for new names. cause[NAME] is what status
# must say then; without one the pair must stay green. undo_NAME takes it back on $host, where the VM runs by then, if the definition from
# before is not enough.

declare -A cause
outside=/var/lib/libvirt/images
disk_xml() { echo "<disk type='file'><driver name='qemu' type='qcow2' cache='none'/><source file='$1'/><target dev='vdp' bus='virtio'/>${2:-}</disk>"; }
image() { on "$host" qemu-img create -q -f qcow2 "$@" 16M; }
nic() { add_device "$host" "<interface type='$1'><source $1='$2'/><model type='virtio'/>${3:-}</interface>" --config; } # TYPE NAME [MORE]
on_both() { on host1 "$@" && on host2 "$@"; }
network() { # HOST
	define_object "$1" net "<network><name>net$n</name><forward mode='bridge'/><bridge name='br$n'/></network>"
}
start_network() { on "$1" bash -c 'virsh -q net-start "$1" && virsh -q net-autostart "$1"' - "net$n"; } # HOST

# ---- the definition ------------------------------------------------------------------------------------------------

act_more_memory() { virsh_on "$host" setmaxmem vm1 256M --config; }
act_cd_on_one_host() {
	on "$host" truncate -s 1M "/srv/cd$n.iso" &&
		redefine "$host" "s|</devices>|<disk type='file' device='cdrom'><source file='/srv/cd$n.iso'/><target dev='hdc'/></disk>&|"
}
cause[initrd_on_one_host]='initrd of domain vm1: /srv/boot[0-9]*/initrd is not on'
act_initrd_on_one_host() {
	local initrd
	initrd=$(definition "$host" | sed -n 's|.*<initrd>\(.*\)</initrd>|\1|p')
	on "$host" install -D -m 644 "$initrd" "/srv/boot$n/initrd" && redefine "$host" "s|<initrd>[^<]*|<initrd>/srv/boot$n/initrd|"
}
cause[log_on_one_host]='/srv/log[0-9]* is not on'
act_log_on_one_host() {
	on "$host" mkdir "/srv/log$n" && redefine "$host" "s|</devices>|<serial type='file'><source path='/srv/log$n/line'/></serial>&|"
}

# ---- the disks -----------------------------------------------------------------------------------------------------

act_snapshot() { virsh_on "$host" snapshot-create-as vm1 "s$n" --disk-only --no-metadata --diskspec "vda,file=$vm_dir/s$n.qcow2"; }
undo_snapshot() { virsh_on "$host" blockcommit vm1 vda --active --shallow --pivot --wait && on "$host" rm "$vm_dir/s$n.qcow2"; }
act_new_disk() { image "$vm_dir/d$n" && add_device "$host" "$(disk_xml "$vm_dir/d$n")" --persistent; }
cause[disk_for_now]='the VM would come back without it'
act_disk_for_now() { image "$vm_dir/d$n" && add_device "$host" "$(disk_xml "$vm_dir/d$n")" --live; }
cause[overlay_outside]='disk vda of domain vm1 is not mirrored'
act_overlay_outside() { virsh_on "$host" snapshot-create-as vm1 backup --disk-only --no-metadata --diskspec "vda,file=$outside/o$n"; }
cause[copy_outside]='disk vda of domain vm1 is not mirrored'
act_copy_outside() { virsh_on "$host" blockcopy vm1 vda --dest "$outside/c$n" --format qcow2 --transient-job --wait --pivot; }
cause[disk_outside]='disk vdp of domain vm1 is not mirrored'
act_disk_outside() { image "$outside/d$n" && add_device "$host" "$(disk_xml "$outside/d$n")" --persistent; }
cause[disk_for_next_start]='disk vdp of domain vm1 is not mirrored'
act_disk_for_next_start() { image "$outside/d$n" && add_device "$host" "$(disk_xml "$outside/d$n")" --config; }
cause[backing_outside]='backing file of disk vdp of domain vm1 is not mirrored'
act_backing_outside() {
	image "$outside/b$n" && image -b "$outside/b$n" -F qcow2 "$vm_dir/d$n" && add_device "$host" "$(disk_xml "$vm_dir/d$n")" --persistent
}
cause[data_file_outside]='data file of disk vdp of domain vm1 is not mirrored'
act_data_file_outside() {
	image -o "data_file=$outside/r$n" "$vm_dir/d$n" && on "$host" chmod 666 "$outside/r$n" &&
		add_device "$host" "$(disk_xml "$vm_dir/d$n")" --persistent
}

# ---- either host ---------------------------------------------------------------------------------------------------

act_restart_libvirt() { on "host$((RANDOM % 2 + 1))" bash -c 'kill -KILL "$(cat /run/lab/libvirtd.pid)"'; }
cause[bridge_on_one_host]='br[0-9]* is not on'
act_bridge_on_one_host() { on "$host" ip link add "br$n" type bridge && nic bridge "br$n"; }
cause[bridge_deleted]='br[0-9]* is not on'
act_bridge_deleted() { on_both ip link add "br$n" type bridge && nic bridge "br$n" && judged "$host" && on "$second" ip link delete "br$n"; }
cause[network_on_one_host]='net[0-9]* is not on'
act_network_on_one_host() { on_both ip link add "br$n" type bridge && network "$host" && start_network "$host" && nic network "net$n"; }
cause[network_inactive]='net[0-9]* is not active on'
act_network_inactive() {
	on_both ip link add "br$n" type bridge && network host1 && network host2 && start_network "$host" && nic network "net$n"
}
cause[filter_on_one_host]='network filter of domain vm1: f[0-9]* is not on'
act_filter_on_one_host() {
	on_both ip link add "br$n" type bridge && define_object "$host" nwfilter "<filter name='f$n'/>" && nic bridge "br$n" "<filterref filter='f$n'/>"
}
cause[secret_on_one_host]="secret of domain vm1: .* is not on"
act_secret_on_one_host() {
	local uuid
	uuid=5d0c1a52-7b1e-4c55-9a3e-$(printf %012d "$n")
	on "$host" bash -c 'printf only-for-this-test >/root/phrase &&
		qemu-img create -q -f luks --object secret,id=s,file=/root/phrase -o key-secret=s,iter-time=10,hash-alg=sha512 "$1" 16M' - "$vm_dir/l$n" &&
		define_object "$host" secret "<secret private='yes'><uuid>$uuid</uuid></secret>" &&
		virsh_on "$host" secret-set-value "$uuid" --file /root/phrase --plain &&
		add_device "$host" "$(disk_xml "$vm_dir/l$n" "<encryption format='luks'><secret type='passphrase' uuid='$uuid'/></encryption>" |
			sed s/qcow2/raw/)" --persistent
}
cause[pool_on_one_host]='storage pool of domain vm1: p[0-9]* is not on'
act_pool_on_one_host() {
	on "$host" bash -c 'mkdir "$1" && truncate -s 1M "$1/tools"' - "/srv/p$n" &&
		define_object "$host" pool "<pool type='dir'><name>p$n</name><target><path>/srv/p$n</path></target></pool>" &&
		on "$host" bash -c 'virsh -q pool-start "$1" && virsh -q pool-autostart "$1"' - "p$n" &&
		add_device "$host" "<disk type='volume'><source pool='p$n' volume='tools'/><target dev='vdp'/><readonly/></disk>" --config
}

# ---- the cluster ---------------------------------------------------------------------------------------------------

cause[ban]='vm1 is banned from'
act_ban() { pcs_on "$host" resource ban vm1 "$second"; }
cause[constraint]='a constraint keeps vm1-mirror-clone off'
act_constraint() { pcs_on "$host" constraint location vm1-mirror-clone rule role=Promoted score=-INFINITY '#uname' eq "$second"; }
cause[standby]='is in standby'
act_standby() { pcs_on "$host" node standby "$second"; }
cause[maintenance]='maintenance mode'
act_maintenance() { maintenance true; }
cause[host_maintenance]='host. is in maintenance mode'
act_host_maintenance() { pcs_on "$host" node maintenance "$host"; }
cause[unmanaged]='vm1 is not managed'
act_unmanaged() { pcs_on "$host" resource unmanage vm1; }
cause[fencing_off]='stonith-enabled = false'
act_fencing_off() { pcs_on "$host" property set stonith-enabled=false; }
cause[device_disabled]='the device power-host. is disabled'
act_device_disabled() { pcs_on "$host" stonith disable "power-$host"; }
act_group() { add_address "$host" && pcs_on "$host" constraint location vip prefers "$host=1" && settled "$host" && pcs_on "$host" resource group add svc vip vm1; }
undo_group() { pcs_on "$host" resource ungroup svc && pcs_on "$host" resource delete vip; }
cause[address_banned]='it needs vip, but vip is banned from'
act_address_banned() {
	add_address "$host" && pcs_on "$host" resource ban vip "$second" && settled "$host" && pcs_on "$host" constraint colocation add vm1 with vip
}
undo_address_banned() { pcs_on "$host" constraint colocation remove vm1 vip && pcs_on "$host" resource delete vip; }
