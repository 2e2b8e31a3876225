# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A backup has the keys and the settings of its VM, or is shown as partial. Keys go only into an encrypted repository.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

host=$(vm_host) key=5d0c1a52-7b1e-4c55-9a3e-000000000001 phrase=only-for-this-test
encoded=$(printf %s $phrase | base64)
attach() { on "$(vm_host)" bash -c 'virsh -q attach-device vm1 /dev/stdin --config <<<"$1"' - "$1"; } # XML
gets_key() {
	on_both bash -c 'virsh -q secret-define /dev/stdin <<<"<secret private=\"yes\"><uuid>$1</uuid></secret>" &&
		printf %s "$2" >/root/phrase && virsh -q secret-set-value "$1" --file /root/phrase --plain' - $key $phrase
}
gets_encrypted_disk() {
	gets_key && on "$host" qemu-img create -q -f luks --object secret,id=s,file=/root/phrase -o key-secret=s,iter-time=10,hash-alg=sha512 "$vm_dir/luks" 16M &&
		attach "<disk type='file'><driver name='qemu' type='raw' cache='none'/><source file='$vm_dir/luks'/><target dev='vdp' bus='virtio'/>
			<encryption format='luks'><secret type='passphrase' uuid='$key'/></encryption></disk>" && job "$host" restart vm1
}
is_partial() { job host1 backup --list vm1 --json | json_says ".points[-1].partial == $1"; } # true|false
has_key() { are_equal "$encoded" "$(quiet_on "$1" cat "/etc/libvirt/secrets/$key.base64")"; } # HOST

need "the VM gets an encrypted disk" gets_encrypted_disk
need "... and settings" job "$host" set vm1 restarts=7 on_guest_shutdown=stay_off prefer="$host"
need "green" becomes_green

repository=$nas/plain
need "a repository without encryption" eval 'nas_begins && on_both bash -c "umask 077; echo unused >/etc/vmtwin/backup.password" && by_hand host1 "borg init --encryption=none"'
configure "borg = $repository" "environment = BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes"
check "the backup is partial" says 0 'partial: the secret of' job "$host" backup vm1
check "... in the list" is_partial true
check "... and has no key" lacks secrets.json by_hand host1 "BORG_UNKNOWN_UNENCRYPTED_REPO_ACCESS_IS_OK=yes borg list ::$(points | tail -n 1)"

for engine in borg restic; do
	use_engine $engine
	back_up
	check "$engine: the backup is whole" is_partial false
	check "$engine: no key is left beside it" denies on "$(second)" grep -rlF "$encoded" /run/vmtwin /var/cache/vmtwin
	need "$engine: the VM and its key are lost" eval 'job host1 delete vm1 --yes && on_both virsh -q secret-undefine $key'
	reads=$(founds)
	need "$engine: it is restored" says 0 'has its old settings' job "$host" restore vm1 --yes
	check "$engine: it runs" read_back $((reads + 1))
	check "$engine: both hosts have the key" eval 'has_key host1 && has_key host2 && becomes_green'
	check "$engine: it has its settings" says 0 'restarts = 7.*on_guest_shutdown = stay_off' on "$(second)" bash -c 'xargs </etc/vmtwin/units/vm1.conf'
	check "$engine: ... but none that names a host" lacks prefer on "$host" cat /etc/vmtwin/units/vm1.conf
done

need "a server for a disk" on host1 bash -c 'truncate -s 16M /srv/disk && qemu-nbd --fork --persistent --shared=8 --format=raw /srv/disk >/dev/null 2>&1'
need "the VM gets that disk" attach "<disk type='network'><driver name='qemu' type='raw' cache='none'/>
	<source protocol='nbd'><host name='host1'/></source><target dev='vdq' bus='virtio'/></disk>"
need "... and is restarted" job "$host" restart vm1
check "the backup names it" says 0 'partial: disk vdq is not in the unit' job "$host" backup vm1
check "status shows that" says 0 'PARTIAL: disk vdq' with_line . job "$(second)" status
configure "restic = $repository" "skip_disks = vm1/vdq"
back_up
check "until the disk is excluded" eval 'is_partial false && lacks PARTIAL with_line backup job "$(second)" status'
