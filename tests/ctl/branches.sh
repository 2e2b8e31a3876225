# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Branches that discard-fork kept: what differs from the live copy, and single files taken out of them. Sourced by run.sh.

# A kept branch and a live copy that differ in known places. Sets branch (its name) and kept_data.
prepare_branch() {
	prepare_fork
	local i
	truncate -s 1G "$data/disk.qcow2"
	for i in 0 1 100 500; do echo "$i" | dd of="$data/disk.qcow2" bs=1M seek="$i" conv=notrunc status=none; done
	chmod 644 "$data/disk.qcow2"
	touch -d 2026-01-02T03:04:05Z "$data/disk.qcow2" "$data/sub/sparse"
	echo note >"$data/note"
	ln -s note "$data/link"
	ln -s "$units/vm1.conf" "$data/outside"
	mkfifo "$data/pipe"
	expect 0 "branch is given up" discard --yes
	kept_data=$(kept)/data
	branch=$(basename "$(kept)")
	cp -a "$kept_data/." "$data/" # as the resync does
}

listed() { # listed NAME EXPECTED: what --list prints of that file, without blanks at the beginning
	same "$1 in the list" "$2" "$(discard --list "${@:3}" | sed -n "/^    $1[: ]/,/^    [^ ]\|^  [^ ]/p" | sed '1!{/^    [^ ]\|^  [^ ]/d}; s/^ *//' | paste -sd,)"
}

compared_branches() {
	local before after i
	expect 0 "files: 0 differ, 0 only in the branch, 0 only in the live copy, 7 are equal" discard --list
	printf x | dd of="$data/disk.qcow2" bs=1 seek=$((100 * 1048576 + 70000)) conv=notrunc status=none
	printf x | dd of="$data/disk.qcow2" bs=1 seek=$((700 * 1048576)) conv=notrunc status=none
	fallocate -p -o $((500 << 20)) -l 65536 "$data/disk.qcow2"
	before=$(stat -c '%x %y %z %b' "$data/disk.qcow2")
	listed disk.qcow2 "disk.qcow2 differs:,104923136+65536,524288000+65536,734003200+65536,3 ranges with 192 KiB"
	after=$(stat -c '%x %y %z %b' "$data/disk.qcow2")
	same "the live copy is left alone" "$before" "$after"
	for i in {0..11}; do printf x | dd of="$data/disk.qcow2" bs=1 seek=$((200 * 1048576 + i * 131072)) conv=notrunc status=none; done
	expect 0 "and 7 more; all 15 ranges have 960 KiB" discard --list
	same "all ranges" 15 "$(discard --list --ranges | grep -c '^      [0-9]*+65536$')"
	echo more >>"$data/note"
	listed note "note differs:,0+10"
	expect 0 "    note: 5 bytes in the branch, 10 in the live copy" discard --list
	truncate -s 2M "$data/sub/sparse"
	listed sub.sparse "sub/sparse: 1048576 bytes in the branch, 2097152 in the live copy"
	ln -sf other "$data/link"
	listed link "link: a link to another place in the live copy"
	rm "$data/pipe" "$data/outside"
	mkdir "$data/outside"
	listed outside "outside: another type of file in the live copy"
	listed pipe "pipe: only in the branch"
	printf x >"$data/"$'new\e[2J'
	listed 'new.033.2J' 'new\033[2J: only in the live copy'
	expect 0 "files: 5 differ, 1 only in the branch, 1 only in the live copy, 1 are equal" discard --list
	expect 0 "If its VM runs, its files change meanwhile" discard --list
	expect 0 "discarded $(date -u +%Y-%m-%dT)" discard --list
	refuse_text "compared" discard --list --brief
	refuse_text "incomplete" discard --list --brief
	truncate -s 1T "$data/huge"
	truncate -s 1T "$kept_data/huge"
	printf x | dd of="$data/huge" bs=1 seek=$((1 << 39)) conv=notrunc status=none
	expect 0 "      549755813888+65536" timeout 10 "$vmtwin" discard-fork vm1 --unit-dir "$units" --list # holes are not read
	rm "$data/huge" "$kept_data/huge"
	mv "$data" "$data.away"
	expect 0 "not compared: cannot open $data" discard --list
	mv "$data.away" "$data"
	if command -v strace >/dev/null; then
		expect 1 "interrupted: the rest was not compared" strace -qq -o /dev/null -P "$data/disk.qcow2" \
			-e inject=pread64:signal=INT:when=1 "$vmtwin" discard-fork vm1 --unit-dir "$units" --list
		expect 1 "disk.qcow2: cannot read it in the live copy: Input/output error" strace -qq -o /dev/null \
			-P "$data/disk.qcow2" -e inject=pread64:error=EIO "$vmtwin" discard-fork vm1 --unit-dir "$units" --list
	else
		skip "comparing is interrupted, or a disk fails: no strace"
	fi
}

