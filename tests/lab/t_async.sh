# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced by run after lib/test.sh
# Lab: --token 1000
# Mode async, in a lab of its own, because what is missing after its power cuts would be a fault for any other test. The last writes of a
# host that dies may be missing, within the bound, and nothing before them. A VM that moves has everything.
# Only the soak cuts the data link: those steps must be over before the link counts as lost, which a busy machine can't promise.

stamped=$(mktemp)
"$guest/oracle" --stamp "$stamped" "$console" &
stamping=$!
trap 'kill $stamping 2>/dev/null; rm -f "$stamped"' EXIT

# lag_max_s, and a second for the guest's console.
tail_only() { oracle --tail 6 "$stamped"; }
missing() { tail_only | sed -n 's/^missing at the end, as allowed: //p'; }
tells() { quiet_on "$1" timeout 15 vmtwin "${@:3}" | grep -E -- "$2"; } # HOST TEXT COMMAND...

starts="$(boots) $(vm_host)"
check "async in one file: it stays in sync" says 0 "until host2 has the same" on host1 vmtwin mode vm1 async
check "... and in the other one" says 0 "works in mode async" on host2 vmtwin mode vm1 async
check "... both hosts say async" mode_becomes async || exit
check "the VM goes on" goes_on 100
check "... and never stopped" test "$starts" = "$(boots) $(vm_host)"
check "explain says what a failure would cost" tells "$(other "$(vm_host)")" 'may be missing here: at most 16 MiB, from 5 s' explain vm1

# It is back before the link counts as lost, which may be before crm_mon is given the attribute.
lag_shown() {
	local host
	host=$(vm_host)
	tells "$host" 'mode async, [0-9.]+ MiB from [0-9]+ s not confirmed' status vm1 &&
		quiet_on "$host" attrd_updater --query --name vmtwin.lag-vm1 --node "$host" | grep -qE 'value="[0-9]+s"'
}
if [ "$VT_SOAK" = yes ]; then
	check "the data link stands still" drop_ports "$data_ports"
	check "... status and the node attribute show how far the other host is behind" wait_for 4 lag_shown
	mend_ports
	check "... PRIM and SECOND green" becomes_green || exit
fi

# Its writes never end: the other host may not wait for that.
second=$(other "$(vm_host)")
fenced=$(shots)
check "standby of $second under load" on host1 timeout 60 pcs node standby "$second" --wait=50
check "... nobody was fenced" test "$(shots)" = "$fenced"
check "... the VM goes on alone" goes_on 50
check "end of standby" on host1 timeout 60 pcs node unstandby "$second"
check "... PRIM and SECOND green" becomes_green || exit

[ "$VT_SOAK" = yes ] && cuts=20 || cuts=1
for ((i = 1; i <= cuts; i++)); do
	victim=$(vm_host)
	reads=$(founds)
	random_pause 4
	# Every other time the link fails first: then something is missing for sure.
	if [ "$VT_SOAK" = yes ] && ((i % 2)); then
		check "async, cut $i/$cuts: the data link fails" drop_ports "$data_ports"
		check "async, cut $i/$cuts: the VM does not wait for it" goes_on 5 4
	fi
	check "async, cut $i/$cuts: power cut of $victim" lab power-cut "$lab_name" "$victim" || exit
	mend_ports
	check "async, cut $i/$cuts: the VM reads back" read_back $((reads + 1)) || exit
	check "async, cut $i/$cuts: only the end is missing: $(missing) so far" tail_only || exit
	check "async, cut $i/$cuts: the log says so" tells "$(other "$victim")" 'may have acknowledged writes that it had not sent' log vm1
	check "async, cut $i/$cuts: explain, too" tells "$(other "$victim")" 'the last writes before it may be missing' explain vm1
	check "async, cut $i/$cuts: $victim is back as SECOND green" becomes_green || exit
	check "async, cut $i/$cuts: both hosts say async again" mode_becomes async || exit
done
[ "$VT_SOAK" = no ] || check "something was missing" test "$(missing)" -gt 0

before=$(missing)
reads=$(founds)
check "a live move" on host1 timeout 120 vmtwin move vm1 --live
check "... green" becomes_green
check "a move by a shutdown" on host1 timeout 120 vmtwin move vm1 --restart
check "... the VM reads back" read_back $((reads + 1)) || exit
check "... and nothing is missing" test "$(missing)" = "$before"
check "... PRIM and SECOND green" becomes_green || exit

check "sync in one file counts" says 0 "works in mode sync" on host2 vmtwin mode vm1 sync
check "sync in the other one" says 0 "works in mode sync" on host1 vmtwin mode vm1 sync
check "... both hosts say sync" mode_becomes sync
[ "$VT_SOAK" = yes ] || exit 0
victim=$(vm_host)
reads=$(founds)
check "power cut of $victim in mode sync" lab power-cut "$lab_name" "$victim" || exit
check "... the VM reads back" read_back $((reads + 1)) || exit
check "... and nothing is missing" test "$(missing)" = "$before"
check "... $victim is back as SECOND green" becomes_green
