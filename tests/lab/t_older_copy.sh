# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# The primary is lost for good in the middle of a resync: the other host returns to its older copy, and the guest boots from it.
# Lab: --fs xfs --no-autoboot

keeps_older() { quiet_on "$1" vmtwin status vm1 | grep -q "^ *\(vm1 *\)\?$1 .*older copy kept, [0-9]* s old"; } # HOST
fsck_clean() { tac "$console" | sed '/BOOT /q' | grep -q 'FSCK clean'; }					     # in the last boot
wrote() { sed -n 's/^.*FOUND \([0-9]*\) .*/\1/p' "$console" | tail -n 1; }					     # what the last boot found
branch_is_told() { quiet_on "$1" timeout 15 vmtwin explain vm1 | grep -qE 'both hosts wrote without the other|one branch of a fork'; }

primary=$(vm_host) || exit
second=$(other "$primary")
check "a slow resync" on "$primary" bash -c 'f=/etc/vmtwin/units/vm1.conf; echo "resync_max_mbps = 4" >>$f && sync -f $f'
check "standby of $second" on host1 timeout 60 pcs node standby "$second"
check "$primary goes on alone" wait_for 60 state_is "$primary" "ALONE green"
check "the guest writes meanwhile" goes_on 50
check "and somebody else" on "$primary" dd if=/dev/urandom of="$vm_dir/extra" bs=1M count=100 oflag=direct conv=fsync status=none
check "end of standby" on host1 timeout 60 pcs node unstandby "$second"
check "$second is overwritten, and shows its older copy" wait_for 60 keeps_older "$second" || exit
check "the VM goes on" goes_on 20
let_run 5
reads=$(founds)
check "$primary loses power for good" lab power-cut "$lab_name" "$primary"
check "$second is not usable, and shows its older copy" wait_for 90 state_is "$second" "WAIT red" || { tell_state; exit; }
check "... still" keeps_older "$second"
check "the VM is not started" test "$reads" = "$(founds)"
check "force-primary says what it returns to, and asks" says 1 'returns to the one from before' on "$second" vmtwin force-primary vm1
check "force-primary" says 0 'may be used from now on' on "$second" vmtwin force-primary vm1 --yes
check "Pacemaker starts the VM" read_back $((reads + 1)) 90 || exit
check "its file system is clean" fsck_clean
check "it has what it had written before $second was away: $(wrote)" test "$(wrote)" -gt 0
check "it goes on" goes_on 20
check "$second: ALONE" wait_for 10 state_is "$second" ALONE

check "$primary comes back after all" lab boot "$lab_name" "$primary"
check "the fork is told" wait_for 120 branch_is_told "$primary"
check "$primary gives its branch up" on "$primary" timeout 60 vmtwin discard-fork vm1 --yes
check "PRIM and SECOND green" becomes_green 180
