# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# seed: a copy that was brought by hand. Sourced by run.sh.

test_seed() {
	local seed=("$vmtwin" seed vm1 --unit-dir "$units") brought=$fs/brought store=$fs/images/.vmtwin/vm1 before other
	new_vm
	rm -rf "$vm_dir" "$brought"
	"$vmtwin" create vm1 --unit-dir "$units" --directory "$vm_dir" --hosts h2,h1 --good-host h1 --host h2 >/dev/null || { fail "no unit"; return; }
	refused 64 "give the unit and the directory" "${seed[@]}"
	refused 1 "does not exist" "${seed[@]}" "$brought"
	mkdir -p "$brought/sub"
	refused 1 "inside each other" "${seed[@]}" "$store"
	printf disk >"$brought/disk.qcow2"
	truncate -s 1G "$brought/sub/sparse"
	mknod "$brought/null" c 1 3
	refused 1 "device node" "${seed[@]}" "$brought"
	rm "$brought/null"
	exec 8<"$brought/disk.qcow2"
	refused 1 "disk.qcow2" "${seed[@]}" "$brought"
	exec 8<&-
	refused 1 "has no vm1.xml, so these may not be the VM's files" "${seed[@]}" "$brought" --move
	: >"$brought/sub/vm1.xml"
	refused 1 "but in $brought/sub; give that directory" "${seed[@]}" "$brought"
	mkdir "$brought/older" && : >"$brought/older/vm1.xml"
	refused 1 "but in 2 directories in it; give one of them" "${seed[@]}" "$brought"
	mv "$brought/sub/vm1.xml" "$brought"
	refused 1 "$brought/older/vm1.xml may define another VM or a backup" "${seed[@]}" "$brought" --move
	for other in vm2.xml vm10.xml; do
		rm -rf "$brought/older" && : >"$brought/$other"
		refused 1 "$brought/$other may define another VM" "${seed[@]}" "$brought" --move
		rm "$brought/$other"
	done
	head -c 24M /dev/zero >"$brought/big" && sync -f "$brought"
	ln "$brought/big" "$fs/yesterday" # --move would be refused
	refused 1 "free some space; nothing" "${seed[@]}" "$brought"
	rm "$fs/yesterday"
	mkdir "$brought"/{snapshots,checkpoints} && touch "$brought"/{snapshots,checkpoints}/monday.xml
	refused 1 "or add --move if that directory has this VM's files only" "${seed[@]}" "$brought"
	before=$(sha256sum "$store"/meta/slot*)
	expect 0 "was moved into the store. It counts as complete only when it has been compared" "${seed[@]}" "$brought" --move
	rm "$store/data/big"
	same "the files are there" disk "$(cat "$store/data/disk.qcow2")"
	same "the record is as it was" "$before" "$(sha256sum "$store"/meta/slot*)"
	same "nothing is left" "data meta" "$(find "$store" -mindepth 1 -maxdepth 1 -printf '%f\n' | sort | xargs)"
	# another one, from another file system: the copy that is here is incomplete, and still kept
	mkdir -p "$work/other/sub" && printf newer | tee "$work/other/vm1.xml" >"$work/other/disk.qcow2" && truncate -s 1G "$work/other/sub/sparse" || return
	expect 1 "was ended by signal 25 (File size limit" prlimit --fsize=1000000 --core=0 "${seed[@]}" "$work/other"
	expect 0 "is kept in $store/data.old-" "${seed[@]}" "$work/other" --move
	same "it is replaced" newer "$(cat "$store/data/disk.qcow2")"
	same "and kept" disk "$(cat "$store"/data.old-*/disk.qcow2)"
	same "sparse files stay sparse" 0 "$(stat -c %b "$store/data/sub/sparse")"
	same "the source is not touched" newer "$(cat "$work/other/disk.qcow2")"
	# killed before the exchange: the next run needs no source
	mkdir "$store/seed.new" && printf third >"$store/seed.new/disk.qcow2"
	exec 8<"$store/seed.new/disk.qcow2" # by a program that could still change it
	expect 1 "disk.qcow2; end it first" "${seed[@]}" "$brought"
	same "nothing is replaced" "newer third" "$(cat "$store/data/disk.qcow2") $(cat "$store/seed.new/disk.qcow2")"
	exec 8<&-
	expect 0 "the copy in $store/seed.new was accepted (the one of an earlier, interrupted run; the directory that you gave was not read)" "${seed[@]}" "$brought"
	same "the brought copy is used" third "$(cat "$store/data/disk.qcow2")"
	mkdir "$store/seed.new" # killed after the exchange
	expect 0 "had already brought its copy to $store/data; the directory that you gave was not read" "${seed[@]}" "$brought"
	same "it stays" third "$(cat "$store/data/disk.qcow2")"
	new_vm
	create --host h1 >/dev/null || { fail "no unit"; return; }
	mkdir "$brought" && printf old >"$brought/disk.qcow2"
	refused 1 "this host already has a complete copy" "${seed[@]}" "$brought"
	rm -rf "$brought"
	# while vmtwind runs the unit, it is stopped for a moment
	new_vm
	rm -rf "$vm_dir"
	"$vmtwin" create vm1 --unit-dir "$units" --directory "$vm_dir" --hosts h2,h1 --good-host h1 --host h2 >/dev/null || { fail "no unit"; return; }
	mkdir "$brought" && printf disk >"$brought/disk.qcow2"
	replay_start || return
	facts standing=paired
	refused 1 "this host already has a complete copy (paired)" "${seed[@]}" "$brought"
	facts standing=syncing
	expect 0 "vmtwin status vm1" "${seed[@]}" "$brought"
	same "it is started again" "explain explain stop start" "$(asked)"
	same "a directory that may be a wrong one stays" disk "$(cat "$brought/disk.qcow2")"
	expect 0 "note: there is no vm1.xml among the files" "${seed[@]}" "$brought"
	replay_stop
}

