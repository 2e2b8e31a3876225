# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by tests after lib/test.sh
# Readiness as an operator meets it: what status says, and typing the command that it recommends.

# shellcheck source=SCRIPTDIR/domain.sh
. "$test_home/lib/domain.sh"

health() { quiet_on "$1" timeout 15 vmtwin status vm1 --json | jq -r ".units[0].health.$2 // empty"; } # HOST KEY

# Both hosts say so, and neither ends with 0.
names_cause() { # PATTERN
	local host table
	for host in host1 host2; do
		! table=$(quiet_on "$host" timeout 15 vmtwin status vm1) && grep -qE -- "$1" <<<"$table" || return 1
	done
}
is_named() { wait_for 75 names_cause "$1" || tell_state; } # PATTERN

# Both hosts have judged since this was called: a move to where the VM is does nothing else.
judged() { on "$1" timeout 60 vmtwin move vm1 "$1"; } # THE VM'S HOST

# A command line as if typed on HOST. The lab has no ssh, so each of its programs is run on its host from here.
type_on() ( # HOST LINE
	local path=$PATH host=$1
	# shellcheck disable=SC2317 # called by the line
	command_not_found_handle() {
		PATH=$path
		case $1 in
		ssh) on "$2" bash -c "${*:3}" </dev/null ;;
		scp) on "${3%%:*}" tar -c -C "$4" "${3##*/}" </dev/null | on "$host" tar -x -C "$4" ;;
		*) on "$host" timeout 120 "$@" ;;
		esac
	}
	set -o pipefail
	# shellcheck disable=SC2123 # no program of this machine is to be found
	PATH=/nonexistent
	eval "$2" </dev/null
)

has_advice_or_is_green() { is_green || { [ -n "$(health "$1" command)" ] && [ "$(health "$1" command)" != "$2" ]; }; } # HOST BEFORE

# Types what status recommends until it is green. A host that has rebooted may lack several things.
follow_advice() { # ASKED-HOST
	local command='' host
	for _ in 1 2 3 4; do
		wait_for "$green_limit_s" has_advice_or_is_green "$1" "$command" || tell_state || return
		! is_green || return 0
		host=$(health "$1" host) command=$(health "$1" command)
		[ -n "$command" ] || continue
		echo "$host: $command" >>"$world/advice.log"
		type_on "$host" "$command" || { echo "that was on $host: $command"; return 1; }
	done
	becomes_green
}

# The persistent definition gets a device, or is changed by sed.
add_device() { on "$1" bash -c 'virsh -q attach-device vm1 /dev/stdin "${@:2}" <<<"$1"' - "${@:2}"; } # HOST XML OPTION...
redefine() { on "$1" bash -c 'virsh dumpxml --inactive --security-info vm1 | sed "$1" | virsh -q define /dev/stdin' - "$2"; } # HOST SCRIPT
define_object() { on "$1" bash -c 'virsh -q "$1-define" /dev/stdin <<<"$2"' - "${@:2}"; } # HOST KIND XML
pcs_on() { on "$1" timeout 100 pcs "${@:2}"; } # HOST WORDS...
settled() { on "$1" timeout 120 crm_resource --wait; } # HOST
free_address() { quiet_on "$1" ip -4 -o address show ring0 | awk '{ sub(/\.[0-9]*\/.*/, ".50", $4); print $4; exit }'; } # HOST
add_address() { pcs_on "$1" resource create vip ocf:heartbeat:IPaddr2 "ip=$(free_address "$1")" cidr_netmask=24 nic=ring0; } # HOST
