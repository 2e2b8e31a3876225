# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# The VM does not run, for many reasons. Each time status, its exit status, the log and explain tell the truth, and typing the command
# that explain names brings the VM back. The last lines are a table of them all.

table=$(mktemp) explanation=$(mktemp) meanwhile=$(mktemp)
trap 'rm -f "$table" "$explanation" "$meanwhile"' EXIT
primary='' secondary='' command=''

# ---- what is told ------------------------------------------------------------------------------------------------------

# told HOST: the VM's word and colour, and the exit status.
told() {
	quiet_on "$1" bash -c 'said=$(timeout 20 vmtwin status vm1 --json); code=$?
		echo "$(jq -r ".units[0].vm | [.state, .colour] | join(\" \")" <<<"$said") $code"'
}
explained() { on "$1" timeout 20 vmtwin explain vm1 2>&1 | grep '^the VM: '; }
is_told() { [ "$(told "$1")" = "$2" ] && explained "$1" >"$explanation" && grep -qE -- "$3" "$explanation"; }
tell() {
	echo "told: $(told "$1"); $(explained "$1")"
	tell_state
}
logged() { # SINCE TEXT: on either host
	local host
	for host in host1 host2; do
		quiet_on "$host" vmtwin log vm1 -n 100
	done | awk -v since="$1" '$1 >= since' | grep -E -- "$2" | sort | tail -n 1 | grep .
}

begin() { # WHAT: the VM runs, and has done so for a moment
	what=$1
	check "$what: first all is well" becomes_green || exit
	goes_on 5 >/dev/null
	primary=$(vm_host) || exit
	secondary=$(other "$primary")
	starts=$(boots)
	since=$(date -u +%Y-%m-%dT%H:%M:%S)
}

# is_explained HOST TOLD CAUSE LOG [SECONDS]: sets $command to what explain names. With 0 seconds the first answer must be right.
is_explained() {
	local word colour code
	read -r word colour code <<<"$2"
	check "$what: $2, $3" wait_for "${5:-90}" is_told "$1" "$2" "$3" || { tell "$1"; exit; }
	command=$(grep -oE '`[^`]+`|virsh resume [^ ]+' "$explanation" | tail -n 1 | tr -d '`')
	check "$what: the log says why" logged "$since" "$4"
	printf '%-34s %-8s %-7s %-4s  %s\n' "$what" "$word" "$colour" "$code" "${command:--}" >>"$table"
}

# enter HOST: the command, as a user types it there. Hosts of the lab have no systemd for pcs to start a cluster with.
enter() {
	case $command in
	"pcs cluster start"*) each "host1 host2" start corosync pacemaker ;;
	"") echo "no command is named" && return 1 ;;
	*) on "$1" timeout 60 bash -c "$command" ;;
	esac
}
returns() { # HOST: the command is typed, and the VM is there again
	check "$what: \`$command\`" enter "$1"
	comes_back
}
comes_back() {
	check "$what: ... and the VM is back" read_back $((starts + 1)) 120 || exit
	check "$what: $(verdict)" nothing_lost
}
in_dir() { on "$(mirror_host)" bash -c "cd '$vm_dir' && $1"; } # where it can be written
mirror_host() { state_is host1 PRIM && echo host1 || echo host2; }
# After the first failure the cluster tries the other host. A cleanup before that has ended would leave the second failure.
failed_on_both() { [ "$(quiet_on host1 timeout 20 crm_mon -1 --output-as=xml | grep -c '<failure op_key="vm1_start_0"')" = 2 ]; }
has_tried_both() {
	explained host1 >>"$meanwhile"
	failed_on_both
}
is_enabled_in_vain() {
	: >"$meanwhile"
	pcs resource enable vm1 && wait_for 90 has_tried_both && on host1 timeout 60 crm_resource --wait
}
# There is nothing to type while the cluster starts the VM, stops it after a failed start, or is about to promote the other copy.
# In every other state explain must name a command.
has_named_commands() {
	denies grep -vE '`[^`]+`|^the VM: (starting|stopping)|^the VM: off: the cluster has not promoted the mirror' "$meanwhile"
}
fails_to_start() { # CAUSE LOG
	check "$what: it starts on neither host" is_enabled_in_vain
	check "$what: meanwhile explain names a command, unless the cluster is at work" has_named_commands
	is_explained host1 "off red 2" "start of vm1 failed on host[12]: $1" "the VM does not start: $2" 0
}
pcs() { on host1 timeout 60 pcs "$@"; }

# ---- quick ones --------------------------------------------------------------------------------------------------------

