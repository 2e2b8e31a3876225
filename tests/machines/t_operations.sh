# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154,SC2317 # sourced after lib/session.sh; hooks are called by their names
# After: readme
# README's "Try it", and then the everyday jobs of the guide, which the end of this file lists: each command as it stands there. A section may have a hook before_NAME
# and after_NAME, where NAME is its heading in small letters with underscores. After each section all VMs write, and have lost nothing.
# vm2 has UEFI and a TPM. VT_FROM=NAME begins with that section.

readonly images=/var/lib/libvirt/images
vms=vm1
declare -A ran_on

# A line without a comment is typed on the host that does not have its VM.
hosts_for() { # LINE
	local name
	name=$(grep -oE 'vm[0-9]|erp' <<<"$1" | head -n1)
	case $1 in
	*"# both" | *"on both hosts") echo both ;;
	*"# host"[12]) echo "${1##*# }" ;;
	*"# where"*) echo "${ran_on[$name]}" ;;
	*) other "${ran_on[${name:-vm1}]:-host1}" ;;
	esac
}

# Smaller, faster, and the test guest; a log that is followed is left after a while.
own_line() { # LINE
	local line
	read -r line <<<"${1%% # *}"
	line=${line//--memory 2048/--memory 192 $(guest_options vm3)}
	line=${line//--within 5min/--within ${within_s}s}
	[[ $line != "vmtwin log"*" -f"* ]] || line="timeout 5 $line | grep -F '[host1]'"
	echo "$line"
}

find_vms() {
	local name
	for name in $vms; do ran_on[$name]=$(host_of "$name" || echo "${ran_on[$name]}"); done
}

type_block() { # PAGE SECTION BLOCK
	local line
	while read -r -u 5 _ _ line; do
		find_vms
		case $line in
		reboot*) need "$2: $line" goes_off "$(hosts_for "$line")" reboot ;;
		*) type_step "$2" "$(hosts_for "$line")" "$(own_line "$line")" || exit 1 ;;
		esac
	done 5< <(blocks "$1" | grep "^$2 $3 ")
}

# A renamed VM keeps its console.
all_are_well() { # WHAT
	local name
	need "$1: all are green" wait_for 300 all_green
	for name in $vms; do
		need "$1: $name writes" of "${name/erp/vm2}" goes_on 5 300
		need "$1: $name: $(of "${name/erp/vm2}" verdict)" of "${name/erp/vm2}" nothing_lost
	done
}

# Since $day_began. Both hosts have the same history.
no_alarm() {
	on host1 cat /var/lib/vmtwin/events.json |
		json_says --argjson since "$day_began" '[.events[] | select(.alarm and .raised >= $since) | .text] | debug | length == 0'
}

# ---- what the sections need, and what they have to bring about -----------------------------------------------------------------

has_its_tpm() { are_equal "$(tpm_certificate "$(host_of "$1")" "$1")" "$(cat "$lab_dir/tpm")"; } # VM

before_protect_a_vm() {
	tpm_install || exit 1
	need "a VM with UEFI and a TPM" vm_make vm2 --memory 256 --boot uefi,firmware.feature0.name=secure-boot,firmware.feature0.enabled=no --tpm default
	tpm_certificate host1 vm2 >"$lab_dir/tpm"
	need "its TPM has a certificate" test -s "$lab_dir/tpm"
	vms="vm1 vm2"
}
after_protect_a_vm() {
	check "vm2 has its TPM" has_its_tpm vm2
	check "libvirt's pool lists the directory, not the image that has moved" \
		test "$(host host1 'virsh pool-list --name | xargs -n1 virsh -q vol-list' | awk '$1 ~ /^vm2/ { print $1 }')" = vm2
}

before_a_new_vm() { image_put vm3 && vms="vm1 vm2 vm3" ran_on[vm3]=host1; }

block_add_a_disk_2() {
	need "a disk as virt-manager adds it" host "${ran_on[vm1]}" "qemu-img create -f qcow2 $images/more.qcow2 1G &&
		virsh attach-disk vm1 $images/more.qcow2 vdc --subdriver qcow2 --persistent"
	check "status names the command" wait_for 90 shows host1 "vmtwin import-disk vm1 vdc"
	type_block "$@"
}
after_keep_two_vms_apart() {
	check "each runs on its host" wait_for 300 eval '[ "$(host_of vm1) $(host_of vm3)" = "host1 host2" ]'
	need "that is ended" type_line host1 "vmtwin set vm1 prefer= && vmtwin set vm3 prefer="
}
block_the_screen_of_a_vm_1() {
	need "the page has that command" are_equal "vmtwin screen vm1" "$(blocks "$1" | sed -n "s/^$2 $3 //p")"
	check "a viewer gets the screen" screen_answers "$(other "${ran_on[vm1]}")" vm1
}

