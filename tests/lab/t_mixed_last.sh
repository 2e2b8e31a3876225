# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# Guest: sector
# Lab: --token 3000
# One host has the previous release: the pair mirrors, moves live, takes over and runs every job. The VM is on host1 and the commands are
# typed on host2, so they cross to the other release, and their errands cross back. Then the hosts exchange their releases.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"

job() { on "$1" timeout 300 vmtwin "${@:2}" </dev/null; } # HOST WORD...
both_have() { on host1 grep -q "$@" && on host2 grep -q "$@"; } # PATTERN FILE
hosts_in_log() { job host2 log vm1 -n 500 --json | jq -r '[.lines[].host] | unique | join(" ")'; }

# gets HOST TREE: as in an upgrade, typed on the other host.
gets() {
	local typed
	typed=$(other "$1")
	need "standby of $1" keeps_running "$typed" job "$typed" standby "$1" --live
	need "$1 gets ${2##*/}" replace_programs "$1" "$2"
	need "... durably" on "$1" sync -f /usr/libexec/vmtwin
	need "unstandby of $1" job "$typed" unstandby "$1"
	need "PRIM and SECOND green" becomes_green
}

# This release refuses it. What remains on host2 is deleted as the previous one says.
unprotect() { # THE HOST WITH THE PREVIOUS RELEASE
	local said
	says 1 'nothing was changed' job "$(other "$1")" unprotect vm1 || return
	said=$(job "$1" unprotect vm1 2>&1) || { echo "$said"; return 1; }
	on host2 bash -c "$(grep '^    rm ' <<<"$said")" && { quiet_on host2 virsh -q undefine vm1 || :; }
}

starts_by() { # COMMAND...
	local reads
	reads=$(founds)
	"$@" && read_back $((reads + 1)) && goes_on 10 && nothing_lost
}

all_jobs() { # WHAT NUMBER DISK HOST-WITH-THE-PREVIOUS-RELEASE
	check "$1: set" job host2 set vm1 "restarts=$2"
	check "$1: ... in both files" both_have "^restarts = $2$" /etc/vmtwin/units/vm1.conf
	check "$1: add-disk" job host2 add-disk vm1 "$2G"
	check "$1: ... in both copies" wait_for 30 both_have "vm1-$3.qcow2" "$store/data/vm1.xml"
	check "$1: log" says 0 '^host1 host2$' hosts_in_log
	check "$1: on" says 0 '^state: PRIM' job host2 on host1 explain vm1
	check "$1: both copies are the same" job host2 on host1 verify vm1
	need "$1: a live move" keeps_running host2 job host2 move vm1 --live
	need "$1: ... green" becomes_green
	need "$1: ... and back" keeps_running host1 job host2 move vm1 --live
	need "$1: ... green" becomes_green
	if [ "$4" = host1 ]; then
		for words in "stop vm1 --now" "restart vm1 --now"; do
			check "$1: $words is refused" says 1 'upgrade vmtwin there; nothing was changed' eval "job host2 $words"
		done
		check "$1: so is its screen" says 1 'upgrade vmtwin there' job host2 screen vm1
		check "$1: ... and the VM runs on" keeps_running host1 on host1 timeout 60 crm_resource --wait
	fi
	check "$1: stop" job host2 stop vm1
	check "$1: ... it is off" domain_is_off
	need "$1: start" starts_by job host2 start vm1
	need "$1: unprotect" unprotect "$4"
	need "$1: protect" starts_by eval 'job host2 protect vm1 && job host2 start vm1'
	need "$1: ... green" becomes_green
}

# The other release has made the snapshot.
snapshot_crosses() { # WHAT
	need "$1: ... it moves live" keeps_running host2 job host2 move vm1 --live
	need "$1: ... green" becomes_green
	need "$1: ... the other release starts it from the overlays" starts_by job host2 restart vm1
}
is_refused() { says 1 'nothing was changed' job host2 "$@"; } # WORD...

takes_over() { # HOST, which loses its power
	need "$(other "$1") takes over" starts_by lab power-cut "$lab_name" "$1"
	need "... and $1 catches up" becomes_green 300
}

need_previous_release
gets host2 "$previous"
all_jobs "typed on the previous release" 4 vdb host2
check "a disk grows" job host2 grow-disk vm1 vda 1G
check "this release makes no snapshot, which the other one could find half made" is_refused snapshot vm1
gets host2 "$build/tree"
check "made by this release: a snapshot" job host2 snapshot vm1
gets host2 "$previous"
snapshot_crosses "made by this release"
check "... and deletes the snapshot" eval 'job host2 snapshot vm1 --delete && becomes_green'
takes_over host2
takes_over host1
need "the VM returns to host1" keeps_running host1 job host2 move vm1 --live
need "... green" becomes_green
gets host1 "$previous"
gets host2 "$build/tree"
all_jobs "typed on this release" 5 vdc host1
check "a disk grows" job host2 grow-disk vm1 vda 2G
check "made by the previous release: a snapshot" job host2 snapshot vm1
snapshot_crosses "made by the previous release"
check "... and does not delete the snapshot yet" is_refused snapshot vm1 --delete
gets host1 "$build/tree"
check "... but once both hosts have it" eval 'job host2 snapshot vm1 --delete && becomes_green'
check "no number was acknowledged twice" no_number_twice
check "$(verdict)" nothing_lost
