# shellcheck shell=bash disable=SC2154 # variables of run and lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# ocf:vmtwin:vm keeps the snapshots that libvirt knows in the unit: after a failover they can be listed, reverted to and deleted.

# shellcheck source=ocf-tester/guest.sh
. "$here/guest.sh" || return 0
kept=$snapdir/snapshots
says() { grep -q -- "$1" <<<"$output" || { echo "no '$1' in: $output"; return 1; }; }
# Each snapshot with its parent, and the current one.
tree() {
	local name
	for name in $(snap_virt snapshot-list snap --name --topological); do
		echo "$name of $(snap_virt snapshot-parent snap "$name" 2>/dev/null)"
	done
	echo "current: $(snap_virt snapshot-current snap --name 2>/dev/null)"
}
has_tree() { diff <(printf '%s\n' "$@") <(tree); } # LINE...
failover() {
	snap_vm stop
	snap_forgotten
	snap_vm start; ended "history: start where libvirt has never known the VM" 0
}

snap_forgotten 2>/dev/null # what the part before left
snap_vm start
check "history: nothing is made for a VM without snapshots" test ! -e "$kept"
# Their names sort against their order; the disks of all are in one image.
check "history: a snapshot with the VM's memory" snap_virt snapshot-create-as snap z-first
check "history: another one" snap_virt snapshot-create-as snap y-second
check "history: a third one" snap_virt snapshot-create-as snap "x <&> 'third'"
check "history: ... which is deleted" snap_virt snapshot-delete snap "x <&> 'third'"
check "history: one that is deleted later" snap_virt snapshot-create-as snap later
snap_vm monitor; ended "history: monitor" 0
check "history: ... saves them" test "$(cd "$kept" && echo ./*)" = "./current ./later.xml ./y-second.xml ./z-first.xml"
check "history: ... readable for root alone" test "$(stat -c %a "$kept"/*.xml | sort -u)" = 600
before=$(stat -c '%i %Y' "$kept"/*)
snap_vm monitor
check "history: the next monitor writes nothing" test "$(stat -c '%i %Y' "$kept"/*)" = "$before"
known=("z-first of " "y-second of z-first" "later of y-second" "current: later")
check "history: the tree" has_tree "${known[@]}"

failover
check "history: ... it knows all of them, and which is the current one" has_tree "${known[@]}"
check "history: one of them is deleted there" snap_virt snapshot-delete snap later
check "history: one can be reverted to" snap_virt snapshot-revert snap z-first
snap_vm monitor; ended "history: monitor after that" 0
check "history: ... only the others are kept" test "$(cd "$kept" && echo ./*.xml)" = "./y-second.xml ./z-first.xml"
known=("z-first of " "y-second of z-first" "current: z-first")
check "history: ... the tree" has_tree "${known[@]}"

# Back to a host that knew them before: what was deleted meanwhile stays deleted.
snap_vm stop
check "history: this libvirt has an old snapshot" snap_virt snapshot-create-as snap old
snap_ran_elsewhere
sed -i "s/<vcpu[^<]*</<vcpu>2</" "$snapdir/snap.xml"
snap_vm start; ended "history: start after the VM was on another host" 0
check "history: ... what the other host had is in force, though a person has edited the definition" has_tree "${known[@]}"
check "history: ... and what it didn't know is kept" grep -q "<name>old<" "$kept/old.xml.forgotten"

# What a person writes there, and what libvirt does not take.
snap_vm stop
sed "/^<!-- Saved by vmtwin/,\$d; s/y-second/by-hand/" "$kept/y-second.xml" >"$kept/by-hand.xml"
echo "<domainsnapshot" >"$kept/broken.xml"
snap_vm start; ended "history: start with files of a person's" 0
check "history: ... tells which one libvirt does not take" says "snapshots/broken.xml was not made known to libvirt: "
check "history: ... and keeps it" grep -q domainsnapshot "$kept/broken.xml"
check "history: ... and knows the other one" snap_virt snapshot-info snap by-hand
for name in by-hand y-second z-first; do
	check "history: $name is deleted" snap_virt snapshot-delete snap "$name"
done
snap_vm stop; ended "history: stop" 0
check "history: ... nothing is left of them" test "$(cd "$kept" && echo ./*)" = "./broken.xml ./current ./old.xml.forgotten"
failover
check "history: ... there either" has_tree "current: "

# An external one: libvirt 9 can only forget it.
check "history: a snapshot in a file of its own" snap_virt snapshot-create-as snap outside --disk-only --atomic
failover
check "history: ... is known too" has_tree "outside of " "current: outside"
check "history: ... with its file in use" writes_to "$snapdir/disk.outside"
check "history: ... and is deleted" snap_virt snapshot-delete snap outside --metadata
snap_vm monitor
check "history: ... for good" test ! -e "$kept/outside.xml"
snap_vm stop
