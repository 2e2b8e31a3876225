# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# What people and backup tools do to a VM, then a restart, a move or a power cut, at random: nothing that was acknowledged is lost, and
# the VM starts with libvirt's last persistent definition, its snapshots and its checkpoints. The VM is as virt-install writes one.
# VT_ROUNDS: how often (200 in the soak, else 4).

# shellcheck source=SCRIPTDIR/lib/domain.sh
. "$test_home/lib/domain.sh"
rounds=${VT_ROUNDS:-4}
[ "$VT_SOAK" = no ] || rounds=${VT_ROUNDS:-200}
readonly operations=(snapshot blockcommit blockcopy attach edit backup delete) ends=(restart move cut) backups=/var/tmp/backups

# ---- operations: HOST, a number that tells them apart, and a random one (each takes another part of it) ---------------------

checkpoints_on() { quiet_on "$1" timeout 20 virsh -q checkpoint-list vm1 --name --topological | xargs; }
drop_checkpoints() {
	local name
	for name in $(checkpoints_on "$1"); do
		virsh_on "$1" checkpoint-delete vm1 "$name" || return 1
	done
}
# libvirt makes no snapshot while there are checkpoints, and no checkpoint while there are snapshots.
do_snapshot() {
	drop_checkpoints "$1" || return 1
	case $(($3 % 3)) in
	0) virsh_on "$1" snapshot-create-as vm1 "s$2" --disk-only --atomic ;;
	1) virsh_on "$1" snapshot-create-as vm1 "s$2" --disk-only --atomic --diskspec vdb,snapshot=no ;;
	2) virsh_on "$1" snapshot-create-as vm1 "s$2" --disk-only --atomic --no-metadata ;;
	esac
}
has_base() { quiet_on "$1" qemu-img info -U "$(disk_of "$1")" | grep -q '^backing file:'; }
do_blockcommit() {
	drop_checkpoints "$1" || return 1
	has_base "$1" || virsh_on "$1" snapshot-create-as vm1 "c$2" --disk-only --atomic --no-metadata || return 1
	case $(($3 % 4)) in
	0) virsh_on "$1" blockcommit vm1 vda --active ;; # it has only begun
	*) virsh_on "$1" blockcommit vm1 vda --active --wait --pivot ;;
	esac
}
do_blockcopy() {
	drop_checkpoints "$1" || return 1
	local copy=(virsh_on "$1" blockcopy vm1 vda --dest "$vm_dir/copy$2.qcow2" --format qcow2 --transient-job)
	case $(($3 % 4)) in
	0) "${copy[@]}" ;; # it has only begun
	1) "${copy[@]}" --shallow --wait --pivot ;;
	*) "${copy[@]}" --wait --pivot ;;
	esac
}
do_attach() {
	if [ -n "$(disk_of "$1" vdc)" ]; then
		virsh_on "$1" detach-disk vm1 vdc --persistent
	else
		on "$1" qemu-img create -q -f qcow2 "$vm_dir/more$2.qcow2" 16M &&
			virsh_on "$1" attach-disk vm1 "$vm_dir/more$2.qcow2" vdc --driver qemu --subdriver qcow2 --cache none --persistent
	fi
}
do_edit() {
	case $(($3 % 3)) in
	0) on "$1" env EDITOR="sed -i 's|<vcpu.*|<vcpu>$(($2 % 3 + 1))</vcpu>|'" timeout 30 virsh -q edit vm1 ;;
	1) virsh_on "$1" desc vm1 --config "round $2" ;;
	2) virsh_on "$1" setmaxmem vm1 "$((192 + $2 % 50))M" --config ;;
	esac
}
do_backup() {
	case $(($3 / 4 % 3)) in
	0) backup_to_file "$@" ;;
	1) backup_beside push "$@" ;;
	2) backup_beside pull "$@" ;;
	esac
}
# Without <disks>: libvirt puts the files beside the images. In pull mode the job goes on until the backup program ends it.
backup_beside() { # MODE HOST NUMBER RANDOM
	local server=''
	[ "$1" = push ] || server="<server transport='tcp' name='127.0.0.1' port='10809'/>"
	on "$2" bash -c 'echo "$1" >/run/backup.xml' - "<domainbackup mode='$1'>$server</domainbackup>"
	virsh_on "$2" backup-begin vm1 /run/backup.xml || return 1
	[ $(($4 % 4)) != 0 ] || return 0
	[ "$1" = push ] || { goes_on 10 && virsh_on "$2" domjobabort vm1; } || return 1
	wait_for 60 no_job "$2"
}
backup_to_file() {
	local since='' checkpoint=''
	if [ -z "$(snapshots_on "$1")" ]; then
		since=$(checkpoints_on "$1")
		checkpoint=/run/checkpoint.xml
	fi
	on "$1" bash -c 'mkdir -p "$1" && rm -f "$1"/* && echo "$2" >/run/backup.xml && echo "$3" >/run/checkpoint.xml' - $backups \
		"<domainbackup>${since:+<incremental>${since##* }</incremental>}<disks><disk name='vda' type='file'><target file='$backups/b$2'/><driver type='qcow2'/></disk><disk name='vdb' backup='no'/></disks></domainbackup>" \
		"<domaincheckpoint><name>b$2</name><disks><disk name='vda' checkpoint='bitmap'/></disks></domaincheckpoint>"
	virsh_on "$1" backup-begin vm1 /run/backup.xml $checkpoint || return 1
	[ $(($3 % 4)) = 0 ] || wait_for 60 no_job "$1" # or it has only begun
}
no_job() { [[ $(virsh_on "$1" domjobinfo vm1) =~ "Job type:"[[:space:]]*None ]]; }
# What a person clears away: what libvirt knows of a snapshot or checkpoint, and images that no disk is based on.
do_delete() {
	local names
	read -ra names <<<"$(snapshots_on "$1")"
	[ ${#names[@]} = 0 ] || virsh_on "$1" snapshot-delete vm1 "${names[$3 % ${#names[@]}]}" --metadata || return 1
	read -ra names <<<"$(checkpoints_on "$1")"
	[ ${#names[@]} = 0 ] || virsh_on "$1" checkpoint-delete vm1 "${names[$3 % ${#names[@]}]}" || return 1
	delete_unused "$1"
}
delete_unused() {
	on "$1" bash -c 'used=$(for i in "" --inactive; do virsh -q domblklist vm1 $i; done | awk "\$2 ~ /^\\// { print \$2 }" | sort -u |
			while read -r image; do qemu-img info -U --backing-chain "$image" || echo failed; done | sed -n "s/^image: //p; /^failed/p")
		[[ $used == *"$1"/* && $used != *failed* ]] || { echo "used: $used"; exit 1; }
		for image in "$1"/{vm1,data,copy,more}*; do
			[[ $image == *.xml* ]] || grep -qxF "$image" <<<"$used" || rm -f "$image"
		done' - "$vm_dir"
}

# ---- a round ------------------------------------------------------------------------------------------------------------

end_restart() { restart; }
# Live if it can; the restart there shows that all has arrived.
end_move() {
	local said
	said=$(on "$1" timeout 120 vmtwin move vm1 2>&1) || { echo "$said"; return 1; }
	[[ $said != *"moved live"* ]] || { goes_on 10 && restart; }
}
end_cut() { lab power-cut "$lab_name" "$1"; }

# What libvirt knows of the past; siblings come in any order.
history() { # HOST
	local name
	for name in $(snapshots_on "$1"); do
		echo "snapshot $name of $(quiet_on "$1" timeout 20 virsh -q snapshot-parent vm1 "$name")"
	done | sort
	echo "current: $(quiet_on "$1" timeout 20 virsh -q snapshot-current vm1 --name)"
}
same_history() { # HISTORY CHECKPOINTS HOST
	diff <(echo "$1") <(history "$3") || return 1
	[ "$(checkpoints_on "$3")" = "$2" ] || { echo "checkpoints: $(checkpoints_on "$3"), not $2"; return 1; }
}

# The unit knows the files of a backup job that goes on.
backup_is_known() { # HOST
	local file
	for file in $(quiet_on "$1" timeout 20 virsh -q backup-dumpxml vm1 2>/dev/null | sed -n "s/.*<\(scratch\|target\) file='\([^']*\)'.*/\2/p"); do
		[[ $file != "$vm_dir"/* ]] || quiet_on "$1" grep -q "^others .*$file" "$vm_dir/vm1.xml" || { echo "not known: $file"; return 1; }
	done
}
all_saved() { # HOST
	is_saved "$1" && backup_is_known "$1" && diff <(snapshots_on "$1" | tr ' ' '\n' | sort) <(quiet_on "$1" ls "$vm_dir/snapshots" | sed -n 's/\.xml$//p' | sort; [ -n "$(snapshots_on "$1")" ] || echo)
}

round() { # NUMBER OPERATION END RANDOM SECONDS
	local host now reads want past checkpoints
	host=$(vm_host) || return 1
	reads=$(founds)
	"do_$2" "$host" "$1" "$4" || { echo "$2 on $host failed"; return 1; }
	goes_on 10 || return 1
	let_run "$5"
	# A power cut comes when the change is saved; that must be long before the next monitor.
	[ "$3" != cut ] || wait_for 4 all_saved "$host" || { echo "not saved after 4 s:"; all_saved "$host"; return 1; }
	want=$(definition "$host")
	past=$(history "$host")
	checkpoints=$(checkpoints_on "$host")
	[ "$3" != cut ] || checkpoints='' # their bitmaps are not valid after a crash
	"end_$3" "$host" || { echo "$3 failed"; return 1; }
	read_back $((reads + 1)) || return 1
	nothing_lost || return 1
	now=$(vm_host) || return 1
	[ "$3" = restart ] || [ "$now" != "$host" ] || { echo "it is on $host still"; return 1; }
	same_domain "$want" "$now" || return 1
	wait_for 10 same_history "$past" "$checkpoints" "$now" || { same_history "$past" "$checkpoints" "$now"; return 1; }
	goes_on 10 && becomes_green
}

# ---- the VM as virt-install writes it -------------------------------------------------------------------------------------

# becomes FILE: vm1 is defined anew from a file of the host's and restarted.
becomes() {
	local host reads
	host=$(vm_host) || return 1
	reads=$(founds)
	virsh_on "$host" define "$1" && restart && read_back $((reads + 1))
}

host=$(vm_host)
"$test_home/../guest/mkxml" --installed vm1 "$(cat "$guest/type")" "$(disk_of "$host")" /run/world/console/vm1.log >"$world/guest/installed.xml"
need "a second disk and a CD" on "$host" bash -c 'qemu-img create -q -f qcow2 "$1/data.qcow2" 64M && truncate -s 1M "$1/install.iso"' - "$vm_dir"
need "the VM is as virt-install writes it" becomes /run/world/guest/installed.xml

for ((n = 1; n <= rounds; n++)); do
	# Drawn here: the subshell of a check has random numbers of its own, which --seed does not repeat.
	operation=${operations[RANDOM % 7]} end=${ends[RANDOM % 3]} draw=$RANDOM pause=$((RANDOM % 3)).$((RANDOM % 10))
	check "round $n of $rounds: $operation ($draw), $end after $pause s" round "$n" "$operation" "$end" "$draw" "$pause" || exit
done
check "$(verdict)" nothing_lost