refuse_text() { # TEXT COMMAND...: succeeds without saying that
	local said
	said=$("${@:2}") || fail "${*:2}: failed"
	if [[ $said = *$1* ]]; then fail "${*:2}: said '$1': $said"; else pass; fi
}

export_refused() { # TEXT WHAT PATH
	refused 1 "$1" discard --export "$2" --output "$3"
}

exported_files() {
	local out=$fs/out
	mkdir "$out"
	expect 0 "was exported to $out/old.qcow2" discard --export "$branch/disk.qcow2" --output "$out/old.qcow2"
	expect 0 "" cmp "$kept_data/disk.qcow2" "$out/old.qcow2"
	same "owner, mode, size, time" "0:0 600 1073741824 $(date -d 2026-01-02T03:04:05Z +%s)" "$(stat -c '%u:%g %a %s %Y' "$out/old.qcow2")"
	check "an exported sparse file is sparse" [ "$(stat -c %b "$out/old.qcow2")" -le "$(stat -c %b "$kept_data/disk.qcow2")" ]
	rm "$out/old.qcow2"
	expect 0 "was exported" discard --export "$branch/sub/sparse" --output "$out/sparse"
	same "nothing but a hole" "1048576 0" "$(stat -c '%s %b' "$out/sparse")"
	(cd "$out" && discard --export "$branch/note" --output note >/dev/null)
	same "into the current directory" note "$(cat "$out/note")"
	rm "$kept_data/disk.qcow2" "$data/disk.qcow2" # the checks below read all files, before and after
	export_refused "$out/note exists already; choose another name; nothing was exported" "$branch/note" "$out/note"
	export_refused "add the new file's name to it" "$branch/note" "$out"
	export_refused "add the new file's name to it" "$branch/note" "$out/"
	export_refused "No such file or directory" "$branch/note" "$out/none/note"
	export_refused "where only vmtwin may write" "$branch/note" "$data/copy"
	export_refused "where only vmtwin may write" "$branch/note" "$kept_data/sub/copy"
	export_refused "$kept_data has no file 'data/note'; give its path below" "$branch/data/note" "$out/new"
	export_refused "only regular files can be exported" "$branch/sub" "$out/new"
	export_refused "only regular files can be exported" "$branch/pipe" "$out/new"
	export_refused "only regular files can be exported" "$branch/outside" "$out/new"
	export_refused "has no file" "$branch/../../vm1/meta/slot0" "$out/new"
	export_refused "has no file" "$branch//etc/hostname" "$out/new"
	export_refused "is not a kept branch" "vm1/note" "$out/new"
	export_refused "--export needs a branch and a file in it" "$branch" "$out/new"
	refused 64 "standard output is not possible" discard --export "$branch/note" --output -
	refused 64 "need each other" discard --export "$branch/note"
	refused 64 "--export can be combined" discard --export "$branch/note" --output "$out/new" --list
	refused 64 "need --list" discard --brief
	hold flock -F -n "$fs/images/.vmtwin/$branch/meta" sleep infinity
	export_refused "in use by a worker" "$branch/note" "$out/new"
	let_go
	head -c 9M /dev/urandom >"$kept_data/big"
	mkdir -p "$work/small"
	mount -t tmpfs -o size=1M small "$work/small"
	export_refused "has 1024 KiB free, but the file needs" "$branch/big" "$work/small/big"
	umount "$work/small"
	command -v strace >/dev/null || { skip "an export is interrupted: no strace"; return; }
	local run=("$vmtwin" discard-fork vm1 --unit-dir "$units" --export "$branch/big" --output "$out/big")
	refused 1 "interrupted; nothing was exported" strace -qq -o /dev/null -e inject=pwrite64:signal=INT:when=1 "${run[@]}"
	refused 1 "No space left on device" strace -qq -o /dev/null -e inject=pwrite64:error=ENOSPC:when=2 "${run[@]}"
	refused 137 "" strace -qq -o /dev/null -e inject=pwrite64:signal=KILL:when=2 "${run[@]}"
	# the file system cannot make a file without a name, as where a unit is mounted
	expect 0 "was exported" strace -qq -o /dev/null -P "$out" -e inject=openat:error=EOPNOTSUPP:when=2 "${run[@]}"
	expect 0 "" cmp "$kept_data/big" "$out/big"
	same "nothing else is left there" "big note sparse" "$(cd "$out" && echo *)"
}

test_branches() {
	replay_start || return
	prepare_branch
	compared_branches
	exported_files
	replay_stop
}