before_insert_a_cd() { type_step "an image" "$(hosts_for vm1)" "head -c 1M /dev/zero >/root/tools.iso"; }
block_remove_a_disk_1() { type_line "$(hosts_for vm1)" "$(blocks "$1" | sed -n "s/^$2 $3 //p") --yes"; }
after_remove_a_disk() { check "its image is listed" says 0 unused/more.qcow2 on host1 vmtwin leftovers vm1; }
# vm3 ignores the request from now on.
before_the_ups_runs_out() {
	stubborn=vm3
	find_vms
	need "vm3 becomes stubborn" host "${ran_on[vm3]}" "EDITOR=\"sed -i s/panic=0/'& vmtwin.ignore_button=1'/\" virsh edit vm3 && vmtwin restart vm3"
	[ "${ran_on[vm1]}" != "${ran_on[vm2]}" ] || need "the VMs are on both hosts" type_line host1 "vmtwin move vm2"
	need "vm2 stays off if its guest shuts down" type_line host1 "vmtwin set vm2 on_guest_shutdown=stay_off"
	all_are_well "before the shutdown"
}
on_both() { host host1 "$1" & host host2 "$1"; wait; } # LINE
block_the_ups_runs_out_1() {
	site_goes_down "shutdown --site" host1 "$vms" host host2 "$(own_line "$(blocks "$1" | sed -n "s/^$2 1 //p")")"
}
connects_ups() { # PROGRAM PAGE SECTION BLOCK
	local host
	check "$1: check warns" says 0 "UPS: $1 would power this host off alone" with_line . on host1 vmtwin check
	type_block "${@:2}"
	for host in host1 host2; do check "$1: check on $host no longer warns" lacks 'UPS:' with_line . on $host vmtwin check; done
}
block_the_ups_runs_out_2() {
	type_step NUT both "apt-get install ${ups_packages[0]} && cd /etc/nut && echo MODE=standalone >nut.conf && echo 'ups.status: OL' >ups.dev &&
		printf '[ups]\\ndriver = dummy-ups\\nport = ups.dev\\n' >ups.conf && printf '[mon]\\npassword = test\\nupsmon primary\\n' >upsd.users &&
		echo 'MONITOR ups@127.0.0.1 1 mon test primary' >>upsmon.conf && sed -i 's/^FINALDELAY.*/FINALDELAY 0/; /^POWERDOWNFLAG/d' upsmon.conf &&
		systemctl restart nut-server" || exit 1
	connects_ups NUT "$@"
	type_step NUT both "sed -i 's/--within 5min/--within ${within_s}s/' /etc/nut/upsmon.conf && systemctl restart nut-monitor" || exit 1
	let_run 10 # upsmon logs in
	site_goes_down "NUT on both hosts" host2 "$vms" on_both "upsmon -c fsd"
	type_step apcupsd both "apt-get purge ${ups_packages[0]} && apt-get install ${ups_packages[1]}" || exit 1
	connects_ups apcupsd "$@"
	type_step apcupsd both "sed -i 's/--within 5min/--within ${within_s}s/' /etc/apcupsd/doshutdown" || exit 1
	site_goes_down apcupsd host1 "$vms" host host1 "/etc/apcupsd/apccontrol doshutdown"
}
after_the_ups_runs_out() {
	find_vms
	check "the planned work and the shutdowns have raised no alarm" no_alarm
	need "vm3 obeys again" host "${ran_on[vm3]}" "EDITOR='sed -i s/vmtwin.ignore_button=1//' virsh edit vm3 && virsh destroy vm3"
	need "the cluster starts it" of vm3 read_back $(($(of vm3 founds) + 1)) 300
	check "that restart was an alarm" wait_for 60 says fail 'vm3 runs on host. again' no_alarm
	day_began=$(($(date +%s) + 1))
	type_line host1 "pcs resource cleanup" >/dev/null
}

last_write() { awk '$1 == "ACK" && $2 > most { most = $2 } END { print most }' "$world/console/$1.log"; } # VM: its number
before_virtnbdbackup() { mkdir -p "$world/backup" && type_step share both "ln -sfn /run/world/backup /backup"; }
block_virtnbdbackup_1() {
	type_block "$@"
	need "vm3 moves" type_line host1 "vmtwin move vm3"
	all_are_well moved
	type_block "$@"
	check "that backup is incremental" compgen -G "$world/backup/vm3/vda.inc.*"
	check "the move has raised no alarm" no_alarm
	need "vm3's host dies" machine_kill "${ran_on[vm3]}"
	need "it is back" wait_for 120 machine_is_up "${ran_on[vm3]}"
	all_are_well "after the failover"
	check "that was an alarm" says fail 'vm3 has been running on' no_alarm
	day_began=$(($(date +%s) + 1))
	type_block "$@"
	check "that one begins a new series" not compgen -G "$world/backup/vm3/vda.inc.*"
	backed_up=$(last_write vm3)
	type_block "$@"
	need "vm3 writes on" of vm3 goes_on 50 120
}
# The oracle has to miss what was written since the backup, and no more.
after_virtnbdbackup() {
	local lost written
	need "vm3 has started" wait_for 300 denies of vm3 nothing_lost
	lost=$(of vm3 lost) written=$(last_write vm3)
	check "it lacks the $lost writes since the backup" test "$lost" -ge 50 -a "$lost" -le $((written - backed_up))
	need "vm3 is stopped" type_line host1 "vmtwin stop vm3"
	: >"$world/console/vm3.log"
	need "and started" type_line host1 "vmtwin start vm3"
}

after_rename_a_vm() {
	vms="vm1 erp vm3"
	need "it starts on the other host" type_line host1 "vmtwin move erp"
	check "with its TPM" has_its_tpm erp
}

# The secondary's worker is restarted, and the primary's is not.
after_a_new_cluster_key() {
	local name
	find_vms
	for name in $vms; do [ "${ran_on[$name]}" = host1 ] || need "$name moves" type_line host1 "vmtwin move $name host1"; done
	need "they pair with the new key" type_line host1 "vmtwin standby host2 && vmtwin unstandby host2"
}

after_give_a_vm_back() {
	need "libvirt starts vm3" on "${ran_on[vm3]}" virsh start vm3
	need "vm3 writes" of vm3 goes_on 5 300
	check "vm3: $(of vm3 verdict)" of vm3 nothing_lost
	# The topics that follow know vm1 alone.
	need "vm3 is ended" on "${ran_on[vm3]}" virsh destroy vm3
	vms="vm1 erp"
}

block_delete_a_vm_1() { type_line host1 "$(blocks "$1" | sed -n "s/^$2 $3 //p") --yes"; }
after_delete_a_vm() {
	local host
	for host in host1 host2; do check "$host has nothing of erp" says_nothing on $host find $images /etc/libvirt/qemu -name 'erp*' -o -name 'vm2*'; done
	need "vm1 gets its defaults" type_line host1 "vmtwin set vm1 guest_check="
	vms=vm1
}

# ---- the pages --------------------------------------------------------------------------------------------------------------------

hook() { ! declare -F "$1" >/dev/null || "$@"; }
type_section() { # PAGE SECTION
	local block numbers
	numbers=$(blocks "$1" | awk -v section="$2" '$1 == section { print $2 }' | uniq)
	need "$2: the page has commands there" test -n "$numbers"
	hook "before_$2"
	for block in $numbers; do
		if declare -F "block_$2_$block" >/dev/null; then "block_$2_$block" "$1" "$2" "$block"; else type_block "$1" "$2" "$block"; fi
	done
	hook "after_$2"
	all_are_well "$2"
}

day_began=$(date +%s)
from=${VT_FROM:-}
[ -n "$from" ] || type_section "$repo/README.md" try_it
[ -z "$from" ] || vms=$(on host1 ls /etc/vmtwin/units | sed 's/.conf$//' | xargs)
type_sections() { # PAGE SECTION...
	local section
	for section in "${@:2}"; do
		[ "$section" != "$from" ] || from=''
		[ -n "$from" ] || type_section "$1" "$section"
	done
}
type_sections "$repo/docs/guide/VMS.md" protect_a_vm a_new_vm stop_and_start_a_vm change_a_vm insert_a_cd change_a_setting keep_two_vms_apart \
	add_a_disk a_slow_disk a_larger_disk remove_a_disk the_screen_of_a_vm a_guest_that_hangs
type_sections "$repo/docs/guide/HOSTS.md" work_on_a_host the_ups_runs_out
type_sections "$repo/docs/guide/VMS.md" what_was_set_aside
type_sections "$repo/docs/reference/BACKUP-BY-HAND.md" virtnbdbackup
type_sections "$repo/docs/guide/VMS.md" rename_a_vm
type_sections "$repo/docs/guide/HOSTS.md" a_new_cluster_key
type_sections "$repo/docs/guide/VMS.md" give_a_vm_back delete_a_vm
check "the planned work since then has raised no alarm" no_alarm
