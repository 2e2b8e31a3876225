# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# What vmtwin has set aside is listed on either host, and is deleted by its name, unless something uses it.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

host=$(vm_host) to=$(second)
is_listed() { says 0 "^    '?$2'?\$" job "$1" leftovers; } # HOST NAME
is_deleted() { says 0 'is deleted' job "$1" leftovers --delete "$2" --yes && lacks "^    '?$2'?\$" job "$1" leftovers; } # HOST NAME
put_aside() { on "$1" bash -c 'mkdir -p "${1%/*}" && qemu-img create -q -f qcow2 "$1" 16M' - "$2"; } # HOST FILE

check "at first there is nothing" says 0 "$to has nothing set aside" job "$host" leftovers
old=$vm_dir/unused/old.qcow2
need "a file is set aside in the unit" put_aside "$host" "$old"
check "the other host lists it" is_listed "$to" "$old"
check "... once" are_equal 1 "$(job "$to" leftovers vm1 | grep -c old.qcow2)"
check "it is not deleted without a confirmation" says 1 'add --yes; nothing was changed' job "$to" leftovers --delete "$old"
need "the VM gets it as a disk" virsh_on "$host" attach-disk vm1 "$old" vdq --subdriver qcow2 --config
check "it is not deleted then" says 1 'disk vdq of the VM vm1 needs' job "$to" leftovers --delete "$old" --yes
need "the disk is detached" virsh_on "$host" detach-disk vm1 vdq --config
need "a program has it open" on "$host" bash -c 'setsid sleep 600 <"$1" >/dev/null 2>&1 & echo $! >/run/reader.pid' - "$old"
check "nor then" says 1 'is in use.*sleep' job "$to" leftovers --delete "$old" --yes
need "the program ends" on "$host" bash -c 'kill "$(</run/reader.pid)"'
check "now it is deleted" is_deleted "$to" "$old"
check "... on both hosts" wait_for 30 on "$to" test ! -e "$store/data/unused/old.qcow2"

for name in "$vm_dir/vm1.qcow2" "$host:$vm_dir" "$to:$store/data" "$to:$store" "$vm_dir/unused/.." "$vm_dir/unused/../vm1.qcow2"; do
	check "$name is no leftover" says 1 'nothing was changed' job "$to" leftovers --delete "$name" --yes
done

for path in "$store/replaced/20200101-000000" "$store/data.old-20200101-000000" "$store.fork-20200101-000000" \
	/var/lib/libvirt/qemu/save/vmtwin-set-aside/vm1/20200101-000000; do
	need "both hosts have $path" eval 'put_aside host1 "$path/0" && put_aside host2 "$path/0"'
	check "... the other host's is deleted" is_deleted "$host" "$to:$path"
	check "... not twice" says 1 'nothing was changed' job "$host" leftovers --delete "$to:$path" --yes
	check "... and this host's stays" is_listed "$to" "$host:$path"
done

former=${vm_dir%/*}.old
need "a former disk, as the guide leaves it" eval 'put_aside "$to" "$former/.vmtwin/vm1/data/disk" &&
	on "$to" bash -c "mkdir $former/vm1 && chattr +i $former/vm1"'
check "its store is deleted" is_deleted "$to" "$to:$former/.vmtwin/vm1"
check "... with the immutable directory" on "$to" test ! -e "$former/vm1"
check "the VM has run all the time" eval 'becomes_green && nothing_lost && are_equal 1 "$(boots)"'

need "the VM is known on both hosts" eval 'job "$host" move vm1 --restart && becomes_green && job "$host" move vm1 --restart && becomes_green'
said=$(job "$to" unprotect vm1)
advice=$(grep -o 'vmtwin leftovers --delete .*' <<<"$said")
need "unprotect says how to delete the old copy: $advice" test -n "$advice"
check "the copy that stays is no leftover" lacks "$host:$vm_dir\$" job "$host" leftovers
check "... but what its store has kept still is" is_listed "$to" "$host:$store/data.old-20200101-000000"
check "the advice works" on "$host" bash -c "$advice --yes"
check "... and leaves nothing there" on "$to" bash -c '! test -e "$1" && ! test -e "$2" && ! virsh dominfo vm1' - "$vm_dir" "$store"

need "the VM is protected and given back again" eval 'job "$host" protect vm1 && job "$host" unprotect vm1'
check "the old copy is listed" is_listed "$host" "$to:$vm_dir"
need "somebody goes on with it" on "$to" qemu-io -c 'write 0 512' "$vm_dir/vm1.qcow2"
check "then it is not deleted as an old one" says 1 'nothing was changed' on "$host" bash -c "$advice --yes"
