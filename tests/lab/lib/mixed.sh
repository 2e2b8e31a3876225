# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by topics
# One host has an older release: the pair mirrors, moves live and runs every job. The VM is on host1 and the commands are typed on host2, so
# they cross to the other release, and their errands cross back. Then the hosts exchange their releases.

# shellcheck source=SCRIPTDIR/live.sh
. "$test_home/lib/live.sh"
# shellcheck source=SCRIPTDIR/release.sh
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
	need "unstandby of $1" job "$typed" unstandby "$1"
	need "PRIM and SECOND green" becomes_green
}

# What remains on host2 is deleted as the command says.
unprotect() {
	local said
	said=$(job host2 unprotect vm1 2>&1) || { echo "$said"; return 1; }
	on host2 bash -c "$(grep '^    rm ' <<<"$said")" && { quiet_on host2 virsh -q undefine vm1 || :; }
}

starts_by() { # COMMAND...
	local reads
	reads=$(founds)
	"$@" && read_back $((reads + 1)) && goes_on 10 && nothing_lost
}

all_jobs() { # WHAT NUMBER DISK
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
	check "$1: stop" job host2 stop vm1
	check "$1: ... it is off" domain_is_off
	need "$1: start" starts_by job host2 start vm1
	need "$1: unprotect" unprotect
	need "$1: protect" starts_by job host2 protect vm1
	need "$1: ... green" becomes_green
}

# The commands of release 0.5.0, typed on host2, which has it.
newer_jobs() {
	local words
	for words in 'snapshot vm1' 'grow-disk vm1 vda 1T' 'tune-disks vm1' 'delete vm1 --yes'; do
		# shellcheck disable=SC2086 # words
		check "$words is refused" says 1 'upgrade vmtwin there.*nothing was changed' eval 'job host2 $words 2>&1 | tr "\n" " "; (exit "${PIPESTATUS[0]}")'
	done
	need "the VM moves to this release" keeps_running host2 job host2 move vm1 --live
	need "... green" becomes_green
	check "there a disk grows" job host2 grow-disk vm1 vda 1G
	check "... and a snapshot is made" job host2 snapshot vm1
	need "it moves to the older one" keeps_running host1 job host2 move vm1 --live
	need "... green" becomes_green
	for words in 'revert vm1 --yes' 'snapshot vm1 --delete'; do
		# shellcheck disable=SC2086 # words
		check "$words is refused" says 1 'upgrade vmtwin there' job host2 $words
	done
	need "the older one starts it from the overlays" starts_by job host2 restart vm1
	need "it moves back" keeps_running host2 job host2 move vm1 --live
	check "the snapshot is deleted" job host2 snapshot vm1 --delete
	need "... green" becomes_green
	need "it returns to the older one" keeps_running host1 job host2 move vm1 --live
	need "... green" becomes_green
}

works_beside() { # COMMIT
	local old=$build/tree-$1 new=$build/tree
	need_release "$1"
	gets host2 "$old"
	all_jobs "typed on $1" 4 vdb
	gets host1 "$old"
	gets host2 "$new"
	newer_jobs
	all_jobs "typed on this release" 5 vdc
	gets host1 "$new"
	check "no number was acknowledged twice" no_number_twice
	check "$(verdict)" nothing_lost
}
