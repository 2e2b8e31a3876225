# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# A copy never fills a host, and a VM that is paused on a full host can be restarted on the other one.

# shellcheck source=SCRIPTDIR/lib/domain.sh
. "$test_home/lib/domain.sh"
job() { on "$1" timeout 300 vmtwin "${@:2}"; } # HOST WORDS...
leave_free() { on "$1" bash -c 'sync -f /srv; fallocate -l $(($(stat -f -c "%a * %S" /srv) - $1 * 1048576)) /srv/ballast' - "$2"; } # HOST MIB
fill() { leave_free "$1" 1 && on "$1" bash -c 'dd if=/dev/zero of=/srv/ballast2 bs=4k 2>/dev/null; sync -f /srv'; }
empty() { on "$1" bash -c 'rm -f /srv/ballast /srv/ballast2; sync -f /srv'; }
no_copy() { denies on host1 test -e "$store/data/big.raw" && denies on host2 test -e "$store/data/big.raw"; }

first=$(vm_host) second=$(other "$first") reads=$(founds)
need "a disk of 200 MiB outside" on "$first" bash -c 'yes | head -c 200M >/srv/big.raw; virsh -q attach-disk vm1 /srv/big.raw vdb --persistent'
for host in "$first" "$second"; do
	need "120 MiB are free on $host" leave_free "$host" 120
	check "import-disk is refused" says 1 "no room for disk vdb on $host.*nothing was changed" job "$second" import-disk vm1 vdb
	check "there is no copy" no_copy
	empty "$host"
done

need "a thin disk that is larger than the host's" on "$first" bash -c 'qemu-img create -q -f qcow2 /srv/thin.qcow2 100G &&
	virsh -q attach-disk vm1 /srv/thin.qcow2 vdc --subdriver qcow2 --persistent'
check "only its data counts" says 0 "vdc is in the unit now" job "$first" import-disk vm1 vdc

need "an interrupted run has left a slow copy" virsh_on "$first" blockcopy vm1 vdb "$vm_dir/big.raw" --format raw --transient-job --bandwidth 1
need "something else takes the room" leave_free "$first" 4
check "import-disk gives up" says 1 "became full.*The partial copy was removed" job "$first" import-disk vm1 vdb
check "the copy is gone" wait_for 30 no_copy
check "the VM has the old image" test "$(disk_of "$first" vdb)" = /srv/big.raw
empty "$first"
check "with room it is copied" says 0 "vdb is in the unit now" job "$first" import-disk vm1 vdb
check "... under its own name" on "$first" cmp /srv/big.raw "$vm_dir/big.raw"
check "add-disk warns of both hosts" says 0 "warning: $second has only" job "$first" add-disk vm1 1T
check "the VM ran all the time" test "$(founds)" = "$reads"

leaves_full_host() { # FROM TO WORDS...
	need "green" becomes_green
	need "an overlay, so that the guest's writes need space" virsh_on "$1" snapshot-create-as vm1 "on-$1" --disk-only --no-metadata
	need "the definition is saved" wait_for 30 is_saved "$1"
	need "$1 is full" fill "$1"
	need "status offers the way out" wait_for 90 shows "$2" 'paused until there is space.*vmtwin move vm1 --restart'
	check "$1 is not green" state_is "$1" "PRIM orange"
	check "$3 alone is refused" says 1 "vmtwin move vm1 --restart" job "$2" "${@:3}"
	need "$3 --restart" job "$1" "${@:3}" --restart
	check "it runs on $2" vm_runs_on "$2"
	check "it reads back" read_back $((reads + 1))
	reads=$(founds)
	check "it goes on" goes_on 20 120
	check "$(verdict)" nothing_lost
	empty "$1"
}
leaves_full_host "$first" "$second" move vm1
leaves_full_host "$second" "$first" standby "$second"
check "unstandby" job "$first" unstandby "$second"
