# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Lab: --qdevice
# Fencing: vmtwin
# Lease: short
# Guest: calm
# Random outages that overlap, during moves and resyncs, and with power cuts. The oracle and the readers see to it that there are never
# two writers. An outage alone starts the guest at most once, and then on the other host. VT_ROUNDS: how often (50 in the soak, else 5).

# shellcheck source=SCRIPTDIR/lib/pause.sh
. "$test_home/lib/pause.sh"

# The second outage begins during the first, and may last longer.
outages() { # WHO SECONDS WHO SECONDS SECONDS
	lab cut "$lab_name" all "$1" && let_run "$2" && lab cut "$lab_name" all "$3" && let_run "$4" &&
		lab mend "$lab_name" all "$1" && let_run "$5"
}

round() { # BESIDE SECONDS VICTIM OUTAGES...
	local primary starts mover=''
	primary=$(vm_host) starts=$(boots)
	case $1 in
	move)
		quiet_on "$primary" timeout 200 vmtwin move vm1 >/dev/null &
		mover=$!
		;;
	resync) drop_ports "$data_ports" && wait_for 30 alone "$primary" && mend_ports ;;
	esac
	let_run "$2"
	outages "${@:4}" || return 1
	[ "$1" != power ] || power_cycle "$3" || return 1
	lab mend "$lab_name" all
	[ -z "$mover" ] || wait "$mover"
	becomes_green 300 && goes_on 15 120 && becomes_green && nothing_lost || return 1
	[ "$1" = move ] || [ "$1" = power ] || [ "$(boots)" = "$starts" ] || [ "$(boots) $(vm_host)" = "$((starts + 1)) $(other "$primary")" ] ||
		{ echo "it was on $primary, was started $(($(boots) - starts)) times, and is on $(vm_host)"; return 1; }
}

need "guests are paused" pauses_are_configured
besides=(nothing nothing move resync power) cuts=(host1 host2 both witness pair)
for ((n = 1; n <= ${VT_ROUNDS:-$(short_or_long 5 50)}; n++)); do
	draw=("${besides[n % 5]}" "$((RANDOM % 3)).$((RANDOM % 10))" "host$((RANDOM % 2 + 1))"
		"${cuts[RANDOM % 3]}" $((RANDOM % 22)) "${cuts[RANDOM % 5]}" $((RANDOM % 8)) $((RANDOM % 8)))
	need "round $n: ${draw[*]}" round "${draw[@]}"
	# So many failures in so short a time would keep the unit off a host.
	quiet_on host1 timeout 30 crm_resource --cleanup >/dev/null
	need "round $n: PRIM and SECOND green" becomes_green
done
note "the guest went on after $(cat "$lab_dir"/hosts/host?/log/vmtwin/vm1.log | grep -c 'after a pause of') pauses, and was started $(boots) times"
