# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2119,SC2120 # variables are the tests'; bash -c gets its own
# What the lab's tests share: the lab they run in, the unit vm1 with its VM, and what they ask of both.
#
# Environment, set by run: VT_LAB (the lab's name), VT_TEST (the test's), VT_RESULTS (file that counts checks),
# VT_BUILD (the build directory), VT_SOAK (yes: long), VT_SEED (of the random moments), VT_GUEST (sector, calm, small, database or debian),
# VT_CACHE (a directory that the labs of one build share).

test_home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
repo=$(cd "$test_home/../.." && pwd)
build=${VT_BUILD:-$repo/build}
lab_name=${VT_LAB:?tests are started by tests/lab/run}
lab_dir=${VMTWIN_LAB_DIR:-/var/tmp/vmtwin-lab}/$lab_name
world=$lab_dir/world
console=$world/console/vm1.log
guest=$build/guest
vm_dir=/var/lib/libvirt/images/vm1
store=/var/lib/libvirt/images/.vmtwin/vm1
export VT_EMULATOR=/usr/local/bin/qemu-system-x86_64 # tests/guest/emulator
lease_ms=${VT_LEASE_MS:-30000}
guest_image=vm1.qcow2 guest_kind=() green_limit_s=120 start_limit_s=120 boot_limit_s=90
case ${VT_GUEST:-small} in
debian) guest_image=debian.qcow2 green_limit_s=180 start_limit_s=300 boot_limit_s=240 ;;
calm) VT_GUEST_WORDS=vmtwin.rate=5 ;;
database) VT_GUEST_WORDS="vmtwin.single=1 vmtwin.rate=100 vmtwin.ring_mib=4" ;;
sector) guest_image=sector.qcow2 guest_kind=(--sector) ;;
esac

# shellcheck source=SCRIPTDIR/../../lib/suite.sh
. "$repo/tests/lib/suite.sh"
# shellcheck source=SCRIPTDIR/../../lib/io.sh
. "$repo/tests/lib/io.sh"
# shellcheck source=SCRIPTDIR/fault.sh
. "$test_home/lib/fault.sh"
# shellcheck source=SCRIPTDIR/iso.sh
. "$test_home/lib/iso.sh"
# shellcheck source=SCRIPTDIR/follow.sh
. "$test_home/lib/follow.sh"
# shellcheck source=SCRIPTDIR/enter.sh
. "$test_home/lib/enter.sh"

lab() { "$test_home/lab" "$@"; }
on() (enter_host "$@") # HOST CMD...
quiet_on() { on "$@" 2>/dev/null </dev/null; }
oracle() { "$guest/oracle" "$@"; }
other() { [ "$1" = host1 ] && echo host2 || echo host1; }

# ---- checks ------------------------------------------------------------------------------------------------------

note() { echo "       $VT_TEST: $*"; }

# need: a check without which the test can't go on.
need() { check "$@" || exit 1; }

# says EXIT TEXT CMD...: CMD ends with this code (or "fail": any but 0) and its output holds TEXT.
says() {
	local want=$1 text=$2 out rc=0
	shift 2
	out=$("$@" 2>&1) || rc=$?
	if [ "$want" = fail ]; then
		[ $rc != 0 ] || { echo "it succeeded: $out"; return 1; }
	elif [ $rc != "$want" ]; then
		echo "exit $rc, not $want: $out"
		return 1
	fi
	grep -qiE -- "$text" <<<"$out" || { echo "no '$text' in: $out"; return 1; }
}

# ---- the unit's state --------------------------------------------------------------------------------------------

# state_of HOST [ASKED]: "PRIM green uptodate", as the command shows it on ASKED (default: HOST itself).
state_of() {
	quiet_on "${2:-$1}" timeout 15 vmtwin status vm1 |
		awk -v host="$1" '{ at = $1 == "vm1" ? 2 : 1 } $at == host { print $(at + 1), $(at + 2), $(at + 3); exit }'
}

state_is() { # HOST STATE [ASKED]
	local state
	state=$(state_of "$1" "${3:-$1}")
	[ -n "$state" ] || return "$no_answer"
	[[ $state == $2* ]]
}

# Both hosts see one PRIM and one SECOND, both green.
is_green() {
	local host table
	for host in host1 host2; do
		table=$(quiet_on "$host" timeout 15 vmtwin status vm1) || return 1
		grep -q ' PRIM  *green' <<<"$table" && grep -q ' SECOND  *green' <<<"$table" || return 1
	done
}

