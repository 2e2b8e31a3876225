# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# Memory, processors, CD, disks and other changes of the definition, each typed on the host that does not have the VM: while it is off, while it
# runs, and across a live move and a power cut.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

host=$(vm_host)
typed() { job "$(other "$host")" "$@"; }
live() { quiet_on "$host" virsh dumpxml vm1; }
both_have() { on_both grep -qE -- "$1" "$store/data/vm1.xml"; } # PATTERN: in the saved definition, at once
neither_has() { on_both bash -c '! grep -qE -- "$1" "$2"' - "$1" "$store/data/vm1.xml"; }
is_refused() { # TEXT WORD...
	local before
	before=$(definition "$host")
	says fail "$1" typed "${@:2}" && are_equal "$before" "$(definition "$host")"
}
starts() {
	local reads
	reads=$(founds)
	typed start vm1 && read_back $((reads + 1)) 300
}
cd_is_whole() { on "$host" cmp /run/world/tools.iso "$(live | sed -n "s/.*file=.\(.*\.iso\).*/\1/p")"; }

head -c 3M /dev/urandom >"$world/tools.iso"
need "one host has a CD" on "$host" cp /run/world/tools.iso '/root/my tools.iso'
need "the other one has another file of that name" on "$(other "$host")" truncate -s 1M '/root/my tools.iso'

need "the VM is off" typed stop vm1
check "it moves while it is off" says 0 "is on $(other "$host") now, and stays off" job "$host" move vm1
host=$(other "$host")
check "... where it has never run" state_is "$host" PRIM
check "it gets a balloon" typed edit vm1 -- --edit --memballoon model=virtio
check "it gets room for processors" typed edit vm1 -- --edit --vcpus 1,maxvcpus=2
check "it gets more memory" says 0 'has 256.0 MiB of memory' typed set vm1 memory=256M
check "it gets a disk" typed add-disk vm1 16M
check "that grows by a size" says 0 'from 16.0 MiB to 24.0 MiB' typed grow-disk vm1 vdb +8M
check "it gets a drive with a CD" typed set vm1 'cd=/root/my tools.iso'
for pattern in "memballoon model='virtio'" '>262144</memory>' vm1-vdb.qcow2 'vmtwin-cd/my tools.iso'; do
	check "both copies have $pattern" both_have "$pattern"
done
check "it gets a third disk" typed add-disk vm1 8M
check "... and loses it" says 0 'set aside' typed remove-disk vm1 vdc --yes
check "... in both copies" neither_has vm1-vdc
need "it starts" starts
check "... where it was moved" vm_runs_on "$host"
check "the guest has the CD" cd_is_whole

check "memory shrinks at once" says 0 'has 200.0 MiB of memory' typed set vm1 memory=200M
check "... in the guest" says 0 '>204800</currentMemory>' live
check "and grows as far as it was started with" says 0 'has 256.0 MiB of memory' typed set vm1 memory=256M
check "a processor is plugged in" says 0 'has 2 processors' typed set vm1 processors=2
check "more waits for a restart" says 0 'gets 300.0 MiB of memory after `vmtwin restart vm1`' typed set vm1 memory = 300M
check "a dry run shows the difference" says 0 '^\+ *<title>web</title>$' typed edit vm1 --dry-run -- --edit --metadata title=web
check "... and changes nothing" neither_has '<title>'
check "a title is set" says 0 'vmtwin restart vm1' typed edit vm1 -- --edit --metadata 'title=<web> & co'
check "... as text" both_have '<title>&lt;web&gt; &amp; co</title>'

