# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The jobs on a line of snapshots are killed, and the primary loses its power: in the soak at each of their steps, and otherwise at the worst
# one. The VM and the other snapshots keep their content, and the same command finishes the job. VT_FAULTS chooses between kill and cut.

# shellcheck source=SCRIPTDIR/lib/snapshot_line.sh
. "$test_home/lib/snapshot_line.sh"

both_are_back() { quiet_on host1 pgrep -x vmtwin-errands && quiet_on host2 pgrep -x vmtwin-errands && is_mirrored; }
no_program_runs() { denies on "$(primary)" pgrep -x qemu-img; }

# each_step WORST JUDGE WORD...: runs the command again and again, each time up to a later step.
each_step() {
	local host victim=kill count=0 with='' name=$5
	[ "$VT_SOAK" = yes ] || with=$1
	rm -f "$world/steps"
	for (( ; ; count++)); do
		host=$(primary)
		[ "$how" = kill ] || victim=$host
		interrupt_job "$host" "$with" "$victim" "${@:3}" >/dev/null || break
		[ "$how" = kill ] || need "${*:3}, cut at $step: both hosts are back" wait_for 300 both_are_back
		check "${*:3}, $how at $step" eval "wait_for 60 no_program_runs && $2"
	done
	# vmtwin may have finished the job by itself.
	check "${*:3}: the job is finished after $count steps" eval '((count > 0)) && wait_for 30 has_no_record &&
		{ [ "$code" = 0 ] || grep -E "has (no snapshot .|a snapshot )$name" "$world/said"; } || { cat "$world/said"; false; }'
}
runs_with() { wait_for 200 vm_host && goes_on 5 120 && nothing_lost && has_state "$1"; } # NUMBER
# What a start would get.
would_have() { on "$(primary)" qemu-io -r -U -c "read -q -P $1 0 64k" "$(top_of_vdb)"; } # NUMBER
top_of_vdb() { on "$(primary)" sed -n 's/^ *disk vdb \([^ ]*\) .*/\1/p' "$vm_dir/vm1.xml"; }

need "the VM gets an NVRAM and a second disk" gets_nvram_and_lazy_disk
need "state 1" enters 1
cp "$console" "$world/snapshot.log"
need "the oldest snapshot" makes "$(vm_host)" one

for how in ${VT_FAULTS:-kill cut}; do
	need "$how: three more snapshots" eval 'enters 2 && makes host1 two && enters 3 && makes host1 three && enters 4 && makes host1 four'
	need "$how: state 5" eval 'enters 5 && becomes_green'
	VT_STEP_AFTER="BlockCommit vdb" each_step "GetBlockJobInfo vdb" 'runs_with 5 && are_intact one three four' snapshot vm1 two --delete
	check "$how: it is gone" eval 'are_intact one three four && has_overlays 3'

	need "$how: the VM is stopped" eval 'wait_for 60 is_green && job host1 stop vm1'
	each_step "rebase" 'would_have 5 && are_intact one four' snapshot vm1 three --delete
	each_step "renameat time" 'would_have 5 && are_intact one four' snapshot vm1 five
	need "$how: the new one is whole" remembers five
	each_step "commit" 'would_have 5 && are_intact one five' snapshot vm1 four --delete
	need "$how: the VM starts" job host1 start vm1
	check "$how: it has its state" eval 'is_in 5 && has 1 2 3 4 5 && are_intact one five && has_overlays 2'

	need "$how: a newer snapshot" eval 'enters 6 && makes host1 six && enters 7 && job host1 stop vm1'
	VT_STEP_AFTER="qemu-img commit" each_step "renameat .inventory.json" 'would_have 7 && are_intact one five' snapshot vm1 six --delete
	need "$how: yet another" makes host1 seven
	each_step "renameat vm1.xml" 'are_intact one' revert vm1 one --yes
	need "$how: the VM starts again" job host1 start vm1
	check "$how: only the oldest is left, with its state" eval 'is_in 1 && not has 2 && has_overlays 1 && wait_for 30 line_is one'
	need "$how: the guest writes" goes_on 5 120
	need "$how: it has all that it had flushed before that snapshot" follows "$world/snapshot.log"
done