tell_state() {
	local host
	for host in host1 host2; do
		echo "$host says:"
		quiet_on "$host" timeout 15 vmtwin status vm1 2>&1
		quiet_on "$host" timeout 15 vmtwin explain vm1 2>&1
		echo "VM: $(quiet_on "$host" timeout 10 virsh -q domstate --reason vm1 2>&1 | head -n1)"
		quiet_on "$host" bash -c 'for p in $(pgrep -x "vmtwin-worker|qemu-system-x86"); do
			echo "$p $(cat /proc/$p/comm): $(cat /proc/$p/task/*/wchan | tr "\0" " ")"; done'
	done
	echo "FUSE requests that wait, by connection: $(grep -H . /sys/fs/fuse/connections/*/waiting 2>/dev/null | tr '\n' ' ')"
	echo "the guest's last words: $(tail -n 3 "$console" | tr '\r\n' '  ')"
	quiet_on host1 timeout 15 crm_mon -1rfnA || quiet_on host2 timeout 15 crm_mon -1rfnA
	return 1
}

has_become_green() { may_be_green && is_green; }
becomes_green() { wait_for "${1:-$green_limit_s}" has_become_green || is_green || tell_state; }

# The mirror is well on both hosts, whatever their readiness.
is_mirrored() { explains host1 '^state: (PRIM|SECOND) green' && explains host2 '^state: (PRIM|SECOND) green'; }
becomes_mirrored() { wait_for "${1:-$green_limit_s}" is_mirrored || tell_state; }
# Without a quorum device fence_vmtwin can't work, and nothing is green, until the test has seen to that.
becomes_well() {
	if [ "${VT_FENCING:-}" = vmtwin ] && ! quiet_on host1 grep -qE 'device \{|name: witness' /etc/corosync/corosync.conf; then
		becomes_mirrored
	else
		becomes_green
	fi
}

mode_is() { # MODE: both hosts say so
	local both
	both=$(quiet_on host1 timeout 15 vmtwin status vm1 --json | jq -r '[.units[0].hosts[].mode] | join(" ")')
	[ "$both" = "$1 $1" ] || { echo "the modes are: $both"; return 1; }
}
mode_becomes() { wait_for 30 mode_is "$1" >/dev/null || mode_is "$1"; }

# It ends with 1 only if the domain is known not to run, so that `not` does not take a silent libvirt for a VM that is off.
domain_runs_on() { # HOST DOMAIN
	local answer code=0
	answer=$(on "$1" timeout 10 virsh -q domstate "$2" 2>&1 </dev/null) || code=$?
	case $code:$answer in
	0:*) grep -qx running <<<"$answer" ;;
	1:*"failed to get domain"*) return 1 ;; # It is not defined there.
	255:*) return 1 ;;                      # The host is off.
	*) return "$no_answer" ;;
	esac
}
qemu_dies() { on "$1" bash -c 'kill -KILL "$(</run/libvirt/qemu/vm1.pid)"'; } # HOST
vm_runs_on() { domain_runs_on "$1" vm1; } # HOST

# The host whose VM runs; fails unless it is exactly one. A libvirtd that has just gone on after a hang gets a moment to answer.
vm_host() {
	local host at='' tries
	for tries in 1 2 3 4 5; do
		for host in host1 host2; do
			vm_runs_on "$host" && at=$at$host
		done
		[ -z "$at" ] || break
		[ "$tries" = 5 ] || let_run 1
	done
	[ "$at" = host1 ] || [ "$at" = host2 ] || {
		echo "the VM runs on '${at:-no host}'" >&2
		for host in host1 host2; do quiet_on "$host" timeout 10 virsh -q list --all >&2; done
		return 1
	}
	echo "$at"
}
coordinator() { quiet_on host1 timeout 15 crmadmin -D | grep -o 'host[12]'; } # Pacemaker's