disabled() {
	begin "the VM is disabled"
	check "$what" pcs resource disable vm1
	is_explained "$secondary" "off orange 1" "vm1 is set to stay off" "the cluster stops the VM"
	returns "$secondary"
}
paused() {
	begin "paused by a user"
	check "$what" on "$primary" virsh -q suspend vm1
	is_explained "$primary" "paused orange 1" "paused by a user" "the VM is paused by a user"
	check "$what: \`$command\`" enter "$primary"
	check "$what: ... and the VM goes on" goes_on 5 || exit
	check "$what: ... which status says" wait_for 40 is_green_again "$secondary"
}
is_unprotected() { [ "$(told "$1")" = "running green 1" ]; }
is_green_again() { [ "$(told "$1")" = "running green 0" ]; }
unmanaged() {
	begin "unmanaged, and shut down by virsh"
	check "$what" pcs resource unmanage vm1
	check "$what: virsh shutdown" on "$primary" virsh -q shutdown vm1
	is_explained "$secondary" "off red 2" "vm1 is not managed" "the VM is off: its guest shut down"
	returns "$secondary"
}
damaged() {
	begin "its definition is empty"
	pcs resource disable vm1 >/dev/null
	check "$what: the VM stops" wait_for 60 domain_is_off
	# Until its stop has ended, the agent would save libvirt's definition there again.
	check "$what: ... and its resource" on host1 timeout 60 crm_resource --wait
	check "$what" in_dir 'cp vm1.xml good.xml && : >vm1.xml'
	since=$(date -u +%Y-%m-%dT%H:%M:%S)
	fails_to_start ".*vm1.xml" ".*$vm_dir/vm1.xml"
	check "$what: it is repaired" in_dir 'cat good.xml >vm1.xml && rm good.xml'
	returns host1
}

# ---- slow ones ---------------------------------------------------------------------------------------------------------

