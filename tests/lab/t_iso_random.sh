# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Lab: --qdevice
# Fencing: vmtwin
# Lease: short
# Again and again the primary is cut off at a random moment, by a random kind of cut. By the clock of the oracle, which sees both
# consoles, the guest that is cut off acknowledges its last write before the other side's guest acknowledges its first.
# Whose acknowledgement it is each one tells by its boot; an older guest's after a newer one's start fails the round.
# VT_ROUNDS: how often (50 in the soak, else 1).

rounds=${VT_ROUNDS:-1}
[ "$VT_SOAK" = no ] || rounds=${VT_ROUNDS:-50}
gaps=$(mktemp)
stamps=$(mktemp)

# From everything; or first one way, or the cluster or the data alone, for less than corosync takes to notice: later, and the vote
# moves (iso_vote).
cut_primary() { # HOST KIND SECONDS
	case $2 in
	0) lab cut "$lab_name" all "$1-to-$(other "$1")" && let_run "$3" ;;
	1) drop_ports "$cluster_ports" "$1" && let_run "$3" ;;
	2) drop_ports "$data_ports" "$1" && let_run "$3" ;; # longer, and it would go ALONE by consent: no handover
	esac
	lab cut "$lab_name" all "$1"
}

# On a busy machine the second cut may come after corosync has noticed the first. Then the secondary may have lost the vote, and stopped.
came_late() {
	awk -v limit_ms=$(($(token_ms) * 2)) '{ before = at; at = $1; was_mended = mended; mended = $2 == "mend" }
		END { exit was_mended || (at - before) * 1000 < limit_ms }' "$world/power.log"
}

# handover: the last one in $stamps; sets gap. An older guest's acknowledgement after it is a fault, and so is a log without any.
handover() {
	local said
	said=$(oracle --handovers "$stamps") || { echo "$said"; return 1; }
	gap=$(sed -n 's/^handover from boot .*, gap \(-*[0-9]*\) ms$/\1/p' <<<"$said" | tail -n1)
	[ "${gap:-0}" -gt 0 ] || { echo "gap '$gap' of: $said"; return 1; }
}

round() { # SECONDS KIND SECONDS: until the cut; its kind (cut_primary)
	local primary reads starts gap late=no
	primary=$(vm_host) || return 1
	reads=$(founds)
	starts=$(boots)
	: >"$stamps"
	oracle --stamp "$stamps" "$console" &
	stamp_pid=$!
	let_run "$1"
	cut_primary "$primary" "$2" "$3"
	if came_late; then
		late=yes
		let_run "$(wait_s)"
		lab mend "$lab_name" all
		mend_ports
	fi
	if ! wait_for $(($(wait_s) + takeover_more_s)) eval '[ "$(founds)" -gt '"$reads"' ] || alone "$primary" || { [ $late = yes ] && is_green; }'; then
		tell_state
		kill $stamp_pid
		return 1
	fi
	goes_on 40 || { kill $stamp_pid; return 1; } # long enough for one that is late
	kill $stamp_pid
	wait $stamp_pid 2>/dev/null
	if [ "$(boots)" -gt "$starts" ]; then
		handover || return 1
		echo "$gap" >>"$gaps"
	fi
	lab mend "$lab_name" all
	mend_ports
	becomes_green 240 || return 1
	nothing_lost || return 1
	# A host that is cut off every 20 s: its failures would keep it from the cluster for their ten minutes.
	quiet_on "$primary" timeout 30 crm_resource --cleanup >/dev/null
	becomes_green 60
}

for ((n = 1; n <= rounds; n++)); do
	# Drawn here: the subshell of a check has random numbers of its own, which --seed does not repeat.
	when=$((RANDOM % 6)).$((RANDOM % 10)) kind=$((RANDOM % 4)) part=0.$((RANDOM % 8))
	check "round $n, cut $kind: the last acknowledgement there comes before the first one here" round $when $kind $part || exit
	[ -s "$gaps" ] || ((n < rounds || n > 3)) || ((++rounds)) # a round may rightly end without a handover
done
sort -n "$gaps" | awk '{ g[NR] = $1 } END {
	if (NR) printf "       iso: last acknowledgement of the isolated side to the first of the other, %d rounds: min %d median %d max %d ms\n", NR, g[1], g[int((NR + 1) / 2)], g[NR] }'
note "of $rounds rounds $((rounds - $(wc -l <"$gaps"))) without a handover: the primary kept the VM"
check "there were handovers" test -s "$gaps"
check "$(verdict)" nothing_lost
rm -f "$gaps" "$stamps"