# stays_on HOST: the VM runs there. If not, the logs say what has failed and what Pacemaker has decided.
stays_on() {
	[ "$(vm_host)" != "$1" ] || return 0
	grep -hE 'Actions: |Unexpected result|Setting (master|fail-count)-' "$lab_dir"/hosts/*/log/pacemaker/pacemaker.log | sort | tail -n 40
	quiet_on "$1" timeout 15 vmtwin log vm1 -n 20
	quiet_on "$1" timeout 15 cibadmin --query --xpath //rsc_location
	return 1
}

boots() { grep -c '^BOOT ' "$console"; }
founds() { grep -c '^FOUND ' "$console"; }

# The guest reads back everything within the limit: it has started COUNT times by then.
read_back() { oracle --wait-found "$1" --timeout "${2:-$boot_limit_s}" "$console" || tell_state; } # COUNT [SECONDS]
goes_on() { oracle --wait-acks "${1:-20}" --timeout "${2:-60}" "$console" || tell_state; } # [ACKS [SECONDS]]
nothing_lost() { oracle "$console"; }
last_boot() { tac "$console" | sed '/^BOOT /q' | tac; }
# The oracle judges the last boot as the one that came right after those in LOG. The console goes on from there.
follows() { # LOG
	{ cat "$1" && echo && last_boot; } >"$world/joined.log" && cat "$world/joined.log" >"$console" && nothing_lost
}
# No guest has told that it is alive after a newer one of its VM had begun. That needs no disk, and no acknowledged write. When a
# host has hung as a whole, its guard has hung too, so its guest may run for a moment.
one_guest_at_a_time() {
	local log fault='late heartbeat'
	[ ! -e "$world/a-host-has-hung" ] || fault='an older boot is alive'
	for log in "$world"/console/*.log; do
		[ ! -s "$log" ] || lacks "$fault" with_line '^acknowledged' oracle "$log" || return 1
	done
}
verdict() { oracle "$console" | grep '^acknowledged'; }

# The longest silence of the guest between stall_begin and stall_end, in milliseconds.
readonly link_timeout_ms=5000 # a unit's default
readonly hiccup_ms=5000       # what an emulated guest beside other labs may lose without any fault
stall_begin() {
	stall_log=$(mktemp)
	"$guest/oracle" --stamp "$stall_log" "$console" &
	stall_pid=$!
}
stall_end() {
	kill "$stall_pid"
	wait "$stall_pid" 2>/dev/null
	stall_ms=$(oracle --stalls "$stall_log" | sed -n 's/^longest gap \([0-9]*\) ms.*/\1/p')
	rm -f "$stall_log"
}
# stall_within WHAT MS: ends the measurement. MS is how long the fault makes the product wait.
stall_within() {
	stall_end
	timely "$1: the guest's longest stall" "$stall_ms" $(($2 + hiccup_ms))
}

# From HOST's death to the VM's start: twice the longest time that explain predicts.
takeover_limit_ms() { # HOST
	quiet_on "$(other "$1")" timeout 15 vmtwin explain vm1 | grep "^If $1 fails now" | grep -oE '[0-9]+ s\b' | sort -n |
		awk -v margin=$hiccup_ms 'END { print NR ? 2000 * $1 + margin : 0 }'
}

# Both hosts hold the same bytes. Only at rest: VM stopped, both in step.
store_sums() {
	on "$1" bash -c 'cd "$1" && find . -type f -print0 | sort -z | xargs -0 sha256sum' - "$store/data"
}
stores_equal() {
	local first
	first=$(store_sums host1) && diff - <(store_sums host2) <<<"$first"
}

# The last check of a topic: both hosts are off afterwards.
images_are_sound() { # AFTERWARDS, as the topic declares it. If that is empty, each host must have an image.
	local host said
	for host in host1 host2; do
		[ "$(stat -c %s "$lab_dir/hosts/$host/disk")" != 0 ] || continue # The topic has destroyed it.
		said=$(lab autopsy "$lab_name" "$host" "$test_home/check-images") || { echo "$host: $said"; return 1; }
		[ -n "$1$said" ] || { echo "$host has no image"; return 1; }
	done
}

# A random moment: up to SECONDS, from the seed that was told.
random_pause() { let_run "$((RANDOM % $1)).$((RANDOM % 10))"; }

