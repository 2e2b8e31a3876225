# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# vmtwin view --backup takes a file out of an older backup, while the running VM's images have other content. Backups, drills and restores
# of a VM that has a snapshot.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

# The guest does not use vdb. It gets a file system with one file.
put_file() { # TEXT
	mkdir -p "$world/tree" && echo "$1" >"$world/tree/letter" && mkfs.ext2 -q -F -d "$world/tree" "$world/fs.img" 2M >/dev/null &&
		on "$(vm_host)" cp /run/world/fs.img /srv/fs.img && on_vdb "write -s /srv/fs.img 0 2M" && on_vdb flush
}
letter_in() { # HOST [POINT]
	job "$1" view vm1 --backup "${@:2}" -- sh -c 'qemu-img convert -O raw vdb /srv/vdb.raw && debugfs -R "cat letter" /srv/vdb.raw' 2>/dev/null
}
# libvirt names the base by its absolute path.
overlay_by_libvirt() {
	virsh_on "$(vm_host)" snapshot-create-as vm1 --disk-only --no-metadata --diskspec vda,snapshot=no --diskspec "vdb,file=$vm_dir/top.qcow2" &&
		wait_for 30 is_saved "$(vm_host)"
}
merges_it() { virsh_on "$(vm_host)" blockcommit vm1 vdb --active --pivot && on "$(vm_host)" rm "$vm_dir/top.qcow2" && wait_for 30 is_saved "$(vm_host)"; }
has_no_reader() { denies quiet_on "$1" pgrep -a "$engine"; } # HOST
# Mounts are shared, as on a host with systemd.
letter_after_moves() { # HOST POINT
	on "$1" mount --make-rshared / && job "$1" view vm1 --backup "$2" -- sh -c 'for move in away back; do
		nsenter -m -t 1 vmtwin move vm1 >&2 || exit; done; qemu-img convert -U -O raw vdb /srv/vdb.raw && debugfs -R "cat letter" /srv/vdb.raw'
}

need "the VM gets a second disk" restarts_with ''
need "both are green" becomes_green
check "without a repository" says 1 'no backups are configured.*backup --init' job host1 view vm1 --backup -- true

for engine in borg restic; do
	use_engine $engine
	need "$engine: a file" put_file "old-$engine"
	need "$engine: it is below an overlay" overlay_by_libvirt
	back_up
	older=$point
	need "$engine: the live base gets other content" eval 'put_file "new-$engine" && merges_it'
	need "$engine: a snapshot" job host1 snapshot vm1
	need "$engine: a later file" put_file "newest-$engine"
	back_up
	for host in host1 host2; do check "$engine: the older file comes out on $host" says 0 "^old-$engine$" letter_in $host "$older"; done
	check "$engine: without a point, the newest one does" says 0 "^newest-$engine$" letter_in host1
	check "$engine: the backup's files are there too" says 0 '<name>vm1' job host1 view vm1 --backup -- cat vm1.xml
	for file in vdb "$vm_dir/x"; do
		check "$engine: $file cannot be written" says 1 'Read-only' job "$(vm_host)" view vm1 --backup -- touch "$file"
	done
	check "$engine: the command's exit code is passed on" says 7 '' job host1 view vm1 --backup -- sh -c 'exit 7'
	check "$engine: nothing goes on reading the repository" wait_for 10 has_no_reader host1
	check "$engine: the guest goes on" goes_on 5
	[ $engine = restic ] || need "$engine: the snapshot is deleted" job host1 snapshot vm1 --delete
done
check "the view outlasts a move away and back" says 0 "^old-$engine$" letter_after_moves "$(vm_host)" "$older"
check "an unknown point" says 1 19990101 job host1 view vm1 --backup 19990101T000000Z -- true
check "a command without --" says 64 'put -- before' job host1 view vm1 --backup ls

for source in '' --backup; do
	check "a drill ${source:-of the copy} starts a VM that has a snapshot" says 5 'unproven: ' job host1 drill vm1 $source --timeout 3
done
need "the backup becomes a new VM" job "$(vm_host)" restore vm1 --as copy
check "its snapshot is its own" job host1 revert copy --yes
check "... and does not name the original" lacks "$vm_dir/" on "$(vm_host)" cat /var/lib/libvirt/images/copy/copy.xml

saved_definition=$vm_dir/vmtwin-snapshot/definition.xml
need "the snapshot has a disk whose file is gone" on "$(vm_host)" sed -i.whole \
	"s|</devices>|<disk type='file'><source file='/srv/gone.iso'/><target dev='vdc'/><readonly/></disk>&|" "$saved_definition"
need "the VM is off" job host1 stop vm1
check "a revert is refused, and names the file to edit" says 1 "would not start from the snapshot.*gone.iso.*$saved_definition" job host1 revert vm1 --yes
reads=$(founds)
need "the VM starts as it was" eval 'job host1 start vm1 && read_back $((reads + 1))'
need "the snapshot is repaired" on "$(vm_host)" mv "$saved_definition.whole" "$saved_definition"

need "the snapshot is four days old" on "$(vm_host)" bash -c 'date -d "4 days ago" +%s >"$1/vmtwin-snapshot/time"' - "$vm_dir"
check "check warns of it" says 0 'warning.*snapshot of domain vm1: OLD.*--delete' eval 'job host1 check; :'
check "so does the list" says 0 'snapshot of vm1: OLD, made .*4 days ago' job host1 snapshot vm1 --list
check "$(verdict)" nothing_lost
host=$(vm_host)
need "the VM is off again" job host1 stop vm1
need "a person writes into the snapshot's image" on "$host" qemu-io -f raw -c 'write -q 0 4k' "$vm_dir/data.raw"
check "then a revert is refused" says 1 'data.raw has been written to since the snapshot' job host1 revert vm1 --yes
