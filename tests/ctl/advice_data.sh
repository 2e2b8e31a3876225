# shellcheck shell=bash disable=SC2034,SC2154 # variables of run.sh and advice.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# The advice about a unit's files and copies is run (advice.sh). Sourced by run.sh.

advice_of_create() {
	local dir
	rm "$units/vm1.conf"
	new_vm
	says create
	advised commands/steps/create.c 'crm_node -l'
	chmod 700 "$fs/images"
	says create --host h1
	advised commands/steps/create.c "chmod o+x %s"
	advised commands/steps/create.c 'vmtwin protect %s' # this cluster has the VM already
	check "QEMU's user gets to the directory" setpriv --reuid 64055 --regid 64055 --clear-groups test -x "$vm_dir"
	says create --host h1
	advised vm/unit/create_check.c 'vmtwin status %s' "$any_state"
	rm -rf "$fs/images/.vmtwin" # the disk was replaced
	chattr -i "$vm_dir" 2>/dev/null
	rm -rf "$vm_dir"
	says create --host h2
	advised vm/unit/create_check.c 'vmtwin destroy %s --keep-data'
	expect 0 "was created on h2" create --host h2

	rm "$units/vm1.conf" # as if killed before it
	says create --host h1
	expect 0 "was created on h2" create --host h2
	advised vm/unit/create_check.c 'vmtwin destroy %s --keep-data'
	new_vm
	expect 0 "was created on h1" create --host h1
	rm "$units/vm1.conf"
	says create --host h2
	expect 0 "was created on h1" create --host h1
	advised vm/unit/create_check.c 'vmtwin destroy %s --keep-data'
	same "the disk is back" disk "$(cat "$vm_dir/disk.qcow2")"

	rm "$vm_dir/vm1.xml"
	says create --host h1 --domain test
	advised commands/steps/create.c 'virsh dumpxml %s --inactive --security-info | install -m 600 /dev/stdin %s/%s.xml'
	check "the definition is saved" grep -q '<name>test</name>' "$data/test.xml"
	expect 0 "was removed" destroy
	dir=$work/elsewhere
	mkdir "$dir"
	says create --host h1 --store "$dir/store"
	advised vm/unit/create_check.c "cp -a --sparse=always %s %s/%s"
	expect 0 "was created on h1" create --host h1 --store "$dir/store" --directory "$dir/vm1"
	expect 0 "was removed" destroy
	ln "$vm_dir/disk.qcow2" "$fs/images/second-name"
	says create --host h1
	advised vm/unit/tree.c "sh -c 'cp -a --sparse=always \"\$0\" \"\$0.copy\" && mv \"\$0.copy\" \"\$0\"' %s"
	hold bash -c "exec sleep infinity <'$vm_dir/disk.qcow2'"
	says create --host h1
	advised vm/unit/inuse.c 'virsh list --uuid --name'
	advised vm/unit/inuse.c 'virsh shutdown UUID'
	let_go
	truncate -s 1M "$vm_dir/raw"
	if dir=$(losetup -f --show "$vm_dir/raw" 2>/dev/null); then
		says create --host h1
		advised vm/unit/inuse.c 'losetup -d /dev/%s'
	else
		skip "no loop device"
		printf 'vm/unit/inuse.c\tlosetup -d /dev/%%s\n' >>"$VT_ADVISED"
	fi
	chattr +i "$vm_dir"
	says create --host h1
	advised vm/unit/create_make.c "chattr -i -a %s"
	expect 0 "was created on h1" create --host h1
}

