# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154,SC2317 # sourced by the topics that play jobs, after test.sh
# Plays jobs and faults, follows the advice of status, and compares the VM's second disk with a model.
#
# A step is JOB:HOST:MANNER[:DETAIL]. JOB is a name from the product's table, and HOST is vm, other or first. The manners are:
#   alone            nothing else happens
#   with:JOB         that job is typed on the other host at the same moment
#   kill:AT, cut:AT  it is killed, or its host loses the power, at its step number AT or in its phase of that name
#   link, daemon     the data link is cut meanwhile, or vmtwind is killed
#   off              the VM is stopped before, and started afterwards; so it is for a phase whose name ends with -off
#   then-cut         when all is green again, the VM's host loses the power

# shellcheck source=SCRIPTDIR/jobs.sh
. "$test_home/lib/jobs.sh"
# shellcheck source=SCRIPTDIR/dirty.sh
. "$test_home/lib/dirty.sh"

readonly kinds=$repo/replicator/base/job/kinds.c slots=6
readonly unit_files=/etc/vmtwin/units
declare -A in_snapshot=() # by its name
model=() in_backup=() last_point='' writes=0 memory_mib=32 played=()

# Like check, but the command may change the model.
check_here() { # WHAT CMD...
	if "${@:2}" >"$world/checked" 2>&1; then pass "$1"; else fail "$1" "$(cat "$world/checked")"; fi
}

# ---- the jobs ----------------------------------------------------------------------------------------------------

all_jobs() { sed -n 's/^    \[VT_JOB_[A-Z_]*\] = {"\([a-z-]*\)",.*/\1/p' "$kinds"; }
all_phases() { # prints JOB:PHASE
	awk -F'[][{},"]+' '/^    \[VT_JOB_[A-Z_]*\] = \{"/ { name[$2] = $4 } /^    \[VT_[A-Z_]*\] = \{VT_JOB_/ { print name[$4] ":" $6 }' "$kinds"
}

# Sets words. It fails for a job that it does not know, and leaves them empty for one that a lab cannot run.
words_of() { # JOB
	case $1 in
	stop | restart) words=("$1" vm1) && { ((writes % 2)) || words+=(--now); } ;;
	start | move | tune-disks | repair-disks | protect | unprotect) words=("$1" vm1) ;;
	move-by-restart) words=(move vm1 --restart) ;;
	set) words=(set vm1 "restarts=$((writes % 7 + 2))") ;;
	set-machine) words=(set vm1 "memory=$((memory_mib - writes % 9))M") ;;
	edit) words=(edit vm1 -- --edit --metadata "description=written $writes") ;;
	rename) words=(rename vm1 renamed) ;;
	remove-disk) words=(remove-disk vm1 "${outside:-vdz}" --yes) ;;
	add-disk) words=(add-disk vm1 "$((writes + 8))M") ;;
	grow-disk) words=(grow-disk vm1 vdb "$((writes + 64))M") ;;
	import-disk) words=(import-disk vm1 "${outside:-vdb}") ;;
	undo-repair) words=(verify vm1 --undo 20200101-000000 --yes) ;;
	snapshot) words=(snapshot vm1 "s$writes" --note "after write $writes") ;;
	delete-snapshot) words=(snapshot vm1 "$(chosen_snapshot)" --delete) ;;
	revert) words=(revert vm1 "$(chosen_snapshot)" --yes) ;;
	restore) words=(restore vm1 --yes) ;;
	restore-new) words=(restore vm1 --as vm2) ;;
	clone) words=(clone vm1 vm2) ;;
	new) words=(new vm2 -- --osinfo generic --virt-type qemu --memory 32 --graphics none --network none --import --cloud-init
		--disk "size=1,backing_store=/srv/cloud.qcow2" --controller "usb,model=none") ;;
	delete) words=(delete vm2 --yes) ;;
	standby | unstandby) words=("$1" "$(vm_host)") ;;
	backup) words=(backup vm1) ;;
	discard-fork) words=(discard-fork vm1 --yes --even-so) ;;
	update | shutdown) words=() ;; # They need systemd: see tests/machines.
	*) return 1 ;;
	esac
}
knows_all_jobs() {
	local name words
	for name in $(all_jobs); do words_of "$name" || { echo "nothing says how to type $name"; return 1; }; done
	[ -n "$name" ]
}