mirror_disabled() {
	begin "the mirror is disabled"
	check "$what" pcs resource disable vm1-mirror-clone
	is_explained "$secondary" "off orange 2" "vm1-mirror-clone is disabled" "the cluster stops the VM"
	returns "$secondary"
}
banned() {
	begin "banned from both hosts"
	check "$what: one" pcs resource ban vm1 "$secondary"
	check "$what: the other" pcs resource ban vm1 "$primary"
	is_explained "$primary" "off orange 1" "vm1 is banned from host[12]" "the cluster stops the VM"
	returns "$primary"
}
standby() {
	begin "both hosts are in standby"
	check "$what" pcs node standby --all
	is_explained "$secondary" "off orange 2" "host1 is in standby, host2 is in standby" "the cluster stops the VM"
	returns "$secondary"
}
stay_off() {
	begin "shut down from inside, stay_off"
	check "$what: set" pcs resource update vm1 on_guest_shutdown=stay_off
	check "$what: virsh shutdown" on "$primary" virsh -q shutdown vm1
	is_explained "$secondary" "off orange 1" "vm1 is set to stay off" "the guest has shut down, and the VM stays off"
	returns "$secondary"
	check "$what: unset" pcs resource update vm1 on_guest_shutdown=
}
missing() {
	begin "an image is missing"
	pcs resource disable vm1 >/dev/null
	check "$what: the VM stops" wait_for 60 domain_is_off
	check "$what" in_dir 'mv vm1.qcow2 elsewhere'
	fails_to_start ".*vm1.qcow2'" ".*vm1.qcow2.*No such file"
	check "$what: it is put back" in_dir 'mv elsewhere vm1.qcow2'
	returns host1
}
failed_often() {
	begin "it failed too often"
	check "$what: once is enough" pcs resource meta vm1 migration-threshold=1
	check "$what: on $primary" qemu_dies "$primary"
	check "$what: it runs on $secondary" read_back $((starts + 1)) 120 || exit
	starts=$(boots)
	check "$what: on $secondary" qemu_dies "$secondary"
	is_explained "$primary" "off red 2" "monitor of vm1 failed on host[12]: domain vm1 is" "the VM is .*the cluster starts it again"
	returns "$primary"
	check "$what: as before" pcs resource meta vm1 migration-threshold=3
}
constraint() {
	begin "kept off by a constraint, other host off"
	for service in pacemaker corosync; do lab service "$lab_name" "$secondary" stop "$service"; done
	check "$what" on "$primary" timeout 60 pcs constraint location vm1 avoids "$primary"
	is_explained "$primary" "off red 2" "a constraint keeps vm1 off $primary" "the cluster stops the VM"
	returns "$primary"
	for service in corosync pacemaker; do lab service "$lab_name" "$secondary" start "$service"; done
}
all_stopped() {
	begin "all resources are stopped"
	check "$what" pcs property set stop-all-resources=true
	is_explained "$secondary" "off orange 2" "stop-all-resources" "the cluster stops the VM"
	returns "$secondary"
}
without_pacemaker() {
	begin "Pacemaker stopped in maintenance"
	check "$what: maintenance mode" maintenance true
	check "$what" each "host1 host2" stop pacemaker
	check "$what: the VM runs, and is not protected" wait_for 75 is_unprotected "$primary"
	check "$what: it ends" on "$primary" virsh -q destroy vm1
	check "$what: the log has it soon" wait_for 40 logged "$since" "the cluster has not started it again"
	is_explained "$primary" "off red 2" "Pacemaker does not answer on this host" "the cluster has not started it again"
	check "$what: \`$command\`" enter "$primary"
	what="then the maintenance mode"
	is_explained "$primary" "off red 2" "maintenance mode" "."
	returns "$primary"
}
unfenced() {
	begin "the fencing of its host fails"
	lab fence-mode "$lab_name" fail
	check "$what" lab power-cut "$lab_name" "$primary"
	check "$what: once it has been tried" wait_for 60 says 0 "of $primary failed" on "$secondary" timeout 60 pcs stonith history
	is_explained "$secondary" "? red 2" "the fencing of $primary has failed" "the fencing of $primary has failed"
	check "$what: \`$command\` helps" says 0 "vm1: running on $secondary" on "$secondary" timeout 200 bash -c "$command --yes"
	lab fence-mode "$lab_name" normal
	is_on "$primary" || lab boot "$lab_name" "$primary"
	comes_back
}
full() {
	local overlay=$vm_dir/vm1.full
	begin "paused, as the disk is full"
	check "$what: in an overlay each write needs space" on "$primary" timeout 60 virsh -q snapshot-create-as vm1 full --disk-only --atomic
	on "$primary" bash -c 'fallocate -l "$(($(stat -f -c "%a * %S" /run/disk) - 65536))" /srv/ballast; dd if=/dev/zero of=/srv/ballast2 bs=4k 2>/dev/null; sync -f /srv'
	is_explained "$secondary" "paused orange 1" "free some space for $vm_dir" "the VM is paused"
	on "$primary" rm -f /srv/ballast /srv/ballast2
	check "$what: with space again it goes on" goes_on 20
	check "$what: blockcommit" on "$primary" timeout 60 virsh -q blockcommit vm1 vda --active --pivot --wait
	on "$primary" bash -c "rm -f $overlay; virsh -q snapshot-delete vm1 full --metadata"
}

# The unit's file is read when the unit starts.
restart_unit() {
	pcs resource disable vm1-mirror-clone && wait_for 60 unit_stopped host1 && wait_for 60 unit_stopped host2 &&
		pcs resource enable vm1-mirror-clone && becomes_green && vm_host
}
manual() {
	local host
	begin "failover = manual, its host is dead"
	for host in host1 host2; do
		on "$host" bash -c 'echo "failover = manual" >>/etc/vmtwin/units/vm1.conf && sync -f /etc/vmtwin/units/vm1.conf'
	done
	check "$what: set" restart_unit
	begin "$what"
	check "$what: vmtwin move works" on "$primary" timeout 200 vmtwin move vm1
	begin "$what"
	check "$what" lab power-cut "$lab_name" "$primary"
	check "$what: the log of $secondary" wait_for 60 shows "$secondary" 'failover = manual.*run `vmtwin force-primary vm1`'
	is_explained "$secondary" "off red 2" "has not promoted the mirror" "$primary left the cluster"
	for host in host1 host2; do
		wait_for 60 is_on "$host"
		wait_for 60 quiet_on "$host" bash -c "sed -i '/^failover/d' /etc/vmtwin/units/vm1.conf && sync -f /etc/vmtwin/units/vm1.conf"
	done
	comes_back
	check "$what: unset" restart_unit
}

quick="disabled paused unmanaged damaged"
slow="mirror_disabled banned standby stay_off missing failed_often constraint all_stopped without_pacemaker unfenced full manual"
[ "$VT_SOAK" = yes ] || slow=''
for situation in ${VT_SITUATIONS:-$quick $slow}; do
	$situation
done
check "PRIM and SECOND green" becomes_green
tidy
printf '%-34s %-8s %-7s %-4s  %s\n' situation VM colour exit command | cat - "$table" | sed 's/^/       /'
