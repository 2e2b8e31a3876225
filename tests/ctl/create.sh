# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# create and destroy: nothing in use is taken, what each host gets, what half-made states lead to. Sourced by run.sh.

# hold COMMAND...: it takes something and then becomes sleep, which holds that until let_go; its pid is in $held
hold() {
	"$@" &
	held=$!
	holders+=("$held")
	wait_for 60 grep -qx sleep "/proc/$held/comm" || fail "$*: it holds nothing"
}
let_go() {
	kill -9 "$held" 2>/dev/null
	wait "$held" 2>/dev/null
}

test_in_use() {
	new_vm
	hold bash -c "exec sleep infinity <'$vm_dir/disk.qcow2'"
	refused 1 "process $held (sleep) has open: $vm_dir/disk.qcow2" create --host h1
	let_go
	hold bash -c "cd '$vm_dir/sub' && exec sleep infinity"
	refused 1 "process $held (sleep) has its working directory there" create --host h1
	let_go
	mkdir "$work/other"
	hold unshare --mount bash -c "mount --bind '$vm_dir' '$work/other' && exec sleep infinity <'$work/other/disk.qcow2'"
	refused 1 "process $held (sleep) has open" create --host h1
	let_go
	truncate -s 1M "$vm_dir/raw"
	local loop
	if loop=$(losetup -f --show "$vm_dir/raw" 2>/dev/null); then
		refused 1 "losetup -d $loop" create --host h1
		losetup -d "$loop"
	else
		skip "no loop device"
	fi
	mount -t tmpfs none "$vm_dir/sub"
	refused 1 "is mounted inside" create --host h1
	umount "$vm_dir/sub"
	mount --bind "$vm_dir" "$vm_dir"
	refused 1 "is a mount point" create --host h1
	umount "$vm_dir"
	expect 0 "was created on h1" create --host h1
}

test_good_host() {
	new_vm
	local before
	chmod 770 "$vm_dir"
	# Others can enter the directory afterwards, so they lose their rights to the files.
	before=$(cd "$vm_dir" && find . -mindepth 1 -printf '%p %y %u %g %m %s\n' | sed 's/ 644 / 640 /; s/ 755 / 751 /' | sort)
	expect 0 "the directory now belongs to root and has mode 0751," create --host h1
	same "files in the store" "$before" "$(cd "$data" && find . -mindepth 1 -printf '%p %y %u %g %m %s\n' | sort)"
	check "directory is empty" says_nothing ls -A "$vm_dir"
	same "the directory is root's" "0:34 751 0:34 751" "$(stat -c '%u:%g %a' "$vm_dir" "$data" | xargs)"
	same "the store is root's" "700 700" "$(stat -c %a "$fs/images/.vmtwin" "$fs/images/.vmtwin/vm1" | xargs)"
	if lsattr -d "$vm_dir" 2>/dev/null | cut -d' ' -f1 | grep -q i; then
		expect 1 "" touch "$vm_dir/stray"
	else
		skip "no immutable directories here"
	fi
	local slot=$fs/images/.vmtwin/vm1/meta/slot1
	same "metadata slots" "4096 4096" "$(stat -c %s "$fs"/images/.vmtwin/vm1/meta/slot? | xargs)"
	same "standing solo" 4 "$(byte_at "$slot" 52)"
	same "one era" 1 "$(byte_at "$slot" 74)"
	same "era 1" 1 "$(byte_at "$slot" 78)"
	same "writer is slot 0, h1" 0 "$(byte_at "$slot" 102)"
	same "member is h1 alone" 1 "$(byte_at "$slot" 103)"
	same "unit file" "hosts = h2 h1" "$(grep ^hosts "$units/vm1.conf")"
	expect 0 "was removed from this host" destroy
	same "all is back" "$before" "$(cd "$vm_dir" && find . -mindepth 1 -printf '%p %y %u %g %m %s\n' | sort)"
	check "no unit file" says_nothing ls -A "$units"
	same "metadata kept" 1 "$(find "$fs/images/.vmtwin/vm1" -name 'meta.old-*' | wc -l)"
	chown 12 "$vm_dir/vm1.xml"
	expect 0 "the VM's files are now in $data" create --host h1 --port 7791
	same "other port" "port = 7791" "$(grep ^port "$units/vm1.conf")"
	expect 0 "was removed from this host" destroy
	expect 0 "\`chown root:root $data/vm1.xml\`" create --host h1
}

