# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# vmtwin grow-disk and vmtwin delete.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
readonly images=${vm_dir%/*}

has_size() { says 0 "virtual size: $3 " on "$1" qemu-img info -U "$store/data/$2"; } # HOST IMAGE SIZE
nothing_of_it_on() { # HOST
	says_nothing quiet_on "$1" find "$images" /etc/vmtwin/units /etc/libvirt/qemu -name 'vm1*' && lacks vm1 virsh_on "$1" list --all
}

need "the VM gets a raw disk" restarts_with ''
need "both are green" becomes_green
first=$(vm_host) second=$(second)

check "a size without a unit" says 64 'no size' job "$second" grow-disk vm1 vdb 100
check "a disk that it lacks" says 1 'its disks are: vda vdb; nothing was changed' job "$second" grow-disk vm1 vdx 1G
check "a smaller size" says 1 'has 16.0 MiB, so 8M would cut it off.*nothing was changed' job "$second" grow-disk vm1 vdb 8M
check "a raw disk grows" says 0 'from 16.0 MiB to 32.0 MiB' job "$second" grow-disk vm1 vdb 32M
check "typed again" says 0 'has 32.0 MiB already' job "$first" grow-disk vm1 vdb 32M
check "a qcow2 disk grows" job "$first" grow-disk vm1 vda 1G
check "QEMU has that size" says 0 'Capacity: *1073741824' virsh_on "$first" domblkinfo vm1 vda
check "so has the other host" eval 'has_size "$second" data.raw "32 MiB" && has_size "$second" vm1.qcow2 "1 GiB"'
check "more than the hosts have is a warning" says 0 "warning: $second has only" job "$first" grow-disk vm1 vda 1T
need "the VM is stopped" job "$first" stop vm1
check "off: a smaller size" says 1 'would cut it off' job "$second" grow-disk vm1 vda 1G
check "off: both disks grow" eval 'job "$second" grow-disk vm1 vda 2T && job "$first" grow-disk vm1 vdb 48M'
check "off: the other host has them" eval 'has_size "$second" data.raw "48 MiB" && has_size "$second" vm1.qcow2 "2 TiB"'
check "off: a snapshot is made and deleted" eval 'job "$first" snapshot vm1 && job "$second" snapshot vm1 --delete'
reads=$(founds)
need "it starts" eval 'job "$first" start vm1 && read_back $((reads + 1))'
check "$(verdict)" nothing_lost

use_engine borg
back_up
need "both hosts know the VM" job "$first" move vm1
need "both are green" becomes_green
need "a linked clone" on "$first" bash -c 'qemu-img create -q -f qcow2 -u -F qcow2 -b "$1/vm1.qcow2" "$2/clone.qcow2" 1G && virsh -q define /dev/stdin <<<"
	<domain type=\"qemu\"><name>clone</name><memory>8192</memory><os><type>hvm</type></os><devices><disk type=\"file\"><driver type=\"qcow2\"/>
	<source file=\"$2/clone.qcow2\"/><target dev=\"vda\"/></disk></devices></domain>"' - "$vm_dir" "$images"
check "it keeps the VM from being deleted" says 1 "on $first: disk vda of the VM clone needs $vm_dir/vm1.qcow2; nothing was changed" job "$second" delete vm1 --yes
need "the clone goes" virsh_on "$first" undefine clone
need "a branch of a fork is kept" on "$first" mkdir -p "$store.fork-20260101-000000/data"
need "a person keeps a file beside it" on "$first" touch "$store.fork-20260101-000000/notes"
plan=$(job "$first" delete vm1 --dry-run)
for line in "on host1: $store \(.* MiB\)" "on host2: $vm_dir, libvirt's definition" "on $first: $store.fork-" 'backups .* are kept'; do
	check "the plan has: $line" says 0 "$line" echo "$plan"
done
check "it asks first" says 1 "type the unit's name" job "$first" delete vm1
check "its part cannot be typed" says 64 'a part of' job "$first" delete-here vm1 --yes
check "the guest goes on" goes_on 5

# Ctrl-C, as soon as the other host's mirror has stopped.
interrupts_deletion() {
	on "$first" bash -c 'exec 3< <(exec env --default-signal=INT vmtwin delete vm1 --yes 2>&1)
		until cibadmin --query --scope constraints | grep -q cli-ban-vm1 || ((SECONDS > 120)); do sleep 0.05; done
		kill -INT $!; cat <&3'
}
reads=$(founds)
way_back=$(interrupts_deletion | sed -n 's/.*no file was touched yet.*To keep the VM protected, run `\(.*\)`.*/\1/p')
need "Ctrl-C shows a way back" test -n "$way_back"
need "... which works" eval 'on "$first" bash -c "$way_back" && read_back $((reads + 1)) && becomes_green'
check "... and loses nothing" nothing_lost

count=0
while interrupt_job "$first" '' kill delete vm1 --yes >/dev/null; do count=$((count + 1)); done
check "the same command finishes it after $count kills" eval '((count > 3)) && [[ $code == [04] ]] || { cat "$world/said"; false; }'
check "the person's file is kept" on "$first" bash -c 'rm "$1/notes" && rmdir "$1"' - "$store.fork-20260101-000000"
for host in host1 host2; do check "nothing is left on $host" wait_for 30 nothing_of_it_on $host; done
check "nor in the cluster" lacks vm1 on host1 cibadmin --query --scope resources
check "typed again" says 4 "no unit 'vm1'" job "$second" delete vm1 --yes
reads=$(founds)
need "its backup brings it back" job "$first" restore vm1 --yes
need "... and it runs" eval 'job "$first" start vm1 && read_back $((reads + 1))'
check "... with what it had" has_point
