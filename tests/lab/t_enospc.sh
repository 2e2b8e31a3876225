# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# The secondary's disk is full: the VM doesn't notice. The primary's is: the guest hears "no space". With space again all goes on.

fill() { on "$1" bash -c 'fallocate -l "$(($(stat -f -c "%a * %S" /run/disk) - 65536))" /srv/ballast; dd if=/dev/zero of=/srv/ballast2 bs=4k 2>/dev/null; sync -f /srv'; }
empty() { on "$1" rm -f /srv/ballast /srv/ballast2; }
# A file made through the mount, where the VM's disk is.
write_mount() { on "$1" dd if=/dev/urandom of="$vm_dir/extra" bs=1M count="$2" oflag=direct conv=fsync status=none; }
size_on() { on "$1" stat -c %s "$store/data/extra"; }
same_extra() { are_equal "$(on host1 sha256sum "$store/data/extra")" "$(on host2 sha256sum "$store/data/extra")"; }

primary=$(vm_host)
second=$(other "$primary")

fill "$second"
stall_begin
check "$second is full: a write through the mount goes through" write_mount "$primary" 64
check "status names $second" wait_for 20 says 1 "$second has no space" on "$primary" vmtwin status vm1
check "the VM goes on" goes_on 20
stall_within "$second is full" "$link_timeout_ms"
empty "$second"
check "with space again PRIM and SECOND green" becomes_green || exit
check "both hosts hold the same bytes of it" wait_for 30 same_extra
on "$primary" rm -f "$vm_dir/extra"

# In an overlay each write needs new space, and QEMU pauses a VM that gets none.
vm_is() { [ "$(quiet_on "$1" timeout 10 virsh -q domstate vm1 | head -n1)" = "$2" ]; }
# Each monitor resumes it, until its write fails again. So it may run for a moment, but it is always the same QEMU.
waits_for_space() { wait_for 10 vm_is "$primary" paused && are_equal "$qemu" "$(qemu_of "$primary")"; }
overlay=$vm_dir/vm1.full qemu=$(qemu_of "$primary")
check "a snapshot" on "$primary" timeout 60 virsh -q snapshot-create-as vm1 full --disk-only --atomic
reads=$(founds)
fill "$primary"
check "$primary is full: the VM is paused" wait_for 60 vm_is "$primary" paused
began=$(now_ms)
check "$primary is full: a write through the mount hears it" says fail 'No space left' write_mount "$primary" 64
check "a monitor that sees it finds no failure" agent "$primary" vm vm1 monitor
check "the cluster is at rest" on "$second" timeout 120 crm_resource --wait
check "... and the VM stays paused there, beyond the next monitor" throughout 15 waits_for_space
empty "$primary"
freed=$(now_ms)
check "with space again it goes on" wait_for 60 vm_is "$primary" running
note "the VM was paused for $(($(now_ms) - began)) ms, of these $(($(now_ms) - freed)) ms with space again"
check "... and writes" goes_on 20
check "... without a restart" test "$(founds)" = "$reads"
check "$(verdict)" nothing_lost
check "the write goes through" write_mount "$primary" 64
check "PRIM and SECOND green" becomes_green || exit
check "both hosts hold the same bytes of it" wait_for 30 same_extra
on "$primary" rm -f "$vm_dir/extra"
check "blockcommit" on "$primary" timeout 60 virsh -q blockcommit vm1 vda --active --pivot --wait
check "the snapshot is deleted" on "$primary" bash -c 'virsh -q snapshot-delete vm1 full --metadata && rm "$1"' - "$overlay"
reads=$(founds)
check "restart of the VM" on host1 timeout 120 crm_resource --restart --resource vm1
check "it reads back" read_back $((reads + 1)) || exit
check "it goes on" goes_on 20
check "$(verdict)" nothing_lost
# The agent saves the definition after QEMU has ended: the stores are at rest only when its stop is over.
check "disable the VM" on host1 timeout 100 pcs resource disable vm1 --wait=90
check "it has stopped" domain_is_off
check "both hosts hold the same bytes" stores_equal
check "enable the VM" on host1 timeout 60 pcs resource enable vm1
check "it reads back" read_back $((reads + 2))
