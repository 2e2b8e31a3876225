# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# A drill of the secondary's copy: a guest that boots passes, one with a broken boot loader does not. No packet leaves, no byte changes,
# and a takeover ends it.

# shellcheck source=SCRIPTDIR/lib/drill.sh
. "$test_home/lib/drill.sh"
readonly boot=$vm_dir/boot.raw shared=/run/world/guest/shared.raw

everything() {
	local host
	for host in host1 host2; do
		store_sums $host
		on $host bash -c 'stat -c "%n %u %g %a %Y" "$1"/* "$2" && sha256sum "$2"' - "$store/data" $shared
	done
}
packets_from() { quiet_on "$to" ip -j -s link show "$1" | jq '.[0].stats64.rx.packets'; } # DEVICE
has_sent() { [ "$(packets_from "$1")" -ge 3 ]; }
has_written() { [ "$(virsh_on "$to" domblkstat $copy vda | awk '$2 == "wr_req" { print $3 }')" -ge 20 ]; }
uuid_inside() {
	local file
	file=$(ask_agent '{"execute":"guest-file-open","arguments":{"path":"/sys/class/dmi/id/product_uuid"}}' | jq .return)
	ask_agent '{"execute":"guest-file-read","arguments":{"handle":'"$file"'}}' | jq -r '.return."buf-b64"' | base64 -d
}

from=$(vm_host)
to=$(other "$from")
plain=$(definition "$from")

need "a shared disk" on "$from" bash -c 'truncate -s 1M "$1" && qemu-nbd --fork --persistent --pid-file /run/nbd.pid -f raw "$1" </dev/null &>/dev/null' - $shared
need "a disk with a boot loader" make_boot_disk "$world/guest/boot.raw" vmtwin.chatter=1
need "... in the unit" on "$from" bash -c 'cp --sparse=always /run/world/guest/boot.raw "$1" && chmod 600 "$1" && rm /run/world/guest/boot.raw' - "$boot"
for host in host1 host2; do need "a bridge on $host" on $host ip link add drill0 up type bridge; done
need "the definition boots from it, and gets a screen, an agent, a network card and a shared disk" define_anew "/<kernel>\|<initrd>\|<cmdline>\|<boot /d
	s|</devices>|<disk type='file'><source file='$boot'/><target dev='vdb'/><boot order='1'/></disk>\
	<disk type='network'><source protocol='nbd'><host name='$from'/></source><target dev='vdc'/><shareable/></disk>\
	<video><model type='vga'/></video>\
	<interface type='bridge'><source bridge='drill0'/><model type='virtio'/></interface>$agent_channel&|"
need "PRIM and SECOND green" becomes_green

# ---- it changes nothing
need "the VM is paused" virsh_on "$from" suspend vm1
before=$(everything)
keep "$from" vm1
need "a kept drill, typed on the primary, boots on the secondary" kept_says "booted: the copy on $to"
check "... and says how to end it" kept_says 'vmtwin drill vm1 --end'
check "its guest writes" wait_for 60 has_written
check "... knows its machine by the VM's uuid" are_equal "$(uuid_inside)" "$(virsh_on "$from" domuuid vm1 | xargs)"
check "... and lacks the shared disk" kept_says 'disk vdc is left out'
tap=$(virsh_on "$to" domiflist $copy | awk '{ print $1; exit }')
check "its card sends nothing" test "$(packets_from "$tap")" = 0
need "somebody plugs the card in" on "$to" bash -c 'ip link set "$1" up && virsh -q domif-setlink "$2" "$1" up' - "$tap" $copy
check "... the guest sends" wait_for 60 has_sent "$tap"
check "... and no packet reaches the bridge" test "$(packets_from drill0)" = 0
check "a second drill is refused" says 1 'under way.*nothing was changed' drill "$to" vm1
for host in "$from" "$to"; do
	check "status on $host does not take it for a VM" lacks $copy with_line '^UNIT ' on "$host" vmtwin status
done
check "it is ended from the other host" says 0 "ended on $to" shown "$from" 'vmtwin drill vm1 --end'
check "... with its result" kept_says '^exit 0'
check "... and nothing is left" is_tidy "$to"
check "bytes, owners and modes are as they were" diff <(echo "$before") - <<<"$(everything)"
need "the VM is resumed" virsh_on "$from" resume vm1

# ---- results
check "a drill passes while the VM writes" says 0 'booted: .* after [0-9]+ s' shown "$to" 'vmtwin drill vm1'
check "... and is recorded" is_recorded booted
need "the boot loader is overwritten" on "$from" dd if=/dev/zero of="$boot" bs=440 count=1 conv=notrunc,fsync
check "now it fails" says 2 'failed: .*agent has not answered within 3 s' drill "$from" vm1 --timeout 3
check "... which is recorded" is_recorded failed
check "... with its screen" quiet_on "$to" grep -qa PNG /var/log/vmtwin/vm1.drill.png
need "the definition is as before" define_as "$plain"
on "$from" bash -c 'rm "$1" && kill "$(</run/nbd.pid)"' - "$boot"
for host in host1 host2; do on $host ip link delete drill0; done
check "without an agent's channel it is unproven" says 5 'unproven: ' drill "$to" vm1 --timeout 1

# ---- a takeover ends it
need "PRIM and SECOND green" becomes_green
reads=$(founds)
keep "$to" vm1
need "a drill runs" kept_says 'is booting'
lab power-cut "$lab_name" "$from"
need "after a power cut the VM reads everything back" read_back $((reads + 1)) "$start_limit_s"
check "... the drill has given way" kept_says 'no result: this host is needed for the VM vm1'
check "... with its own exit code" kept_says '^exit 6'
check "... and nothing is left" is_tidy "$to"
check "PRIM and SECOND green" becomes_green
check "$(verdict)" nothing_lost
