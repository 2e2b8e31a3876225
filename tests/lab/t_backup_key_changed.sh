# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A disk's passphrase is changed on the VM's host only. The other host is not green, and the backup has the key that opens its disk.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

host=$(vm_host) key=5d0c1a52-7b1e-4c55-9a3e-000000000001
set_key() { on "$1" bash -c 'printf %s "$2" >/root/$2 && virsh -q secret-set-value "$1" --file /root/$2 --plain' - $key "$2"; } # HOST PHRASE
gets_encrypted_disk() {
	on_both virsh -q secret-define /run/world/secret.xml && set_key host1 first && set_key host2 first &&
		on "$host" qemu-img create -q -f luks --object secret,id=s,file=/root/first -o key-secret=s,iter-time=10,hash-alg=sha512 "$vm_dir/luks" 16M &&
		on "$host" virsh -q attach-device vm1 /run/world/disk.xml --config && job "$host" restart vm1
}
changes_passphrase() {
	local change=(qemu-img amend --object "secret,id=old,file=/root/first" --object "secret,id=new,file=/root/second" --image-opts)
	job "$host" stop vm1 && set_key "$host" second &&
		on "$host" "${change[@]}" "driver=luks,key-secret=old,file.filename=$vm_dir/luks" -o state=active,new-secret=new,iter-time=10 &&
		on "$host" "${change[@]}" "driver=luks,key-secret=new,file.filename=$vm_dir/luks" -o state=inactive,old-secret=old &&
		job "$host" start vm1 && becomes_mirrored
}
is_partial() { job host1 backup --list vm1 --json | json_says '.points[-1].partial'; }

echo "<secret private='yes'><uuid>$key</uuid></secret>" >"$world/secret.xml"
echo "<disk type='file'><driver name='qemu' type='raw' cache='none'/><source file='$vm_dir/luks'/><target dev='vdp' bus='virtio'/>
	<encryption format='luks'><secret type='passphrase' uuid='$key'/></encryption></disk>" >"$world/disk.xml"
need "the VM gets an encrypted disk" gets_encrypted_disk
check "both hosts are green with the same key" becomes_green
need "its passphrase is changed on its host" changes_passphrase
check "status says that the keys differ" is_named "has another value on $(other "$host") than on $host"
check "the VM is not moved there" says 1 'has another value' job "$host" move vm1 --restart
use_engine borg
back_up
check "the backup is whole" not is_partial
need "the other host gets the passphrase" set_key "$(other "$host")" second
check "then both are green" becomes_green
need "the VM and its key are lost" eval 'job host1 delete vm1 --yes && on_both virsh -q secret-undefine $key'
check "the backup can be restored" job "$host" restore vm1 --yes
check "... with the key of its disk" are_equal "$(printf second | base64)" "$(quiet_on "$host" cat "/etc/libvirt/secrets/$key.base64")"
