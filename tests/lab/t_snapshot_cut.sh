# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A snapshot, a revert and a deletion are killed at each of their steps. In the soak the VM's host also loses its power at each step, and
# otherwise at the worst one. The VM has its old or its new state, and the same command finishes the job.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
readonly nvram=$vm_dir/vars.fd
export VT_STEP_FINE=1

set_all() { set_state "$1" && on "$(vm_host)" bash -c 'echo -n "$1" | dd of="$2" conv=notrunc,fsync status=none' - "$1" "$nvram"; } # NUMBER
has_all() { has_state "$1" && says 0 "^$1" on "$(vm_host)" head -c 1 "$nvram"; } # NUMBER
both_are_back() { quiet_on host1 pgrep -x vmtwin-errands && quiet_on host2 pgrep -x vmtwin-errands && is_mirrored; }
primary() { explains host1 '^state: PRIM' >/dev/null && echo host1 || echo host2; }

# each_step HOW WITH JUDGE WORD...: runs the command again and again, each time up to a later step that has the text WITH.
each_step() {
	local host victim=kill count=0
	rm -f "$world/steps"
	for (( ; ; count++)); do
		host=$(primary)
		[ "$1" = kill ] || victim=$host
		interrupt_job "$host" "$2" "$victim" "${@:4}" >/dev/null || break
		[ "$1" = kill ] || need "${*:4}, cut at $step: both hosts are back" wait_for 300 both_are_back
		"$3" "${*:4}, $1 at $step"
	done
	check "${*:4}: the same command has finished the job after $count steps" \
		eval '((count > 0)) && { [ "$code" = 0 ] || grep "has a snapshot already" "$world/said"; } || { cat "$world/said"; false; }'
}

keeps_its_state() { # WHAT
	need "$1: the guest goes on" goes_on 5 120
	check "$1: it has lost nothing" eval 'nothing_lost && has_all $state'
	[[ $1 == *"kill at "*Resume* ]] || return 0
	local reads
	reads=$(founds)
	need "$1: an orderly restart" eval 'job host1 restart vm1 && read_back $((reads + 1)) 300'
	check "$1: that loses nothing either" eval 'nothing_lost && has_all $state'
}

is_old_or_new() { # WHAT
	local host
	host=$(primary)
	if is_in_phase "$host" replacing; then
		check "$1: the agent refuses a start" says 6 'revert is half done.*vmtwin revert vm1' agent "$host" vm vm1 start
		check "$1: so does the command" says 1 'revert is half done.*vmtwin revert vm1' job "$host" start vm1
		return
	fi
	need "$1: the VM can be started" job "$host" start vm1
	check "$1: it is no mixture" has_all "$(state_of_definition)"
}

need "firmware" on_both bash -c "cp /usr/share/seabios/bios-256k.bin /srv/code.fd && sync -f /srv"
need "an NVRAM" on "$(vm_host)" truncate -s 64k "$nvram"
need "the VM gets that, and a second disk" restarts_with "s|</os>|<loader readonly='yes' type='pflash'>/srv/code.fd</loader><nvram>$nvram</nvram>&|"
need "both are green" becomes_green

state=0
for how in kill cut; do
	worst=('' '' '')
	[[ $how == kill || $VT_SOAK == yes ]] || worst=(SnapshotFree "renameat vm1.xml" Resume)
	need "$how: state $((++state))" set_all $state
	cp "$console" "$world/snapshot.log"
	each_step $how "${worst[0]}" keeps_its_state snapshot vm1
	need "$how: state $((state + 1))" set_all $((state + 1))
	each_step $how "${worst[1]}" is_old_or_new revert vm1 --yes
	need "$how: the guest writes" goes_on 5 120
	check "$how: the VM has the snapshot's state" has_all $state
	need "$how: and all that it had flushed before" follows "$world/snapshot.log"
	need "$how: state $((state += 2))" set_all $state
	need "$how: both are green" becomes_green
	each_step $how "${worst[2]}" keeps_its_state snapshot vm1 --delete
	check "$how: nothing is left" has_no_snapshot
	need "$how: both are green again" becomes_green
done