test_second_host() {
	new_vm
	refused 1 "contains 3 files" create --host h2
	rm -rf "$vm_dir"
	expect 0 "until the files are copied from h1" create --host h2
	local slot=$fs/images/.vmtwin/vm1/meta/slot1
	same "standing syncing" 1 "$(byte_at "$slot" 52)"
	same "no era" 0 "$(byte_at "$slot" 74)"
	same "unit not known" 0 "$(byte_at "$slot" 20)"
	check "store empty" says_nothing ls -A "$data"
	check "directory made" says_nothing ls -A "$vm_dir"
	expect 0 "was removed" destroy
	expect 0 "was created on h2" create --host h2
	mkdir "$data/x" && chattr -i "$vm_dir"
	refused 1 "an incomplete copy" destroy
	mkdir "$vm_dir/y"
	refused 1 "contains files, although the VM's files are in" destroy
	rmdir "$vm_dir/y"
	hold flock -F -n "$fs/images/.vmtwin/vm1/meta" sleep infinity
	refused 1 "a worker of this unit is still running" destroy --force
	let_go
	expect 0 "was removed" destroy --force
	mkdir "$fs/big"
	rmdir "$vm_dir/x" "$vm_dir"
	expect 0 "was created on h2" create --host h2 --store "$fs/big/store"
	same "given store" "data meta" "$(cd "$fs/big/store" && echo *)"
}

# resynchronised links|copied: this host's copy is consistent, then half overwritten
resynchronised() {
	new_vm
	create --host h1 >/dev/null
	if [ "$1" = copied ]; then
		mkdir "$data/../before"
		cp -a "$data" "$data/../before/data"
	fi
	"$build/tests/resync-begins" "$fs/images/.vmtwin/vm1" "$1" || fail "no older copy ($1)"
}

# Two copies of the files: the consistent one is given back, and the other one stays.
test_destroy_older() {
	local kept=$fs/images/.vmtwin/vm1
	resynchronised copied
	printf 'half' >"$data/disk.qcow2"
	refused 1 "add --force, which gives back those from before the resynchronisation" destroy
	refused 1 "must be older or incomplete" destroy --force --copy newest
	expect 0 "from before the resynchronisation, last written 2023-11-14" destroy --force
	same "the older copy" disk "$(cat "$vm_dir/disk.qcow2")"
	same "the incomplete one" half "$(cat "$kept"/data.old-*/disk.qcow2)"
	same "nothing is left for a later unit to delete" "" "$(cd "$kept" && ls -d before* 2>/dev/null)"
	resynchronised copied
	printf 'half' >"$data/disk.qcow2"
	expect 0 "these files are incomplete" destroy --force --copy incomplete
	same "the incomplete copy" half "$(cat "$vm_dir/disk.qcow2")"
	same "the older one" disk "$(cat "$kept"/data.old-*/disk.qcow2)"
	# without reflinks they share their files
	resynchronised links
	refused 1 "only one of two copies can be given back; add --copy older" destroy --force
	truncate -s 9 "$data/disk.qcow2"
	expect 0 "from before the resynchronisation" destroy --force --copy older
	same "its length" 4 "$(stat -c %s "$vm_dir/disk.qcow2")"
	same "its links" 1 "$(stat -c %h "$vm_dir/disk.qcow2")"
	same "only the metadata is left" "" "$(find "$kept" -mindepth 1 -maxdepth 1 ! -name 'meta.old-*')"
	# which one counts is not known
	resynchronised copied
	printf 'half' >"$data/disk.qcow2"
	for slot in 0 1; do printf 'x' | dd of="$kept/meta/slot$slot" bs=1 seek=60 conv=notrunc status=none; done
	refused 1 "its metadata does not say whether that has ended" destroy --force
	expect 0 "was removed" destroy --force --copy older
	same "the one that was asked for" disk "$(cat "$vm_dir/disk.qcow2")"
	# the record of the resynchronisation is damaged, the one before it is not
	resynchronised copied
	printf 'half' >"$data/disk.qcow2"
	printf 'x' | dd of="$kept/meta/slot0" bs=1 seek=60 conv=notrunc status=none
	refused 1 "an incomplete copy" destroy
	expect 0 "from before the resynchronisation" destroy --force
	same "the older copy, by one record" disk "$(cat "$vm_dir/disk.qcow2")"
	# the worker has deleted the older copy, because the disk was full
	resynchronised copied
	rm -r "$kept/before"
	refused 1 "add --force; nothing was changed" destroy
	refused 1 "there is only one copy" destroy --force --copy older
	expect 0 "these files are incomplete" destroy --force
	# it can't be used
	resynchronised copied
	echo x >"$kept/before/about"
	refused 1 "cannot be used: before/about is damaged; correct that, or add --copy incomplete" destroy --force
	expect 0 "these files are incomplete" destroy --force --copy incomplete
	same "it is kept all the same" disk "$(cat "$kept"/data.old-*/disk.qcow2)"
	new_vm
	create --host h1 >/dev/null
	refused 1 "there is only one copy" destroy --force --copy older
}