has_unit() { quiet_on host1 test -e "$unit_files/$1.conf" || quiet_on host2 test -e "$unit_files/$1.conf"; } # UNIT
snapshots() { # prints NUMBER NAME of each whole one, the oldest first
	quiet_on "$(vm_host)" bash -c 'for time in "$1"/vmtwin-snapshot*/time; do cat "${time%/*}/label.json"; done' - "$vm_dir" 2>/dev/null |
		jq -r '"\(.number) \(.name)"' | sort -n
}
# The choice stays the same until the guest writes again.
chosen_snapshot() { snapshots | awk -v turn=$((writes / 2)) '{ name[NR - 1] = $2 } END { print NR ? name[turn % NR] : "none" }'; }
gets_snapshots() { # COUNT, at least
	while (($(snapshots | grep -c .) < $1)); do
		guest_writes && job "$(vm_host)" snapshot vm1 "s$writes" && learn_snapshots || return
	done
}
keeps_snapshots() { # COUNT, at most
	while (($(snapshots | grep -c .) > $1)); do job "$(vm_host)" snapshot vm1 "$(chosen_snapshot)" --delete || return; done
}
gets_disk_in() { # DIRECTORY
	local file=$1/outside-$writes.raw host
	host=$(vm_host)
	outside=$(comm -23 <(printf 'vd%s\n' {a..z}) <(virsh_on "$host" 'domblklist vm1; domblklist vm1 --inactive' | awk '{ print $1 }' | sort) | head -n 1)
	on "$host" truncate -s 8M "$file" && on "$host" sync -f "$file" && virsh_on "$host" attach-disk vm1 "$file" "$outside" --config
}
# protect copies a disk while the VM runs only if that is on another mount.
gets_disk_for() { [[ $1 != @(copying|switching) ]] || { gets_disk_in /srv && restarts_by_hand; }; } # PHASE
restarts_by_hand() { virsh_on "$(vm_host)" 'destroy vm1; start vm1' && on "$(vm_host)" sync; }

# The start cannot repair the base of the snapshot, so the VM runs above a dirty image.
runs_on_dirty_base() {
	local reads
	gets_snapshots 1 && reads=$(founds) && slow_down host1 'exit 1' && slow_down host2 'exit 1' || return
	crash_with_dirty_base "$(vm_host)" && read_back $((reads + 1)) 120 && is_quiet && speed_up host1 && speed_up host2 &&
		on "$(vm_host)" crm_resource --cleanup --resource vm1 && is_quiet && image_is_dirty
}
# A restore fetches again only if the unit has a mixture of files, and the fetched ones are gone.
loses_fetched_files() { # HOST
	local step code
	interrupt_at "$1" kill replacing restore vm1 --yes
	[ -n "$step" ] && on "$1" rm -r "$vm_dir/unused/restoring"
}

# Gives the job something to do.
prepare() { # JOB [DETAIL]
	outside=''
	case $1 in
	revert | delete-snapshot) gets_snapshots $((writes % 2 + 2)) ;;
	snapshot) keeps_snapshots 3 ;;
	unprotect) keeps_snapshots 0 ;;
	repair-disks) [ "${2:-}" != repairing ] || runs_on_dirty_base ;;
	import-disk) gets_disk_in /var/lib/libvirt/images && job "$(vm_host)" restart vm1 --force ;;
	remove-disk) gets_disk_in "$vm_dir" ;; # only in the definition, because this guest lets no disk go
	delete) has_unit vm2 || job "$(vm_host)" restore vm1 --as vm2 ;;
	restore-new | new | clone) ! has_unit vm2 || job "$(vm_host)" delete vm2 --yes ;;
	protect) prepare unprotect && typed "$(vm_host)" unprotect vm1 && runs_as_ordinary_vm && gets_disk_for "${2:-}" ;;
	discard-fork) on_both bash -c 'rm -rf "$1".fork-*' - "$store" ;;
	esac
}

typed() { job "$@" 2>&1 | tee -a "$world/all-said"; return "${PIPESTATUS[0]}"; } # HOST WORD...

# ---- the model ---------------------------------------------------------------------------------------------------