check "memory that no host has is refused" is_refused 'to spare' set vm1 memory=60T
need "only this host has a bridge" on "$host" ip link add br7 type bridge
check "a card on it is refused" is_refused "on $(other "$host"): .*br7" edit vm1 -- --add-device --network bridge=br7
need "an image outside of the unit" on "$host" truncate -s 8M /srv/outside.raw
check "it is refused as a disk" is_refused 'would not be mirrored; first copy' edit vm1 -- --add-device --disk /srv/outside.raw
check "... and as a CD" is_refused 'vmtwin set vm1 cd=/srv/outside.raw' edit vm1 -- --edit target=hda --disk /srv/outside.raw
check "an image that it has is refused" is_refused 'could not start then' edit vm1 -- --add-device --disk "$vm_dir/vm1.qcow2"
need "virsh accepts it" virsh_on "$host" attach-disk vm1 "$vm_dir/vm1.qcow2" vdz --subdriver qcow2 --config
check "... but status does not" wait_for 60 says 1 'disks vda and vdz both have' typed status
check "edit takes it out again" eval 'typed edit vm1 -- --remove-device --disk target=vdz && becomes_green'
check "another name is refused" is_refused 'vmtwin rename vm1 web' edit vm1 -- --edit --metadata name=web
check "virt-xml's refusal is shown" is_refused 'virt-xml: .*nonsense' edit vm1 -- --edit --memory nonsense=1
check "a CD that is not there is refused" is_refused '/root/none.iso cannot be read' set vm1 cd=/root/none.iso
check "a disk is no CD" is_refused 'uses .* already' set vm1 "cd=$vm_dir/vm1.qcow2"
check "a drive is no disk" is_refused 'is a drive' remove-disk vm1 hda --yes
check "a disk is not removed without a word" is_refused 'nothing was changed' remove-disk vm1 vdb

need "both are green" becomes_green
check "it moves live with its CD" typed move vm1 --live
host=$(other "$host")
check "the guest still has the CD" cd_is_whole
need "the second disk gets data" on_vdb 'write -P 7 0 64k'
check "it is unplugged" typed remove-disk vm1 vdb --yes
check "the guest has it no more" lacks vdb live
check "its image is listed" says 0 unused/vm1-vdb.qcow2 typed leftovers vm1
check "... with its data" on "$host" qemu-io -r -c 'read -q -P 7 0 64k' "$vm_dir/unused/vm1-vdb.qcow2"
check "it is taken back" says 0 "taken back as $vm_dir/vm1-vdb.qcow2" typed edit vm1 -- --add-device --disk "$vm_dir/unused/vm1-vdb.qcow2,target=vdb"
check "... so the definition names no leftover" eval 'both_have "$vm_dir/vm1-vdb.qcow2" && neither_has unused/'
need "it is removed again" typed remove-disk vm1 vdb --yes
check "the last disk stays" is_refused 'only disk' remove-disk vm1 vda --yes

reads=$(founds)
need "its host loses the power at once" lab power-cut "$lab_name" "$host"
host=$(other "$host")
need "the other one takes over" read_back $((reads + 1)) 300
check "the guest has its new size" says 0 '>307200</memory>' live
check "... its processors" says 0 '>2</vcpu>' live
check "... and its CD" cd_is_whole
need "both are green" becomes_green 200
need "only the VM's host has another CD" on "$host" cp /run/world/tools.iso /root/more.iso
check "that takes the first one's place" says 0 'my tools.iso is set aside' typed set vm1 cd=/root/more.iso
check "the guest has it" cd_is_whole
check "the CD is ejected" says 0 'is set aside' typed set vm1 cd=
check "the drive is empty" are_equal - "$(disk_of "$host" hda)"
check "... in both copies" neither_has '\.iso'
check "a CD is taken back" says 0 "has $vm_dir/vmtwin-cd/more.iso" typed set vm1 "cd=$vm_dir/unused/more.iso"
need "a snapshot has it" typed snapshot vm1
check "... so it is not set aside" lacks 'set aside' typed set vm1 cd=
check "nothing that the guest wrote is lost" nothing_lost
need "the VM is reverted" typed revert vm1 --yes
check "the guest has the snapshot's CD" cd_is_whole
