# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# What the command refuses: wrong usage, names and directories that cannot be a unit's, bad unit files. Sourced by run.sh.

test_usage() {
	new_vm
	expect 64 "see vmtwin --help" "$vmtwin" frob
	expect 64 "did you mean 'status'" "$vmtwin" statsu
	expect 64 "did you mean 'status'" "$vmtwin" list
	expect 64 "see vmtwin --help" "$vmtwin" delte
	expect 64 "see vmtwin --help" "$vmtwin"
	expect 0 "Usage: vmtwin COMMAND" "$vmtwin" --help
	for c in status protect unprotect start stop restart set standby unstandby; do
		expect 0 "Usage: vmtwin $c" "$vmtwin" help $c
	done
	expect 0 "Usage: vmtwin check" "$vmtwin" help check
	expect 2 "vmtwin check: unknown option '--frobnicate'; see vmtwin check --help" "$vmtwin" check --frobnicate
	expect 0 "usage: vmtwind" "$build/vmtwind" --help
	expect 64 "unknown option '-x'" "$vmtwin" log --json -xf vm1
	expect 64 "see vmtwin --help" "$vmtwin" help frob
	expect 64 "did you mean 'standby'" "$vmtwin" help stnadby
	expect 0 "Usage: vmtwin COMMAND" "$vmtwin" help help
	expect 64 "name one VM" "$vmtwin" protect vm1 --all
	expect 64 "after two dashes" "$vmtwin" new vm2 debian.iso
	expect 64 "--connect does not fit" "$vmtwin" new vm2 -- --connect=test:///default
	expect 64 "a unit and its clone" "$vmtwin" clone vm1
	expect 64 "can't be a unit's name" "$vmtwin" clone vm1 VM2
	expect 64 "'mode' is not KEY=VALUE" "$vmtwin" set vm1 mode
	expect 64 "does not change it" "$vmtwin" set vm1 directory=/srv
	expect 64 "one host at a time" "$vmtwin" standby h1 h2
	for size in 100 0G 1.5M 65T -1G 1Gx 999999999999999999999T ""; do
		expect 64 "is no size" "$vmtwin" add-disk -- vm1 "$size"
	done
	for size in 1M 100g 2TiB 64TB 1.5T "100 G"; do expect 3 "vmtwind" "$vmtwin" add-disk vm1 "$size"; done
	expect 64 "a disk and its new size" "$vmtwin" grow-disk vm1 200G
	expect 3 "vmtwind" "$vmtwin" grow-disk vm1 vda +10G
	expect 64 "no size" "$vmtwin" grow-disk vm1 vda +10
	for size in 4096 1M 65T 4Gx ""; do expect 64 "is no size" "$vmtwin" set vm1 "memory=$size"; done
	for count in 0 -1 1.5 2x 5000 ""; do expect 64 "is no number" "$vmtwin" set vm1 "processors=$count"; done
	expect 3 "vmtwind" "$vmtwin" set vm1 Memory = 4GiB vcpus=2 cd=
	expect 64 "a command of its own" "$vmtwin" set vm1 memory=4G restarts=3
	expect 64 "not KEY=VALUE" "$vmtwin" set vm1 memory 4G
	expect 64 "options of virt-xml" "$vmtwin" edit vm1
	for option in --start --sta --update --connect=x; do expect 64 "only changes the definition" "$vmtwin" edit vm1 -- --edit "$option"; done
	expect 64 "a password would stand" "$vmtwin" edit vm1 -- --edit --graphics password=secret
	for name in "" vmtwin-trial-a vmtwin-drill-a a/b .a "a " "a'b" $'a\e' "$(printf 'a%.0s' {1..128})"; do expect 64 "the new name must" "$vmtwin" rename vm1 "$name"; done
	expect 64 "not UTF-8" "$vmtwin" rename vm1 $'B\xfcro'
	expect 3 "vmtwind" "$vmtwin" rename vm1 "Büro (alt)"
	for name in "before update" ../up .hidden é "$(printf 'x%.0s' {1..33})" ""; do
		expect 64 "no name for a snapshot" "$vmtwin" snapshot vm1 "$name"
		expect 64 "no name for a snapshot" "$vmtwin" revert vm1 "$name"
	done
	expect 64 "do you mean --delete" "$vmtwin" snapshot vm1 delete
	expect 64 "goes into --note" "$vmtwin" snapshot vm1 before update
	expect 64 "leave the name out" "$vmtwin" snapshot vm1 monday --list
	for note in $'two\nlines' $'\e[31m' $'\xff' "$(printf 'x%.0s' {1..121})"; do
		expect 64 "a note is one line" "$vmtwin" snapshot vm1 monday --note "$note"
	done
	expect 64 "only for making a snapshot" "$vmtwin" snapshot vm1 monday --delete --note why
	expect 64 "name a unit" "$vmtwin" snapshot --delete
	for other in --list --delete; do expect 64 "only for making a snapshot" "$vmtwin" snapshot vm1 --no-freeze "$other"; done
	expect 64 "put -- before" "$vmtwin" view vm1 --backup one two -- ls
	expect 64 "which disk?" "$vmtwin" import-disk vm1
	expect 64 "needs --site" "$vmtwin" shutdown vm1 --dry-run
	expect 64 "from 1min" "$vmtwin" shutdown --site --within 5 --dry-run
	expect 3 "vmtwind" "$vmtwin" start vm1
	expect 0 "vmtwin 0" "$vmtwin" --version
	for c in create status explain log force-primary force-start discard-fork support destroy; do
		expect 0 "Usage: vmtwin $c" "$vmtwin" $c --help
		expect 64 "unknown option '--frobnicate'" "$vmtwin" $c --frobnicate
	done
	expect 64 "did you mean '--hosts'" "$vmtwin" create vm1 --hots a,b
	expect 64 "needs a value" "$vmtwin" create vm1 --port
	expect 64 "takes no value" "$vmtwin" status --json=1
	expect 64 "which unit?" "$vmtwin" create --directory /x
	expect 64 "which unit?" "$vmtwin" explain
	expect 64 "one unit at a time" "$vmtwin" status a b
	expect 64 "is not a unit's name" "$vmtwin" log ../../etc/passwd
	expect 64 "is not a unit's name" "$vmtwin" status UPPER
	expect 64 "must be a number" "$vmtwin" log vm1 -n x
	expect 64 "add --keep-data" "$vmtwin" destroy vm1
	expect 1 "no unit 'vm1'" destroy
}

