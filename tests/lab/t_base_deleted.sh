# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# No command ends a QEMU that has the only copy of a layer, or whose VM would not start again. What each refusal advises works.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"
# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

refuses() { says 1 "$1.*nothing was changed" on "$second" timeout 100 vmtwin "${@:2}"; } # PATTERN WORD...
snapshot() { # NAME
	virsh_on "$host" snapshot-create-as vm1 "$1" --disk-only --no-metadata --diskspec vda,snapshot=no --diskspec "vdb,file=$vm_dir/$1" &&
		wait_for 40 is_saved "$host"
}
follow_refusal() { on "$host" bash -c "$(job "$second" restart vm1 2>&1 | grep -oP 'run `\K[^`]+' || echo false)"; }
copy_view() { judged "$host" && job "$second" view vm1 -- tar -cSf /run/world/view.tar . && on "$host" tar -xf /run/world/view.tar "--one-top-level=$1"; } # DIRECTORY
replace() { on "$host" bash -c 'qemu-img create -q -f qcow2 "$1.new" 16M && mv "$1.new" "$1"' - "$vm_dir/$1"; } # NAME

host=$(vm_host) second=$(second) reads=$(founds)
need "a second disk" job "$host" add-disk vm1 16M
base=$(disk_of "$host" vdb)
need "a snapshot of it" snapshot one
need "its base is deleted" on "$host" rm "$base"
for words in "restart vm1" "stop vm1" "unprotect vm1" "move vm1 --restart" "standby $host" "set vm1 prefer=$second --restart"; do
	# shellcheck disable=SC2086 # words
	check "$words is refused" refuses "do not stop.*blockpull $(uuid_on "$(vm_host)") vdb" $words
done
check "status warns" is_named "${base##*/}.*do not stop.*blockpull"
check "a UPS's shutdown would warn and go on" says 0 "loses data.*${base##*/}" job "$second" shutdown --site --dry-run
check "a person's is refused" says 1 "add --force" on "$host" script -qec "vmtwin shutdown --site --dry-run" /dev/null
check "the advice works" follow_refusal
check "... and the pair is green" becomes_green

need "two more snapshots" eval 'snapshot two && snapshot three'
need "a base is replaced by its copy" on "$host" bash -c 'cp -p "$1" "$1.new" && mv "$1.new" "$1"' - "$vm_dir/one"
check "... which loses nothing" job "$second" unprotect vm1 --dry-run
for layer in two three; do
	need "layer $layer is replaced" replace $layer
	check "... a stop is refused" refuses "$layer was replaced.*add --force" stop vm1
	check "... the advice works" follow_refusal
done

need "the next start needs a bridge" add_device "$host" "<interface type='bridge'><source bridge='br7'/><model type='virtio'/></interface>" --config
check "... a restart is refused" refuses "would not start again.*br7" restart vm1
need "... that is saved" wait_for 40 on "$host" grep -q br7 "$vm_dir/vm1.xml"
need "... and backed up" copy_view /var/tmp/backup
check "... whose restore is refused" says 1 "br7.*nothing was changed" job "$host" restore vm1 --from /var/tmp/backup --yes
need "... it is removed" redefine "$host" '/<interface type=.bridge/,/<.interface>/d'
need "a device that only QEMU refuses" redefine "$host" "s|</devices>|<interface type='user'><model type='nonesuch'/></interface>&|"
check "... a restart is refused" refuses "trial start has failed" restart vm1
need "... it is removed" redefine "$host" '/<interface type=.user/,/<.interface>/d'
check "the VM ran all the time" test "$(founds)" = "$reads"
check "now it is restarted" job "$second" restart vm1

need "vmtwin-watch" watch_begins
need "another backup" copy_view /var/tmp/good
check "... is restored" job "$host" restore vm1 --from /var/tmp/good --yes
check "... which both hosts list as an event" wait_for 60 on "$second" grep -q 'vm1 was restored from' /var/lib/vmtwin/events.json
check "... and neither calls interrupted" lacks interrupted job "$host" log vm1 -n 500

need "its disk is deleted" on "$host" rm "$(disk_of "$host" vdb)"
check "--force stops it" says 0 "vm1: off" job "$second" stop vm1 --force