# The unit runs, so its directory is mounted.
advice_of_destroy() {
	cluster stop stop # as soon as it is asked
	sed -i '/class="stonith"/d' "$CIB_file"
	crm_attribute --type crm_config --name stonith-enabled --update false
	set_meta vm1 target-role Stopped
	set_meta vm1-mirror-clone target-role Stopped
	mount --bind "$data" "$vm_dir"
	says destroy
	advised vm/unit/destroy.c 'vmtwin-config remove %s'
	umount "$vm_dir"
	expect 0 "was removed" destroy
	create --host h1 >/dev/null
	says_source vm/unit/destroy_copy.c 'vmtwin leftovers'
	advised vm/unit/destroy_copy.c 'vmtwin leftovers' '[01]' # 1: no other host answers here
	says_source vm/unit/saved_memory.c 'vmtwin leftovers %s'
	advised vm/unit/saved_memory.c 'vmtwin leftovers %s' '[01]'
	says_source vm/unit/undefine.c 'virsh destroy %s'
	said=${said//destroy vm1/destroy test}
	advised vm/unit/undefine.c 'virsh destroy %s'
}

advice_of_force() {
	local force=("$vmtwin" force-primary vm1 --yes)
	printf 'rc=-2\ntext=unit vm1 is not started on this host\n' >"$replay_dir/explain"
	says "${force[@]}"
	advised commands/failure/force.c 'vmtwin explain %s' 4 # which says why
	facts force-rc=-114 usable=yes
	says "${force[@]}"
	advised commands/failure/force.c 'vmtwin explain %s'
	printf 'rc=0\ntext=facts\n' >"$replay_dir/explain"
	says "${force[@]}"
	advised commands/failure/force.c 'systemctl restart vmtwind'
	advised commands/failure/force.c 'pcs resource restart %s-mirror-clone'
	facts fork=1
	says "${force[@]}"
	advised commands/failure/force.c 'pcs status'
	advised commands/failure/force.c 'vmtwin lost %s'
	advised commands/failure/force.c 'vmtwin explain %s'
	advised commands/failure/force.c 'vmtwin discard-fork %s' # on the other host
	printf 'rc=-110\ntext=no answer\n' >"$replay_dir/force"
	says "${force[@]}"
	advised commands/failure/force.c 'vmtwin explain %s'
	printf 'rc=0\n' >"$replay_dir/force"
	force_start_advises
}

# ocf-tester runs the command itself, with a VM.
force_start_advises() {
	local form
	for form in 'vmtwin status %s' 'vmtwin log %s' 'vmtwin log %s' 'pcs resource cleanup %s'; do
		cluster promote failed
		says_source commands/failure/force_start.c "$form"
		advised commands/failure/force_start.c "$form" "$any_state"
	done
}

advice_of_discard() {
	local name
	make_fork
	facts fork=1 role=primary usable=yes
	says "$vmtwin" discard-fork vm1 --yes
	advised commands/failure/fork.c 'pcs resource disable %s-mirror-clone --wait'
	printf 'rc=-2\ntext=unit vm1 is not started on this host\n' >"$replay_dir/explain"
	expect 0 "is given up, and kept" "$vmtwin" discard-fork vm1 --yes --even-so # what is recorded of the fork is the worker's to write
	advised commands/failure/fork.c 'pcs resource enable %s-mirror-clone'
	facts fork=1
	advised commands/failure/fork.c 'vmtwin discard-fork %s' # on the other host
	printf 'rc=-5\ntext=no\n' >"$replay_dir/start"
	says "$vmtwin" discard-fork vm1 --yes
	advised commands/failure/fork.c 'pcs resource cleanup %s-mirror-clone node=%s'
	printf 'rc=0\n' >"$replay_dir/start"
	says "$vmtwin" discard-fork vm1 --yes
	advised commands/failure/fork.c 'vmtwin status %s' "$any_state"
	advised commands/failure/fork.c 'vmtwin discard-fork %s --delete %s'
	name=vm1.fork-20000101-000000
	says "$vmtwin" discard-fork vm1 --delete $name
	advised commands/failure/fork_kept.c 'vmtwin discard-fork %s --list'
	says "$vmtwin" discard-fork vm1 --delete nonsense
	advised commands/failure/fork_kept.c 'vmtwin discard-fork %s --list'
	mount --bind "$data" "$vm_dir"
	hold bash -c "cd '$vm_dir' && exec sleep infinity"
	says "$vmtwin" discard-fork vm1 --yes
	advised commands/failure/fork_make.c "fuser -vm %s"
	let_go
	umount "$vm_dir"
}

advice_of_dirty_images() {
	local image=$work/base.qcow2
	qemu-img create -q -f qcow2 -o lazy_refcounts=on "$image" 16M
	(qemu-io -c 'write -q 0 1M' -c flush -c 'sigraise 9' "$image"; true) 2>/dev/null
	check "the image is dirty" jq -e '."dirty-flag"' <<<"$(qemu-img info --output=json "$image")"
	facts
	cluster promote start
	degrade_vm
	printf 'unit0.%s\n' "vm-dirty=$image" "vm-dirty-manual=$image" >>"$replay_dir/status"
	says "$vmtwin" status vm1
	advised monitoring/status/conditions.c 'vmtwin repair-disks %s' 1 # libvirt does not have this VM; the lab's topic dirty_stays does it
	advised monitoring/status/conditions.c 'qemu-img check -r all -f qcow2 %s'
	check "the image is sound" qemu-img check -q "$image"
}

advice_of_mode() {
	local command
	says "$vmtwin" mode vm1
	advised commands/steps/mode.c 'vmtwin mode %s sync'
	for command in 'vmtwin mode %s sync' 'pcs resource restart %s-mirror-clone'; do # what a worker's answers lead to
		says_source commands/steps/mode.c "$command"
		advised commands/steps/mode.c "$command"
	done
	says_source commands/steps/mode.c 'vmtwin mode %s %s'
	said=${said/mode vm1 vm1/mode vm1 async}
	advised commands/steps/mode.c 'vmtwin mode %s %s'
	says_source commands/steps/mode.c 'vmtwin status'
	advised commands/steps/mode.c 'vmtwin status' "$any_state"
}

advice_of_seed() {
	says "$vmtwin" seed vm1
	advised commands/table.h 'vmtwin seed --help'
	printf 'rc=-2\ntext=unit vm1 is not started on this host\n' >"$replay_dir/explain"
	mkdir -p "$fs/brought" && echo disk >"$fs/brought/disk.qcow2"
	says "$vmtwin" seed vm1 "$fs/brought" # this copy is in use
	advised commands/steps/seed_check.c 'vmtwin discard-fork %s --even-so'
	facts standing=syncing
	says "$vmtwin" seed vm1 "$fs/brought"
	advised commands/steps/seed.c 'vmtwin status %s' "$any_state"
	says_source commands/steps/seed.c 'vmtwin leftovers'
	advised commands/steps/seed.c 'vmtwin leftovers' '[01]'
	cluster promote failed
	says_source commands/steps/seed.c 'pcs resource cleanup %s-mirror-clone node=%s'
	advised commands/steps/seed.c 'pcs resource cleanup %s-mirror-clone node=%s'
}

# The lab's topic backup_doubt has these states. Here no backup is configured.
advice_of_doubt() {
	status_of PRIM SECOND
	printf 'rc=0\n' | tee "$replay_dir/verify" >"$replay_dir/verify-stop"
	compared found=0 listed=0
	says_source monitoring/status/backups.c 'vmtwin verify %s'
	advised monitoring/status/backups.c 'vmtwin verify %s'
	says_source commands/inspect/verify.c 'vmtwin backup %s'
	advised commands/inspect/verify.c 'vmtwin backup %s' 1
}

# The lab's topics rot_primary and disk_signs have these states. Here no cluster acts and nothing is kept, so most are refused.
advice_of_undo() {
	local file form code
	status_of PRIM SECOND
	says "$vmtwin" verify vm1 --due
	advised commands/inspect/verify.c 'vmtwin verify --help'
	rm "$CIB_file"
	while IFS=: read -r -u 4 file form code; do
		says_source "commands/inspect/$file" "$form"
		advised "commands/inspect/$file" "$form" "$code"
	done 4<<-END
		verify.c:vmtwin move %s:1
		verify_report.c:vmtwin stop %s:1
		verify_report.c:vmtwin verify %s --undo %s:1
		verify_undo.c:vmtwin stop %s:1
		verify_undo.c:vmtwin start %s:1
		verify_undo.c:vmtwin status %s:$any_state
	END
}

advice_of_verify() {
	printf 'rc=0\n' | tee "$replay_dir/verify" >"$replay_dir/verify-stop"
	compared found=1 listed=1 repair=1 "kept-in=$fs/images/.vmtwin/vm1/replaced/20260131-030000"
	printf '%s\n' rc=0 host=h1 peer=h2 next=1 f0.kind=content f0.file=disk.raw f0.from=4096 f0.to=4097 f0.repaired=1 f0.kept=1 >"$replay_dir/verify-look.0"
	mkdir -p "$fs/images/.vmtwin/vm1/replaced/20260131-030000"
	says "$vmtwin" verify vm1 --repair
	advised commands/inspect/verify_report.c 'vmtwin verify %s --delete %s'
	says "$vmtwin" verify vm1 --delete nonsense
	advised commands/inspect/verify_kept.c 'vmtwin verify %s --list'
	compared found=1 listed=1
	sed -i 's/repaired=1/repaired=0/; s/kind=content/kind=missing/' "$replay_dir/verify-look.0"
	says "$vmtwin" verify vm1
	printf 'rc=-2\ntext=unit vm1 is not started on this host\n' >"$replay_dir/explain"
	advised commands/inspect/verify_report.c 'vmtwin discard-fork %s --even-so' # on the other host
	says "$vmtwin" discard-fork vm1 --export nonsense/disk.qcow2 --output "$work/out"
	advised commands/failure/fork_export.c 'vmtwin discard-fork %s --list'
}

# What the decision core says is shown by explain, with the names in it.
advice_of_core() {
	local file command text done=""
	while IFS=$'\t' read -r file command text; do
		case $done in
		*"$file $command;"*) # it was run; that it is shown is enough
			printf '%s\t%s\n' "$file" "$command" >>"$VT_ADVISED"
			continue
			;;
		esac
		done+="$file $command;"
		cluster promote monitor
		make_fork
		text=${text//%P/h2}
		facts fork=1 "text=${text//%T/at noon}"
		sed -i '/^text=facts/d' "$replay_dir/explain"
		case $command in
		*" destroy "*)
			rm "$units/vm1.conf"
			chattr -R -i "$fs/images" 2>/dev/null
			rm -rf "$vm_dir" "$fs/images/.vmtwin"
			create --host h2 >/dev/null
			;;
		esac
		says "$vmtwin" explain vm1
		advised "$file" "$command"
	done < <(tests/ctl/recommended --with-text replicator/protocol/core/advice.h replicator/protocol/core/reason.h | sed 's/^replicator.//')
}

advice_of_support() {
	local fakes=()
	fake ssh <<<"exit 255" || return
	says "$vmtwin" support vm1 --output "$work/support.tar.gz"
	sed -i 's/^node=h1/node=h2/' "$replay_dir/status" # there
	advised commands/failure/support.c 'vmtwin support %s --local --output /root/%s-%s.tar.gz'
	status_of PRIM SECOND
	said=${said//--peer-archive /--peer-archive $work/}
	advised commands/failure/support.c 'vmtwin support %s --peer-archive %s-%s.tar.gz'
	echo nonsense >"$work/nonsense"
	says "$vmtwin" support vm1 --peer-archive "$work/nonsense" --output "$work/other.tar.gz"
	advised commands/failure/support.c 'vmtwin support %s --local'
	says "$vmtwin" support vm9 --output "$work/unknown.tar.gz"
	advised commands/failure/support.c 'vmtwin status' "$any_state"
	umount "${fakes[@]}"
	says_source vm/unit/apparmor.c 'systemctl reload apparmor'
	advised vm/unit/apparmor.c 'systemctl reload apparmor'
}