content() { # [IMAGE]
	local host slot reads=()
	host=$(vm_host) || return
	for ((slot = 0; slot < slots; slot++)); do reads+=(-c "read -v ${slot}M 1"); done
	on "$host" qemu-io -r -U "${reads[@]}" "${1:-$(disk_of "$host" vdb)}" | awk '/^[0-9a-f]+:/ { printf "%s%s", gap, $2; gap = " " }'
}
guest_writes() {
	local slot=$((++writes * 5 % slots)) value=$((writes % 255 + 1))
	on_vdb "write -P $value ${slot}M 64k" && on_vdb flush && printf -v "model[$slot]" %02x $value
}
learn_snapshots() {
	local name
	for name in $(snapshots | cut -d' ' -f2); do : "${in_snapshot[$name]:=${model[*]}}"; done
}
snapshots_hold() {
	local number name path
	while read -r number name; do
		path=$(on "$(vm_host)" cat "$vm_dir/.inventory.json" </dev/null |
			jq -r --argjson number "$number" '.disks[] | select(.target == "vdb").layers[] | select(.keeps == $number).path')
		are_equal "$name: ${in_snapshot[$name]}" "$name: $(content "$vm_dir/$path" </dev/null)" || return
	done < <(snapshots)
}
content_after() { # JOB, if it does all its work; prints a line for each possibility
	case $1 in
	revert) echo "${in_snapshot[$(chosen_snapshot)]:-${model[*]}}" ;;
	restore) printf '%s\n' "${in_backup[@]}" ;;
	*) echo "${model[*]}" ;;
	esac
}
# A backup beside another job may have the disk as it was before that job, or after it.
learn_backup() { # CONTENT...
	local point
	point=$(points | tail -n 1)
	[ "$point" = "$last_point" ] || in_backup=("$@") last_point=$point
}
holds_one_of() { # CONTENT...
	local now allowed
	now=$(content)
	for allowed in "$@"; do
		[ "$now" != "$allowed" ] || { read -ra model <<<"$now" && learn_snapshots; return; }
	done
	printf 'the disk has\n%s\nand not\n' "$now"
	printf '%s\n' "$@"
	return 1
}

# What a refusal must leave as it is.
fingerprint() {
	local host
	host=$(vm_host) || return
	echo "$host $(on "$host" cat /run/libvirt/qemu/vm1.pid)" # a guest that has just been started may not have said so yet
	on "$host" cibadmin --query --scope resources
	on "$host" cibadmin --query --scope constraints
	on "$host" find "$vm_dir" "$unit_files" -not -name '.*' | sort
}

begin_model() {
	need "the test can type every job" knows_all_jobs
	need "an image as virt-install makes it" on "$(vm_host)" qemu-img create -q -f qcow2 -o lazy_refcounts=on,preallocation=metadata "$image" 64M
	need "it is the VM's second disk" restarts_with "s|type='raw' cache='none'/><source file='$vm_dir/data.raw'|type='qcow2' cache='none' discard='unmap'/><source file='$image'|"
	read -ra model <<<"$(content)"
	check_here "the guest writes" guest_writes || exit
	use_engine borg
	back_up
	learn_backup "${model[*]}"
	memory_mib=$(virsh_on "$(vm_host)" dominfo vm1 | awk '/^Max memory/ { print $3 / 1024 }')
	cp "$build/lab-tools/step.so" "$guest/sector.qcow2" "$world/"
	need "a cloud image" on_both bash -c 'cp /run/world/sector.qcow2 /srv/cloud.qcow2 && sync /srv/cloud.qcow2'
}

# ---- the operator ------------------------------------------------------------------------------------------------

both_are_back() {
	quiet_on host1 pgrep -x vmtwin-errands && quiet_on host2 pgrep -x vmtwin-errands &&
		quiet_on host1 timeout 15 crm_mon -1 --output-as=xml | grep -c '<node .* online="true" .* pending="false" unclean="false"' | grep -qx 2
}
# A live move outlasts a killed job, as a command of its own. One that nobody follows any more ends as a zombie.
no_job_runs_on() { denies on "$1" pgrep --runstates D,R,S,T -x 'vmtwin(-job)?'; } # HOST
no_job_runs() { no_job_runs_on host1 && no_job_runs_on host2; }