# agent HOST NAME UNIT ACTION [MS [VARIABLE=VALUE...]]: calls the agent by hand, as Pacemaker would.
agent() {
	local host=$1 name=$2 unit=$3 action=$4 ms=${5:-60000}
	shift $(($# > 5 ? 5 : $#))
	on "$host" timeout 150 env OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE="$unit-$name" OCF_RESKEY_unit="$unit" \
		OCF_RESKEY_crm_feature_set=3.16.2 OCF_RA_VERSION_MAJOR=1 OCF_RA_VERSION_MINOR=1 \
		OCF_RESKEY_CRM_meta_timeout="$ms" "$@" "/usr/lib/ocf/resource.d/vmtwin/$name" "$action"
}

# From now on vmtwin-watch runs on both hosts, also after a boot. Other tests do without its load.
watch_begins() {
	local host
	touch "$world/watched"
	for host in host1 host2; do
		on "$host" bash -c 'setsid /usr/libexec/vmtwin/vmtwin-watch >>/var/log/vmtwin-watch.out 2>&1 </dev/null &' || return 1
	done
}

each() { # HOSTS VERB SERVICE...
	local hosts=$1 verb=$2 host service
	shift 2
	for host in $hosts; do
		for service in "$@"; do
			lab service "$lab_name" "$host" "$verb" "$service" || return 1
		done
	done
}

maintenance() { on host1 timeout 60 pcs property set maintenance-mode="$1"; }

# nothing_left NAMESPACES: no process in them, no mount, loop device, network link or directory of the lab.
nothing_left() {
	local link pid
	# Numbers of namespaces return: another lab's host may have the same, but not the mounts.
	while read -r link; do
		pid=${link#/proc/}
		pid=${pid%%/*}
		! grep -qF "/$lab_name/" "/proc/$pid/mountinfo" 2>/dev/null || { echo "process $pid lives in one of $1"; return 1; }
	done < <(find /proc/[0-9]*/ns/ -type l -printf '%p %l\n' 2>/dev/null | awk 'NR == FNR { gone[$0]; next } $2 in gone { print $1 }' <(echo "$1") -)
	! grep -F "/$lab_name/" /proc/mounts || return 1
	! losetup -a | grep -F "/$lab_name/" || return 1
	! pgrep -fa "(__keeper|hostinit.*/)$lab_name( |$)" || return 1
	! ip -o link | grep -E " (br[01]|p[123]r[01]|ring[01])[@:]" || return 1
	[ ! -e "$lab_dir" ] || { echo "$lab_dir is left"; return 1; }
}

# ---- typing what a user types --------------------------------------------------------------------------------------

# commands FILE: the commands of a file, one a line: no comments, continued lines joined.
commands() { sed -e ':a' -e '/\\$/{N;s/\\\n[[:space:]]*//;ba' -e '}' "$1" | sed -e '/^[[:space:]]*\(#\|$\)/d'; }

# type_commands HOST FILE [ECHO]: runs them there; ECHO (a command) is given each before it is run.
type_commands() {
	local host=$1 line out
	while read -r -u 3 line; do
		[ $# -lt 3 ] || "$3" "$host" "$line"
		out=$(on "$host" timeout 60 bash -c "$line" 2>&1 </dev/null) || {
			echo "$host: $line"
			echo "$out"
			return 1
		}
	done 3< <(commands "$2")
}

# ---- setting vm1 up --------------------------------------------------------------------------------------------------

readonly create_vm1="vmtwin create vm1 --directory $vm_dir --hosts host1,host2 --good-host host1"
# What a test says of its lab: lines "# Fencing: vmtwin" (fence_vmtwin alone), "# Lease: short" (where it is not the soak).
if [ "${VT_FENCING:-}" = vmtwin ]; then
	readonly cluster_files="vmtwin-fencing.pcs first-cluster.pcs"
else
	readonly cluster_files="lab-fencing.pcs first-cluster.pcs"
fi

# A VM in its directory on host1, as a user of plain libvirt has one.
put_vm() {
	mkdir -p "$world/guest"
	cp "$guest/vmlinuz" "$guest/initrd" "$world/guest/"
	cp "$guest/$guest_image" "$world/guest/vm1.qcow2"
	"$test_home/../guest/mkxml" "${guest_kind[@]}" vm1 "$(cat "$guest/type")" "$vm_dir/vm1.qcow2" /run/world/console/vm1.log \
		/run/world/guest "${VT_GUEST_WORDS:-}" >"$world/guest/vm1.xml"
	on host1 bash -c 'mkdir -p "$1" && cp /run/world/guest/vm1.qcow2 /run/world/guest/vm1.xml "$1" && sync -f "$1"' - "$vm_dir"
}

# pcs costs more than all the rest of a new lab. So only the first lab of a build types the examples, and later ones load what came of them.
configure_cluster() {
	local file made=$VT_CACHE/${cluster_files// /+}.xml
	[ ! -e "$made" ] || { on host1 timeout 60 cibadmin --modify --scope configuration --xml-pipe <"$made"; return; }
	for file in $cluster_files; do commands "$repo/crm-config/examples/$file"; done | on host1 timeout 300 pcs-lines &&
		on host1 cibadmin --query --scope configuration >"$made.$$" &&
		sed -i '/<nodes>/,/<\/nodes>/d; /name="cluster-name"/d' "$made.$$" && mv "$made.$$" "$made"
}

# The state from which every topic begins: the VM runs on host1 and writes, and both hosts are well.
vm1_up() {
	local host
	put_vm && reader_put || return 1
	for host in host1 host2; do
		# shellcheck disable=SC2086 # words
		on "$host" $create_vm1 >/dev/null || return 1
		[ "$lease_ms" -ge 30000 ] || on "$host" sed -i '$a timing = fast' /etc/vmtwin/units/vm1.conf
		[ "$lease_ms" -le 30000 ] || on "$host" sed -i "s/^lease_ms = .*/lease_ms = $lease_ms/" /etc/vmtwin/units/vm1.conf
	done
	configure_cluster && read_back 1 "$start_limit_s" && check "vm1 is ready" vm1_ready
}

# vm1 as vm1_up leaves it, on either host.
vm1_ready() {
	lab mend "$lab_name" all
	mend_ports
	lab fence-mode "$lab_name" normal
	becomes_well && vm_host && goes_on 10 && configuration_is_durable
}
# What sed or mv has just written is empty after a power cut.
configuration_is_durable() { on host1 sync -f /etc/vmtwin /usr/libexec/vmtwin && on host2 sync -f /etc/vmtwin /usr/libexec/vmtwin; }