# On a terminal, create offers to save libvirt's definition of the VM.
test_definition() {
	local asked="Save libvirt's definition of 'test' there now?" answer
	local -a create=(env LIBVIRT_DEFAULT_URI=test:///default "$vmtwin" create vm1 --unit-dir "$units" --directory "$vm_dir" --hosts "h2,h1"
		--good-host h1 --host h1 --domain test)
	if [ ! -x /usr/bin/virsh ] || ! command -v script >/dev/null; then
		skip "no virsh, or no script"
		return
	fi
	for answer in "" y; do
		new_vm
		expect 0 "$asked" typed "$answer" "${create[@]}"
		same "the definition, for root alone" "<name>test</name> 600" "$(grep -o '<name>test</name>' "$data/test.xml") $(stat -c %a "$data/test.xml")"
	done
	new_vm
	expect 0 "there is no test.xml among the files" typed n "${create[@]}"
	same "no definition" "" "$(find "$data" -name "test*")"
	new_vm
	answer=$("${create[@]}" 2>&1)
	if [[ $answer = *"there is no test.xml among the files"* && $answer != *"$asked"* ]]; then pass; else fail "a script is asked, or not told: $answer"; fi
}

test_strange_states() {
	new_vm
	mkdir -p "$data"
	refused 1 "exists without metadata" create --host h1
	rm -rf "$fs/images/.vmtwin"
	expect 0 "was created on h1" create --host h1
	mv "$units/vm1.conf" "$work/conf"
	refused 1 "files are in $data; to finish it, repeat this command with --good-host h2" create --host h2
	chattr -i "$vm_dir" 2>/dev/null
	: >"$vm_dir/stray"
	refused 1 "contains files again" create --host h1
	rm "$vm_dir/stray"
	cp "$fs/images/.vmtwin/vm1/meta/slot1" "$work/slot1"
	printf 'x' | dd of="$fs/images/.vmtwin/vm1/meta/slot1" bs=1 seek=60 conv=notrunc status=none
	refused 1 "in use, but its unit file is missing" create --host h1
	printf 'x' | dd of="$fs/images/.vmtwin/vm1/meta/slot0" bs=1 seek=60 conv=notrunc status=none
	refused 1 "both metadata slots" create --host h1
	mv "$work/conf" "$units/vm1.conf"
	refused 1 "both metadata slots" destroy
	expect 0 "was removed" destroy --force
	same "files back" "disk" "$(cat "$vm_dir/disk.qcow2")"
}