# Does what unprotect has said.
runs_as_ordinary_vm() {
	local keeper
	keeper=$(sed -n 's/.* is an ordinary VM on \(host.\) now.*/\1/p' "$world/all-said" | tail -n 1)
	[ -n "$keeper" ] || { echo "unprotect has not said where the VM is"; return 1; }
	on "$(other "$keeper")" rm -rf "$vm_dir" "$store" && on "$(other "$keeper")" sync -f /var || return
	quiet_on "$(other "$keeper")" virsh -q undefine vm1
	vm_runs_on "$keeper" || virsh_on "$keeper" start vm1
}

# Answers the question of protect after an interrupted switch.
keeps_original() {
	local copy
	copy=$(tail -n 1 "$world/all-said" | sed -n 's/.* switched to its copy \([^ ]*\)\. .*/\1/p')
	[ -n "$copy" ] && on "$(vm_host)" rm "$copy"
}

# The rest of the model knows the VM only by its first name.
finishes_renaming() {
	local host command
	for host in host1 host2; do
		command=$(job $host status --json | jq -r '[.units[].job, .jobs[]?.job | select(.kind == "rename").command][0] // empty')
		[ -z "$command" ] || on $host timeout 400 bash -c "$command" </dev/null || return
	done
	! has_unit renamed || typed host1 rename renamed vm1
}

# Prints what status advises now, as HOST and COMMAND. A half-done job goes first, unless vmtwin gives it up at once.
advice() {
	local host
	for host in host1 host2; do job "$host" status --json 2>/dev/null; done | jq -rs '
		[(.[].units[] | select(.job.state == "interrupted" and .job.phase != "pulling") | "\(.hosts[0].host) \(.job.command)"),
		 (.[].jobs[]? | select(.job.state == "interrupted" and .unit != "vm1") | "host1 \(.job.command)"),
		 (.[].units[] | select(.unit == "vm1" and .job == null and .health.command) | "\(.health.host // .hosts[0].host) \(.health.command)")][0] // empty'
}
is_at_rest() { [ -z "$(advice)" ] && is_green && has_no_record; }
is_cluster_idle() { quiet_on host1 crm_resource --wait --timeout 5s; }
has_lasting_advice() {
	local before=$advised
	advised=$(advice)
	[ -n "$advised" ] && [ "$advised" = "$before" ] && no_job_runs && is_cluster_idle
}

# Types what status advises until all is green, and confirms what it is asked.
settle() {
	local advised host command
	wait_for 240 both_are_back >/dev/null && wait_for 300 no_job_runs || tell_state || return
	for _ in 1 2 3 4 5 6; do
		wait_for 120 finishes_renaming || finishes_renaming || return # status may show it only in a later round
		if ! has_unit vm1; then
			vm_host >/dev/null 2>&1 || runs_as_ordinary_vm || return
			typed "$(vm_host)" protect vm1 || { keeps_original && typed "$(vm_host)" protect vm1; } || return
		fi
		advised=''
		wait_for 180 eval 'is_at_rest || has_lasting_advice' || tell_state || return
		! is_at_rest || return 0
		read -r host command <<<"$advised"
		[ -n "$command" ] || continue
		[[ $command != 'vmtwin '@(revert|restore|delete|remove-disk)* ]] || command+=' --yes'
		[[ $command != 'vmtwin remove-disk'* ]] || command="vmtwin stop vm1 && $command" # after a takeover the guest has that disk
		echo "on $host: $command"
		on "$host" timeout 400 bash -c "$command" </dev/null 2>&1 | tee -a "$world/all-said"
		[ "${PIPESTATUS[0]}" = 0 ] || tell_state || return
	done
	tell_state
}

nothing_is_left_over() {
	local host
	host=$(vm_host)
	has_no_record && says_nothing on "$host" find "$vm_dir" -name restoring &&
		are_equal "$(snapshots | grep -c .)" "$(on "$host" find "$vm_dir" -maxdepth 1 -type d -name 'vmtwin-snapshot*' | grep -c .)" &&
		says_nothing on "$host" find "${vm_dir%/*}" -maxdepth 1 \( -name '.vmtwin-restoring-*' -o -name 'vm2*.qcow2' \) &&
		lacks 'cli-(ban|prefer)' on "$host" cibadmin --query --scope constraints &&
		says 0 '"return":\[\]' virsh_on "$host" qemu-monitor-command vm1 '{"execute":"query-block-jobs"}'
}

