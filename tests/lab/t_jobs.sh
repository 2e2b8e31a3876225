# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# Guest: sector
# The commands that do a whole job, mostly typed on the host that does not have the VM, while the guest's oracle watches.

# shellcheck source=SCRIPTDIR/lib/domain.sh
. "$test_home/lib/domain.sh"
file=/etc/vmtwin/units/vm1.conf helper=/usr/libexec/vmtwin/vmtwin-errands
job() { on "$1" timeout 300 vmtwin "${@:2}" </dev/null; } # HOST WORD...
all_of_it() {
	local host
	for host in host1 host2; do
		quiet_on "$host" bash -c 'cat /etc/vmtwin/units/*; ls -A /var/lib/libvirt/images /var/lib/libvirt/images/.vmtwin'
	done
	quiet_on host1 cibadmin -Q --scope configuration
	boots
}
refuses() { # TEXT HOST WORD...: and changes nothing
	local before
	before=$(all_of_it)
	says fail "$1" job "${@:2}" && diff <(echo "$before") <(all_of_it)
}
both_have() { on host1 grep -qx "$1" $file && on host2 grep -qx "$1" $file; } # LINE
resumes() { # WHAT: the guest has started since reads was set
	check "$1: the guest reads back" read_back $((reads + 1))
	check "$1: $(verdict)" nothing_lost
	reads=$(founds)
}
# A release without errands, or a vmtwind that is away, looks like this.
deafen() { on "$1" bash -c 'mv "$1" "$1.away" && kill "$(pgrep -ox vmtwin-errands)"' - $helper; }

first=$(vm_host) second=$(other "$first") reads=$(founds)

check "stop waits" says 0 "vm1: off" job "$second" stop vm1
check "stop: it is off" not vm_runs_on "$first"
check "start waits" says 0 "vm1: running on $first" job "$second" start vm1
resumes start

check "set" says 0 "lease_ms takes effect on a host when" job "$second" set vm1 mode=semi restarts=4 lease_ms=31000
check "set: both files" both_have "restarts = 4"
check "set: the cluster" says 0 "Nothing to change" on "$first" vmtwin-config apply
check "set: the mode counts at once" wait_for 30 says 0 "mode semi" job "$first" status vm1
check "set: back to the default" job "$first" set vm1 mode = sync restarts = lease_ms= 30000
check "set: it shows the settings" says 0 "^lease_ms = 30000" job "$second" set vm1
check "set: the key is gone" denies on "$second" grep -q restarts $file
job host1 set vm1 restarts=5 >/dev/null &
check "set: on both hosts at once" job host2 set vm1 restarts=6
wait $!
check "set: the other one too" test $? = 0
check "set: one of them counts everywhere" eval 'both_have "restarts = 5" || both_have "restarts = 6"'
check "set: a wrong key" refuses "vm1: the unit.s new file: unknown.*did you mean 'restarts'" "$first" set vm1 restart=3
check "set: a wrong value" refuses "vm1: the unit.s new file: restarts.*1 to 1000" "$first" set vm1 restarts = 0
check "set: a move would be live" says 0 "Migrate +vm1" job "$first" set vm1 prefer="$second" --dry-run
on "$second" bash -c 'echo "start_tries = 7" >>"$1"' - $file
check "status shows that they differ" wait_for 30 shows "$first" "unit files differ in start_tries"
check "set: files that differ" refuses "differ in start_tries" "$first" set vm1 restarts=3
check "set: that is corrected" job "$first" set vm1 start_tries=
check "status shows it no more" wait_for 30 does_not_show "$first" "unit files differ"

elsewhere=/var/lib/libvirt/images/extra.img
check "add-disk: a size without a unit" says 64 "no size" job "$second" add-disk vm1 100
check "add-disk" says 0 "new disk vdb of 1G" job "$second" add-disk vm1 1G
check "add-disk again" says 0 "already: vdb" job "$first" add-disk vm1 1G
check "add-disk: the guest has it" says 0 "Capacity: *1073741824" on "$first" virsh domblkinfo vm1 vdb
check "add-disk: so has $second" wait_for 30 on "$second" grep -q vm1-vdb.qcow2 "$store/data/vm1.xml"
need "a disk from elsewhere" on "$first" bash -c 'head -c 8M /dev/urandom >"$1" && virsh -q attach-disk vm1 "$1" vdc --persistent' - $elsewhere
check "import-disk: status names it" wait_for 60 shows "$second" "vmtwin import-disk vm1 vdc"
check "import-disk: a wrong name" says 1 "no disk 'vdx'" job "$second" import-disk vm1 vdx
check "import-disk" says 0 "vdc is in the unit now" job "$second" import-disk vm1 vdc
check "import-disk: it gets vmtwin's settings" has_chosen_io on "$first" bash -c "virsh dumpxml vm1 --inactive | grep \"type='raw' cache='none'\""
check "import-disk again" says 0 "in the unit already" job "$first" import-disk vm1 vdc
check "import-disk: $second has its bytes" are_equal "$(quiet_on "$first" sha256sum $elsewhere | cut -c-64)" "$(quiet_on "$second" sha256sum "$store/data/extra.img" | cut -c-64)"
need "a backup's overlay" on "$first" virsh -q snapshot-create-as vm1 --disk-only --no-metadata --diskspec "vda,file=$elsewhere.a" \
	--diskspec vdb,snapshot=no --diskspec vdc,snapshot=no