test_first_help() {
	local command
	expect 0 "vmtwin help --all" "$vmtwin" --help
	check "it has no single step" lacks '^  (adopt|create|seed|mode|release|destroy) |Single steps' "$vmtwin" --help
	for command in status start stop move snapshot backup lost; do expect 0 "  $command " "$vmtwin" --help; done
	for command in $("$vmtwin" --complete ""); do expect 0 "  $command " "$vmtwin" help --all; done
	check "a program without rare commands offers no more" lacks 'help --all' "$build/vmtwin-config" --help
	expect 64 "vmtwin: which unit?" "$vmtwin" delete-here
}

test_name_of_the_vm() {
	new_vm
	expect 0 "was created" create --host h1 --domain "Bob's PC"
	expect 64 "nor that of a protected VM" "$vmtwin" destroy "Bob's pc" --keep-data --unit-dir "$units"
	printf 'directory = /srv/web\nhosts = h1 h2\nport = 7999\ndomain = vm1\n' >"$units/web.conf"
	expect 0 "vm1" "$vmtwin" verify vm1 --list --unit-dir "$units"
	expect 0 "was removed" "$vmtwin" destroy "Bob's PC" --keep-data --force --unit-dir "$units"
	same "the unit of that VM is gone" web.conf "$(ls "$units")"
}

# The table has each option that a command's help names in its usage.
test_options_in_help() {
	local command help
	for command in $("$vmtwin" --complete ""); do
		help=$("$vmtwin" "$command" --help) || fail "$command has no help"
		same "options that $command lacks" "" "$(sed '/^$/q' <<<"$help" |
			grep -oE -- '--[a-z][a-z-]*' | grep -vxFf <("$vmtwin" --complete "$command" -))"
	done
}

# completes WANT PROGRAM WORD...: of the last word become the words WANT.
completes() {
	local want=$1 program=$2
	shift
	(
		# shellcheck disable=SC2317 # called by _vmtwin
		compopt() { [ "$2" != default ] || echo "a file"; }
		# shellcheck source=SCRIPTDIR/../../packaging/bash-completion/vmtwin
		. packaging/bash-completion/vmtwin
		_vmtwin_etc=$fs/etc
		# shellcheck disable=SC2317
		vmtwin_lists() { printf 'kept branches of %s, in /x:\n%s.fork-1  4 KiB\n  discarded\n' "$2" "$2"; }
		COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
		[ "$program" != lists ] || { _vmtwin_branches vmtwin_lists | grep -qx "$want"; exit; }
		out=$(_vmtwin "$build/$program" "${COMP_WORDS[COMP_CWORD]#[\"\']}" "${COMP_WORDS[COMP_CWORD - 1]}"; echo "${COMPREPLY[*]}")
		[ "$out" = "$want" ] || { echo "'$out', not '$want'"; exit 1; }
	)
}