# ---- a step ------------------------------------------------------------------------------------------------------

# Sets step, which is empty if the job has ended before that point, and code.
interrupt_at() { # HOST kill|cut AT WORD...
	local pid point=(VT_STEP=1 "VT_STEP_PHASE=$3")
	[[ $3 != [0-9]* ]] || point=("VT_STEP=$3")
	[ "$2" != kill ] || point+=(VT_STEP_KILL=1)
	rm -f "$world/step"
	on "$1" timeout 900 env LD_PRELOAD=/run/world/step.so VT_STEP_FILE=/run/world/step VT_STEP_FINE=1 "${point[@]}" vmtwin "${@:4}" \
		>"$world/said" 2>&1 </dev/null &
	pid=$!
	wait_for 900 eval "[ -s '$world/step' ] || ! kill -0 $pid 2>/dev/null"
	step=$(cat "$world/step" 2>/dev/null)
	[ -z "$step" ] || [ "$2" = kill ] || lab power-cut "$lab_name" "$1"
	rm -f "$world/step"
	wait $pid 2>/dev/null
	code=$?
	cat "$world/said" >>"$world/all-said"
}

# Sets code, and adds to allowed what a second job may leave.
act() { # HOST MANNER DETAIL WORD...
	local pid words
	step=''
	case $2 in
	kill | cut)
		interrupt_at "$@"
		return
		;;
	with)
		mapfile -t -O ${#allowed[@]} allowed < <(content_after "$3")
		words_of "$3"
		typed "$(other "$1")" "${words[@]}" >/dev/null &
		;;
	link) (let_run 1 && drop_ports 'tcp dport 7790 drop' && let_run 3 && mend_ports) & ;;
	daemon) (let_run 1 && on "$1" kill -KILL "$(service_pid "$1" vmtwind)") & ;;
	*) true & ;;
	esac
	pid=$!
	typed "$1" "${@:4}" >"$world/said"
	code=$?
	wait $pid
}

play() { # STEP
	local name place manner detail host words before allowed done_content
	IFS=: read -r name place manner detail <<<"$1"
	played+=("$1")
	check_here "$1: it has something to do" prepare "$name" "$detail" || return
	guest_writes || { fail "$1: the guest cannot write"; return 1; }
	host=$(vm_host) before=$(fingerprint)
	mapfile -t done_content < <(content_after "$name")
	[ "$detail" != refetching ] || check_here "$1: an earlier restore is half done" loses_fetched_files "$host" || return
	case $place in
	other) host=$(other "$host") ;;
	first) host=host1 ;;
	esac
	allowed=("${model[*]}" "${done_content[@]}")
	words_of "$name"
	[[ $manner != off && $detail != *-off ]] || check "$1: the VM is stopped" typed "$host" stop vm1 || return
	act "$host" "$manner" "$detail" "${words[@]}"
	[[ $detail != [a-z]* || $manner = with ]] || check "$1: it has reached that phase" eval '[ -n "$step" ] || ! cat "$world/said"' || return
	if [ "$manner" != with ] && [ "$code" = 0 ]; then
		allowed=("${done_content[@]}")
	elif [ "$manner" = alone ] && grep -q 'nothing was changed' "$world/said"; then
		allowed=("${model[*]}")
		check "$1: its refusal has changed nothing" are_equal "$before" "$(fingerprint)" || return
	fi
	check "$1: the advice of status makes it green" settle || { cat "$world/said"; return 1; }
	if [[ $manner = off || $detail = *-off ]]; then
		check "$1: the VM starts" eval 'typed host1 start vm1 && settle' || return
	elif [ "$manner" = then-cut ]; then
		lab power-cut "$lab_name" "$(vm_host)"
		check "$1: green survives a power cut" settle || return
	fi
	[[ $1 != *backup* ]] || learn_backup "${allowed[@]}"
	check_here "$1: the disk has what the model says" holds_one_of "${allowed[@]}" || return
	check "$1: so has each snapshot" snapshots_hold
}

play_all() { # STEP...
	local one
	for one in "$@"; do
		play "$one" || { note "to play it again: VT_STEPS='${played[*]}'"; return; }
	done
	check "nothing is left over" nothing_is_left_over
}