need "it is being merged" on "$first" virsh -q blockcommit vm1 vda --active
check "status says that it cannot move live" wait_for 20 shows "$first" "no live move: a block job"
check "set: then a move needs --restart" refuses "add --restart" "$first" set vm1 prefer="$second"
check "import-disk leaves that job alone" says 1 "another program" job "$first" import-disk vm1 vda
on "$first" virsh -q blockjob vm1 vda --abort
check "import-disk of the overlay" job "$first" import-disk vm1 vda
check "import-disk: green" becomes_green
check "the VM ran all the time" test "$(founds)" = "$reads"

check "standby of the VM's host" says 0 "vm1: running on $second" job "$second" standby "$first" --restart
# A trial start may still be ending.
check "standby: nothing runs there" wait_for 30 denies on "$first" pgrep -x 'vmtwin-worker|qemu-system-x86'
check "standby of the last host" refuses "vm1 has no other place" "$first" standby "$second"
check "unstandby waits for green" job "$first" unstandby
check "unstandby: green" is_green
resumes standby
first=$second second=$(other "$first")
said=$(job "$second" log vm1 -n 500)
check "log: both hosts" test "$(grep -F "the VM is started" <<<"$said" | cut -d' ' -f2 | sort -u | xargs)" = "[host1] [host2]"
check "log: in the order of time" sort -c -s -k1,1 <<<"$said"
check "log --json" test "$(job "$second" log vm1 -n 500 --json | jq -r '[.lines[].host] | unique | join(" ")')" = "host1 host2"
check "explain --json" test "$(job "$first" explain vm1 --json | jq -r .role)" = primary
check "check --json" test "$(job "$first" check --json | jq '.findings | length')" -gt 10

check "unprotect --dry-run" says 0 "it stays on $first" job "$second" unprotect vm1 --dry-run
said=$(job "$second" unprotect vm1 2>&1)
need "unprotect" test $? = 0 -a -n "$said"
check "unprotect: what remains is deleted as it says" on "$second" bash -c "$(grep '^    vmtwin leftovers ' <<<"$said") --yes"
check "unprotect: ... with its definition" denies on "$second" virsh dominfo vm1
check "unprotect: no unit is left" says 4 "on either host" job "$first" unprotect vm1
need "unprotect: libvirt starts the VM" on "$first" virsh start vm1
resumes unprotect

on "$first" virsh -q attach-interface vm1 bridge br-none --config
check "protect: what the other host lacks" refuses "on $second: .*br-none" "$first" protect vm1
on "$first" virsh -q detach-interface vm1 bridge --config
on "$second" virsh -q define /dev/stdin <<<"<domain type='qemu'><name>vm1</name><memory>32768</memory><os><type>hvm</type></os></domain>"
check "protect: another VM of that name" refuses "on $second: .*virsh domrename $(uuid_on "$second") vm1-old" "$first" protect vm1
on "$second" virsh -q start vm1
check "protect: one that runs there" refuses "on $second: a VM of this name runs.*virsh undefine $(uuid_on "$second") " "$first" protect vm1
on "$second" virsh -q destroy vm1
on "$second" virsh -q undefine vm1
definition_before=$(on "$first" virsh dumpxml --inactive vm1)
need "protect: a snapshot" on "$first" virsh -q snapshot-create-as vm1 top --disk-only --atomic --no-metadata
on "$first" virsh -q define /dev/stdin <<<"$definition_before"
check "protect: an overlay that the definition has lost" refuses "runs on an overlay.*virsh edit $(uuid_on "$first")" "$first" protect vm1
for disk in $(on "$first" virsh -q domblklist vm1 | awk '/\.top$/ { print $1 }'); do
	need "protect: the overlay of $disk is merged" on "$first" virsh -q blockcommit vm1 "$disk" --shallow --active --pivot
done
on "$first" find "$vm_dir" -name '*.top' -delete
on "$second" mount --bind /dev/null /dev/fuse
check "protect: no worker could start there" refuses "on $second: FUSE" "$first" protect vm1
on "$second" umount /dev/fuse
check "protect --dry-run" says 0 "after it has been shut down" job "$second" protect vm1 --dry-run
if [ "$VT_SOAK" = yes ]; then
	need "$second takes no errands" deafen "$second"
	check "protect: no answer" refuses "does not answer" "$first" protect vm1
	on "$second" mv $helper.away $helper
fi
# Killed when the other host has its part, which is before the VM is touched.
check "protect is killed when it shuts the VM down" on "$first" bash -c 'exec 3< <(exec vmtwin protect vm1 2>&1)
	timeout 300 grep -q "shutting it down" <&3; seen=$?; pkill -9 -P $! vmtwin-job; exit $seen'
check "protect, killed: $second has the unit" on "$second" test -e $file
need "protect: the same command finishes, also on the other host" says 0 "is protected" job "$second" protect vm1
check "protect: green" is_green
check "protect: another VM with this unit's name" says 1 "has another VM, vm1" job "$first" protect vm9 --unit vm1
check "protect again" says 0 "has it already" job "$first" protect --all
resumes protect
for host in host1 host2; do on "$host" sed -i 's/^hosts = .*/hosts = host2 host1/' $file; done
check "restart" says 0 "running on $first" job "$second" restart vm1
resumes restart
check "green with the hosts in the other order" becomes_green