test_completion() {
	mkdir -p "$units" && echo "hosts = h2, h1 # both" | tee "$units/vm1.conf" >"$units/web.conf"
	check "a host" completes "h1 h2" vmtwin standby ""
	check "no second host" completes "" vmtwin standby h1 ""
	check "a host before the command" completes "h1 h2" vmtwin on ""
	check "a command for that host" completes force-primary vmtwin on h1 f
	check "a host after the unit" completes "h1 h2" vmtwin move --live vm1 ""
	check "keys" completes "restarts= restart_window=" vmtwin set vm1 rest
	check "no key that set refuses" completes "" vmtwin set vm1 dir
	check "modes" completes "sync semi" vmtwin mode vm1 s
	check "a unit after an option's value" completes "vm1 web" vmtwin log -n 5 ""
	check "no command that is not for people" completes "" vmtwin peer
	check "a command that another program has" completes "fast normal" vmtwin setup --timing ""
	check "a command" completes status vmtwin stat
	check "a command of the other program" completes remove vmtwin-config re
	check "options" completes --directory vmtwin create vm1 --di
	check "options that need another word first" completes "--peer --peer-facts" vmtwin-config check --pe
	check "units" completes "vm1 web" vmtwin explain ""
	check "explain's details" completes --verbose vmtwin explain vm1 --verb
	check "check's details" completes --verbose vmtwin check --verb
	check "a unit after an option without a value" completes vm1 vmtwin status --json v
	check "no unit where an option wants a number" completes "" vmtwin log -n ""
	check "a file where an option wants one" completes 'a file' vmtwin create vm1 --from ""
	check "kept branches" completes vm1.fork-1 lists discard-fork vm1 --delete ""
	check "a file for what is exported" completes 'a file' vmtwin discard-fork vm1 --output ""
	check "the unit that a copy was brought for" completes vm1 vmtwin seed v
	check "and the copy's directory" completes 'a file' vmtwin seed vm1 ""
	check "options of verify" completes --repair vmtwin verify vm1 --re
	check "a format" completes "pcs" vmtwin-config generate p
	check "units after the format" completes "vm1 web" vmtwin-config generate pcs ""
	echo "domain = Bob's \"PC\" 1" >>"$units/web.conf"
	check "a unit's VM" completes "Bob\\'s\\ \\\"PC\\\"\\ 1" vmtwin stop B
	check "... after a backslash" completes "Bob\\'s\\ \\\"PC\\\"\\ 1" vmtwin stop "Bob\\'s\\ "
	check "... in double quotes" completes "Bob's \\\"PC\\\" 1" vmtwin stop "\"Bob's"
	check "... in single quotes" completes "Bob'\\''s \"PC\" 1" vmtwin stop "'Bo"
}

test_from_file() {
	new_vm
	local from=("$vmtwin" create vm1 --unit-dir "$units" --from "$fs/vm1.conf" --good-host h1)
	refused 64 "does not exist" "${from[@]}" --host h1
	printf 'directory = %s\nhosts = h2 h1\nfrobnicate = 1\n' "$vm_dir" >"$fs/vm1.conf"
	refused 64 "vm1.conf:3: unknown key 'frobnicate'" "${from[@]}" --host h1
	printf 'directory = %s\nhosts = h2 h1\nstorage = drbd\n' "$vm_dir" >"$fs/vm1.conf"
	refused 64 "vm1.conf:3: storage = drbd: vmtwin does not mirror such a unit" "${from[@]}" --host h1
	printf 'directory = %s\nhosts = h2 h1\nfence.h1 = fence_x ip=1 Password=hunter2\n' "$vm_dir" >"$fs/vm1.conf"
	refused 64 "vm1.conf:3: fence.h1 contains a secret (Password)" "${from[@]}" --host h1
	printf '# mine\ndirectory = %s\nhosts = h2 h1\nring0 = 10.0.0.2 10.0.0.1\nport = 7799\n' "$vm_dir" >"$fs/vm1.conf"
	refused 64 "leave them out" "${from[@]}" --host h1 --port 7800
	refused 64 "--good-host is required" "$vmtwin" create vm1 --unit-dir "$units" --from "$fs/vm1.conf"
	expect 0 "was created on h1" "${from[@]}" --host h1
	expect 0 "" cmp "$fs/vm1.conf" "$units/vm1.conf"
	refused 1 "exists already" "${from[@]}" --host h1
	rm -f "$fs/vm1.conf"
}

