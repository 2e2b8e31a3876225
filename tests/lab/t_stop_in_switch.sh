# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A job stands still while it has the guest suspended for a switch of images. A stop does not wait for it, and the guest still shuts down.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"
# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

count_in_log() { job "$host" log vm1 -n 1000 | grep -c "$1"; } # TEXT
no_job_is_left() { denies on "$host" pgrep --runstates D,R,S,T -x vmtwin-job; }

stops_before() { # STEP NUMBER WORD...
	local follower reads resumes
	host=$(vm_host) reads=$(founds)
	resumes=$(count_in_log 'so that its guest can shut down')
	need "$1: the guest writes" put "$2"
	on "$host" timeout 300 env LD_PRELOAD=/run/world/step.so VT_STEP=1 VT_STEP_FILE=/run/world/step VT_STEP_AFTER="$1" VT_STEP_FINE=1 \
		vmtwin "${@:3}" >"$world/said" 2>&1 </dev/null &
	follower=$!
	need "$1: the job stands still" wait_for 60 test -s "$world/step"
	need "$1: the guest is suspended" says 0 paused virsh_on "$host" domstate vm1
	check "$1: the VM stops" job "$(other "$host")" stop vm1
	check "$1: the job is interrupted" no_job_is_left
	check "$1: the guest has shut down" eval 'are_equal $((resumes + 1)) "$(count_in_log "so that its guest can shut down")" &&
		lacks "stopped by force" job "$host" log vm1 -n 1000'
	rm "$world/step"
	wait $follower
	need "$1: the VM starts" eval 'job "$host" start vm1 && read_back $((reads + 1)) 300'
	check "$1: the job can be finished" job "$host" "${@:3}"
	check "$1: both are green" becomes_green
}

need "a disk as virt-install makes it" gets_lazy_disk
cp "$build/lab-tools/step.so" "$world/"
stops_before virDomainSnapshotCreateXML 1 snapshot vm1
stops_before virDomainBlockJobAbort 2 snapshot vm1 --delete
stops_before virDomainSnapshotFree 3 snapshot vm1
check "the VM has all its data" eval 'has 1 2 3 && nothing_lost && has_no_record'