# Copying is the default: it takes a backup by hard links with other VMs in it, and the space of an interrupted run.
test_seed_copies() {
	local seed=("$vmtwin" seed vm1 --unit-dir "$units") store=$fs/images/.vmtwin/vm1 backup=$fs/brought kib
	prepare_seed
	ln "$backup/disk.qcow2" "$fs/yesterday"
	refused 1 "has a second name (hard link)" "${seed[@]}" "$backup" --move
	: >"$backup/vm2.xml"
	expect 0 "$backup stays as it is" "${seed[@]}" "$backup"
	same "the copy has one name" 1 "$(stat -c %h "$store/data/disk.qcow2")"
	head -c 1M /dev/urandom >"$backup/big"
	expect 1 "could not be copied" prlimit --fsize=65536 "${seed[@]}" "$backup"
	check "the partial copy is removed" test ! -e "$store/seed.part"
	sync -f "$fs" && kib=$(($(df --output=avail -k "$fs" | tail -n 1) * 2 / 5)) # there is room for it twice, not three times
	mkdir "$store/seed.part" && head -c $((kib < 24000 ? kib : 24000))K /dev/urandom | tee "$store/seed.part/big" >"$backup/big" && sync -f "$backup"
	expect 0 "the copy was accepted" "${seed[@]}" "$backup"
	same "the copy is whole" "" "$(cmp "$backup/big" "$store/data/big" 2>&1)"
	rm -rf "$backup" "$fs/yesterday" "$store/data/big"
}

# What is kept for somebody is copied, and what another unit has is refused.
test_seed_kept_copies() {
	local seed=("$vmtwin" seed vm1 --unit-dir "$units") store=$fs/images/.vmtwin/vm1 branch
	new_vm
	rm -rf "$vm_dir"
	"$vmtwin" create vm1 --unit-dir "$units" --directory "$vm_dir" --hosts h2,h1 --good-host h1 --host h2 >/dev/null || { fail "no unit"; return; }
	sed "s,$store,$fs/images/.vmtwin/vm2,; s,$vm_dir,$fs/images/vm2,; s/vm1/vm2/" "$units/vm1.conf" >"$units/vm2.conf"
	mkdir -p "$fs/images/.vmtwin/vm2/data" "$fs/images/vm2" || return
	printf other | tee "$fs/images/.vmtwin/vm2/data/disk.qcow2" >"$fs/images/vm2/disk.qcow2"
	refused 1 "overlaps with the directories of unit 'vm2'" "${seed[@]}" "$fs/images/.vmtwin/vm2/data"
	refused 1 "overlaps with the directories of unit 'vm2'" "${seed[@]}" "$fs/images/vm2"
	for branch in "$store.fork-20260131-030000" "$fs/images/.vmtwin/vm2.fork-20260131-030000"; do
		mkdir -p "$branch/data" && printf kept | tee "$branch/data/vm1.xml" >"$branch/data/disk.qcow2"
		expect 0 "$branch/data stays as it is" "${seed[@]}" "$branch/data" --move
		same "the copy is used" kept "$(cat "$store/data/disk.qcow2")"
		same "the branch stays" kept "$(cat "$branch/data/disk.qcow2")"
	done
	rm -rf "$units/vm2.conf" "$fs/images/vm2" "$fs"/images/.vmtwin/vm2*
}

prepare_seed() {
	new_vm
	rm -rf "$vm_dir" "$fs/brought"
	"$vmtwin" create vm1 --unit-dir "$units" --directory "$vm_dir" --hosts h2,h1 --good-host h1 --host h2 >/dev/null
	printf half >"$data/disk.qcow2"
	mkdir "$fs/brought" && printf disk | tee "$fs/brought/vm1.xml" >"$fs/brought/disk.qcow2"
}

# Neither copy is lost, the unit could start at any moment, and the next run ends it, unless it had ended.
killed_in_seed() {
	[ "$(find "$fs" -name disk.qcow2 -exec cat {} + | sed 's/halfdisk/diskhalf/')" = diskhalf ] || fail "seed killed at $1: a copy is lost"
	[ -d "$data" ] || fail "seed killed at $1: the unit has no data directory"
	if [ -e "$fs/brought" ] || [ -e "$data/../seed.new" ]; then
		expect 0 "It counts as complete only when" "$vmtwin" seed vm1 --unit-dir "$units" "$fs/brought" --move
	fi
	same "data after kill at $1" disk "$(cat "$data/disk.qcow2")"
	same "the other one after kill at $1" half "$(cat "$data"/../data.old-*/disk.qcow2)"
}

test_seed_killed() {
	command -v strace >/dev/null || { skip "killed at each step: no strace"; return; }
	at_each_step prepare_seed killed_in_seed "$vmtwin" seed vm1 --unit-dir "$units" "$fs/brought" --move
}