test_bad_input() {
	new_vm
	local c=("$vmtwin" create vm1 --unit-dir "$units")
	local good=(--host h1 --hosts "h1,h2" --good-host h1)
	refused 64 "are required" "${c[@]}"
	refused 64 "can't be a unit's name" "$vmtwin" create VM1 --directory "$vm_dir" "${good[@]}"
	refused 64 "can't be a unit's name" "$vmtwin" create ../x --directory "$vm_dir" "${good[@]}"
	refused 64 "the two hosts must differ" create --hosts h1,h1
	refused 64 "two cluster node names" create --hosts h1
	refused 64 "exactly two hosts" create --hosts h1,h2,h3
	refused 64 "--good-host h9 is neither" create --good-host h9
	refused 64 "this host is called" create
	refused 64 "this host is called h9" create --host h9
	refused 64 "whole number from 1 to 65535" create --host h1 --port 0
	refused 64 "a domain's name has no '/'" create --host h1 --domain a/b
	refused 64 "absolute path" create --host h1 --directory images/vm1
	refused 64 "'.' or '..'" create --host h1 --directory "$fs/images/../images/vm1"
	refused 64 "root directory" create --host h1 --directory /
	refused 64 "inside each other" create --host h1 --store "$vm_dir/store"
	refused 64 "too long" create --host h1 --directory "/$(printf 'a%.0s' {1..1100})"
	refused 1 "is a system directory" create --host h1 --directory /var/lib
	refused 1 "is a system directory" create --host h1 --directory /var/lib/libvirt/images
	refused 1 "does not exist" create --host h1 --directory "$fs/images/none"
	refused 1 "none does not exist on this host; create it" create --host h1 --directory "$fs/none/vm1"
	refused 1 "is not a directory" create --host h1 --directory "$vm_dir/disk.qcow2"
	mkdir "$fs/images/empty"
	refused 1 "is empty" create --host h1 --directory "$fs/images/empty"
	refused 1 "to contain the store, does not exist" create --host h1 --store "$fs/none/store"
	refused 1 "another file system" create --host h1 --store "$work/store"
	: >"$fs/file"
	refused 1 "not a directory" create --host h1 --store "$fs/file"
	ln -s "$fs/images" "$fs/link"
	refused 1 "symbolic link" create --host h1 --directory "$fs/link/vm1"
	ln -s "$vm_dir" "$fs/images/alias"
	refused 1 "symbolic link" create --host h1 --directory "$fs/images/alias"
	refused 1 "symbolic link" create --host h1 --store "$fs/link/store"
	rm -f "$fs/link" "$fs/images/alias" "$fs/file"
	ln "$vm_dir/disk.qcow2" "$fs/images/second-name"
	refused 1 "second name" create --host h1
	rm "$fs/images/second-name"
	mkdir -p "$vm_dir/deep/$(printf 'd/%.0s' {1..64})"
	refused 1 "more than 64 levels of directories" create --host h1
	rm -r "$vm_dir/deep"
	local wild=$vm_dir/$'wild\e[2Jname' # a terminal would clear its screen
	: >"$wild" && ln "$wild" "$fs/images/second-name"
	refused 1 "wild?[2Jname has a second name" create --host h1
	rm "$wild" "$fs/images/second-name"
	ln "$vm_dir/disk.qcow2" "$vm_dir/second-name"
	expect 0 "was created on h1" create --host h1
	refused 1 "exists already" create --host h1
	refused 1 "exists already" create --host h2
	mkdir -p "$fs/images/vm2" && : >"$fs/images/vm2/disk"
	local two=("$vmtwin" create vm2 --unit-dir "$units" "${good[@]}")
	refused 1 "port 7790 is used by unit 'vm1'" "${two[@]}" --directory "$fs/images/vm2"
	refused 1 "one inside the other" "${two[@]}" --directory "$vm_dir/vm2" --port 7791
	refused 1 "one inside the other" "${two[@]}" --directory "$fs/images" --port 7791
	refused 1 "inside a store" "${two[@]}" --directory "$data/sub" --port 7791
	refused 1 "already belongs to unit 'vm1'" "${two[@]}" --directory "$fs/images/vm2" --port 7791 --domain vm1
	echo "prot = 1" >>"$units/vm1.conf"
	refused 1 "did you mean 'port'" "${two[@]}" --directory "$fs/images/vm2" --port 7791
	refused 1 "did you mean 'port'" destroy
}
