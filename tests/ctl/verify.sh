# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# verify. Sourced by run.sh.

# compared KEY=VALUE...: how a comparison ends, with what it says else
compared() {
	printf '%s\n' "$@" rc=0 state=done host=h1 peer=h2 repair=1 bytes=8000000000 done=8000000000 names=12 found=0 listed=0 next=0 \
		>"$replay_dir/verify-look.1000000000"
}

# What to do next depends on what was found.
next_steps() {
	one_found() { # KEY=VALUE... of the only difference
		compared found=1 listed=1
		printf '%s\n' rc=0 host=h1 peer=h2 next=1 f0.file=disk.raw "$@" >"$replay_dir/verify-look.0"
	}
	advice() { "$vmtwin" verify vm1 | grep -o 'vmtwin [a-z-]*\|Move the VM to h2' | xargs; }
	one_found f0.kind=content f0.from=0 f0.to=1 f0.repaired=1
	check "everything was repaired" lacks 'vmtwin [a-z-]*|Move the VM to h2' with_line disk.raw "$vmtwin" verify vm1
	one_found f0.kind=attributes f0.differs=mode f0.repaired=0
	same "attributes differ" "vmtwin discard-fork" "$(advice)"
	# the other copy may have the only good bytes
	one_found f0.kind=unread f0.from=0 f0.to=65536 f0.repaired=0
	same "this host cannot read" "Move the VM to h2" "$(advice)"
}

test_verify() {
	local verify=("$vmtwin" verify vm1) pid
	new_vm
	ip link set lo up 2>/dev/null
	expect 3 "systemctl start vmtwind" "${verify[@]}"
	expect 64 "which unit?" "$vmtwin" verify --repair
	expect 64 "exclude each other" "${verify[@]}" --repair --list
	expect 1 "run this as root" setpriv --reuid 65534 --clear-groups "${verify[@]}"
	replay_start || return
	printf 'rc=-66\ntext=unit vm1: h1 does not have the VM\n' >"$replay_dir/verify"
	expect 5 "h1 does not have the VM" "${verify[@]}"
	printf 'rc=-2\ntext=unit vm1 is not started on this host\n' >"$replay_dir/verify"
	expect 4 "not started" "${verify[@]}"
	printf 'rc=0\n' | tee "$replay_dir/verify" >"$replay_dir/verify-stop"
	compared
	expect 0 "unit vm1: both copies are the same on h1 and h2 (8.0 GB, 12 names)" "${verify[@]}"
	compared state=ended 'why=the connection to h2 ended' done=1000000
	expect 1 "not all was compared: the connection to h2 ended" "${verify[@]}"
	compared found=4 listed=3 kept-in=/store/replaced/20260131-030000
	printf '%s\n' rc=0 host=h1 peer=h2 next=3 f0.kind=content f0.file=disk.raw f0.from=4096 f0.to=4097 f0.repaired=1 f0.kept=1 \
		f1.kind=missing 'f1.file=say "no"' f1.repaired=0 f2.kind=unreadable f2.file=b f2.from=0 f2.to=65536 f2.repaired=0 \
		'f2.error=Input/output error' >"$replay_dir/verify-look.0"
	expect 2 "unit vm1: 4 differences between h1 and h2" "${verify[@]}" --repair
	expect 2 "disk.raw, offset 4096, length 1: the content differs; repaired, the replaced bytes are in file 1" "${verify[@]}" --repair
	expect 2 'say "no": missing on h2' "${verify[@]}" --repair
	expect 2 "b, offset 0, length 65536: cannot be read on h2: Input/output error" "${verify[@]}" --repair
	expect 2 "and 1 more, which were not repaired" "${verify[@]}" --repair
	expect 2 "h2 received the bytes of h1, because the VM reads those" "${verify[@]}" --repair
	expect 2 "vmtwin verify vm1 --delete 20260131-030000" "${verify[@]}" --repair
	if command -v jq >/dev/null; then
		same "json" 'vm1 true 4 3 disk.raw 4096 true say "no" null' "$("${verify[@]}" --json | jq -r '[.unit, .complete, .found,
			(.differences | length), .differences[0].file, .differences[0].from, .differences[0].repaired, .differences[1].file,
			.differences[1].from] | map(tostring) | join(" ")')"
	else
		skip "no jq"
	fi
	next_steps
	compared state=running done=4000000000
	forget_asked
	"${verify[@]}" >"$work/stopped" 2>&1 &
	pid=$!
	wait_for 60 was_asked verify-look
	kill -TERM $pid
	wait_for 60 was_asked verify-stop
	compared state=ended 'why=it was stopped' done=4000000000
	wait $pid
	same "the exit code after a signal" 1 $?
	same "the worker is told" 1 "$(asked | tr ' ' '\n' | grep -c verify-stop)"
	expect 0 "it was stopped" cat "$work/stopped"
	replay_stop
}

test_replaced() {
	local verify=("$vmtwin" verify vm1 --unit-dir "$units") dir=$fs/images/.vmtwin/vm1/replaced
	new_vm
	create --host h1 >/dev/null || { fail "no unit"; return; }
	expect 0 "no replaced bytes of vm1 are kept" "${verify[@]}" --list
	mkdir -p "$dir/20260131-030000" "$dir/other"
	printf '\0\0%s\n' '1: offset 0, length 1 of disk.raw, as h2 had them' >"$dir/20260131-030000/list"
	printf x >"$dir/20260131-030000/1"
	expect 0 "1: offset 0, length 1 of disk.raw, as h2 had them" "${verify[@]}" --list
	refused 1 "there are no replaced bytes named 'other'" "${verify[@]}" --delete other --yes
	refused 1 "there are no replaced bytes named '../../data'" "${verify[@]}" --delete ../../data --yes
	refused 1 "or add --yes; nothing was changed" "${verify[@]}" --delete 20260131-030000
	expect 0 "were deleted" "${verify[@]}" --delete 20260131-030000 --yes
	same "only they are gone" other "$(ls "$dir")"
}
