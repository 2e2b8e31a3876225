# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Restores that are killed at each of their steps, one after the other, and restores during which either host loses its power.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
is_half_done() { is_in_phase "$1" replacing; } # HOST
both_are_back() { quiet_on host1 pgrep -x vmtwin-errands && quiet_on host2 pgrep -x vmtwin-errands && is_mirrored; }
# The job removes its record from the other host when all is done, and vmtwind then removes the one that is left.
has_ended() { quiet_on "$host" test -e "/etc/vmtwin/units/$1.conf" && quiet_on "$(other "$host")" test ! -e "/var/lib/vmtwin/jobs/$1.json"; } # UNIT
is_restored() { # WHAT
	need "$1: the VM reads back" read_back $((reads + 1))
	need "$1: it has all that it had flushed before the backup" has_point
	need "$1: green" becomes_green
	check "$1: only the old files are left" says 0 '^before-restore-[0-9TZ]*$' eval 'on "$(vm_host)" ls "$vm_dir/unused" | xargs'
	on "$(vm_host)" rm -r "$vm_dir/unused"
	rm -f "$world/steps"
}

use_engine borg
back_up
host=$(vm_host) reads=$(founds) count=0
while interrupt "$host" '' kill vm1 --yes; do
	count=$((count + 1))
	if is_half_done "$host" && wait_for 120 not vm_runs_on "$host"; then
		check "killed at $step: the agent refuses" says 6 'restore is half done' agent "$host" vm vm1 start
	elif [[ $step == *Started* ]]; then # nothing is left to finish
		check "killed at $step: the cluster starts the VM" read_back $((reads + 1))
		break
	elif is_in_phase "$host" starting || [ "$(founds)" != "$reads" ]; then
		pass "killed at $step: the files are complete"
	elif is_in_phase "$host" stopping; then
		check "killed at $step: status names the way on" wait_for 60 shows "$host" 'restore is half done.*vmtwin restore vm1.*vmtwin start vm1'
	else
		check "killed at $step: the VM writes on" goes_on 5
	fi
done
check "there were $count steps" test $count -gt 8
is_restored kills

for moment in restoring/ready Stopped; do
	host=$(vm_host)
	need "moved before $moment: that step is reached" interrupt "$host" $moment move vm1 --yes
	check "moved before $moment: the restore says so" says 0 "$host has lost the unit.*same command" cat "$world/said"
	need "moved before $moment: the other host has the unit" wait_for 60 explains "$(other "$host")" '^state: PRIM green'
	reads=$(founds)
	need "moved before $moment: the same command finishes it" job "$host" restore vm1 --yes
	is_restored "moved before $moment"
done

host=$(vm_host) to=$(second) reads=$(founds)
need "outdated: the data link is cut" drop_ports "$data_ports"
need "outdated: $host goes on alone" wait_for 60 explains "$host" '^state: ALONE'
need "outdated: the restore is killed while files are moved in" interrupt "$host" "rename to $vm_dir/vm1.qcow2" kill vm1 --yes
check "outdated: the copy on $to has no mark" not is_half_done "$to"
for command in start unprotect; do
	check "outdated: $command is refused there too" says 1 'restore is half done.*nothing was changed' job "$to" "$command" vm1
done
mend_ports
need "outdated: $to catches up" wait_for 300 is_mirrored
need "outdated: the same command finishes it" job "$to" restore vm1 --yes
is_restored outdated

host=$(vm_host) to=$(second) reads=$(founds)
# $to ends up as a host that has died: its copy is old, and its metadata does not say so.
need "removed: the metadata of $to is saved" on "$to" cp -a "$store/meta" /run/world/meta-of-pair
need "removed: the data link is cut" drop_ports "$data_ports"
need "removed: $host goes on alone" wait_for 60 explains "$host" '^state: ALONE'
need "removed: the restore is killed while files are moved in" interrupt "$host" "rename to $vm_dir/vm1.qcow2" kill vm1 --yes
need "removed: the VM is taken out of the cluster" on "$host" timeout 300 vmtwin-config remove vm1
mend_ports
need "removed: the metadata of $to is put back" on "$to" cp -aT /run/world/meta-of-pair "$store/meta"
check "removed: $to learns that its copy is old" says 1 "$host has writes that the copy on this host lacks" job "$to" release vm1 --dry-run
way_back='restore is half done.*vmtwin-config apply vm1;.*vmtwin restore vm1\..*nothing was changed'
check "removed: release is refused" says 1 "$way_back" job "$host" release vm1
check "removed: unless it is forced" says 0 'its files are moved back' job "$host" release vm1 --force --dry-run
need "removed: unprotect is refused, and does not turn to the old copy" says 1 'restore is half done.*vmtwin restore vm1' job "$host" unprotect vm1
need "removed: nor does it keep that copy when it is typed there" says 1 "on $host: .*$way_back" job "$to" unprotect vm1
need "removed: the VM is put back" on "$host" timeout 300 vmtwin-config apply vm1
need "removed: a host has the unit again" wait_for 120 is_mirrored
need "removed: the same command finishes it" job "$host" restore vm1 --yes
is_restored removed

for cut in "own before-restore" "other $vm_dir/vm1.qcow2" "own $vm_dir/vm1.xml"; do
	host=$(vm_host) victim=$(vm_host) reads=$(founds)
	[ "${cut% *}" = own ] || victim=$(other "$host")
	interrupt "$host" "${cut#* }" "$victim" vm1 --yes
	need "$cut: $victim loses its power" test -n "$step"
	need "$cut: both hosts are back" wait_for 300 both_are_back
	if [ "${cut% *}" = own ]; then
		check "$cut: the cluster does not start the VM" says 1 'restore is half done' job "$victim" start vm1
		check "$cut: status says why" wait_for 60 status_says_why "$victim"
		check "$cut: no guest has run" test "$(founds)" = "$reads"
	fi
	[ "$code" = 0 ] || need "$cut: the same command finishes it" job "$victim" restore vm1 --yes
	is_restored "$cut"
done

host=$(vm_host) count=0
while interrupt "$host" '' kill vm1 --as older; do
	count=$((count + 1))
	check "a new VM, killed at $step: it does not run" denies on "$host" test -e /run/libvirt/qemu/older.pid
	! has_ended older || { code=0; break; }
done
check "the same command finishes it after $count kills" eval '[ "$code" = 0 ] && [ $count -gt 4 ] || { cat "$world/said"; false; }'
check "it is mirrored, and off" says 1 'PRIM +green +uptodate +off' job "$host" status older
check "it judges no files while an adoption may move them" says 124 'waiting for another vmtwin command' \
	on "$host" flock /run/vmtwin/.job timeout 10 vmtwin restore vm1 --as older
check "nothing else is left" says 0 '^\.vmtwin older vm1$' eval 'on "$host" ls -A /var/lib/libvirt/images | xargs'
check "$(verdict)" nothing_lost

host=$(vm_host)
need "forced: the restore is killed while files are moved in" interrupt "$host" "rename to $vm_dir/vm1.qcow2" kill vm1 --yes
need "forced: the VM is taken out of the cluster" on "$host" timeout 300 vmtwin-config remove vm1
said=$(job "$host" release vm1 --force)
check "forced: release warns" says 0 'was half done, so check its files' echo "$said"
check "forced: the job's record is gone" denies on "$host" test -e "$vm_dir/.job.json"
