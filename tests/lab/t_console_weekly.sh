# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The weekly jobs in the console, by clicks in Chromium, on the host that does not run the VM: snapshots, disks, settings, protect, delete.

# shellcheck source=SCRIPTDIR/lib/console.sh
. "$test_home/lib/console.sh"
# shellcheck source=SCRIPTDIR/lib/app.sh
. "$test_home/lib/app.sh"
# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"
readonly images=${vm_dir%/*} overview="Mirrored virtual machines"

snapshots() {
	local reads
	check "make a snapshot" clicks "Make a snapshot: vm1" "vmtwin snapshot vm1" "the snapshot is made"
	check "the page has its size" page sees li '^unnamed.*iB on each host'
	looks_well snapshot
	check "so has the overview" eval 'page open "$overview" && page sees td.why "Snapshot made" && page open vm1'
	need "revert asks" page ask "Revert: vm1, unnamed"
	check "... for the VM's name" says 0 '^1$' page count '#run:disabled'
	page type vm1 >/dev/null
	looks_well revert
	reads=$(founds)
	need "the page is watched" page record .banner
	check "revert" dialog_runs "vmtwin revert vm1 --yes" "is as it was"
	need "the guest is back" read_back $((reads + 1))
	check "the page has not called the VM down" lacks 'Down|no reason' page recorded
	need "revert asks again" eval 'page ask "Revert: vm1, unnamed" && page type vm1'
	need "the snapshot is four days old" on "$(vm_host)" bash -c 'date -d "4 days ago" +%s >"$1/vmtwin-snapshot/time"' - "$vm_dir"
	check "the open dialog notices that it is another one" page sees dialog 'no longer the state'
	check "... and runs nothing" says 0 '^1$' page count '#run:disabled'
	page close >/dev/null
	check "the overview warns of it" eval 'page open "$overview" && page sees td.why "Old snapshot made 4 days ago"'
	looks_well snapshot-old
	check "delete it" eval 'page open vm1 && clicks "Delete the snapshot: vm1, unnamed" "vmtwin snapshot vm1 --delete" "is deleted"'
	check "the page has none" page sees .card 'There is none'
}

disks() {
	check "an option is no size" says 0 Failed eval 'page ask "Add a disk: vm1" && page type -h && page run && page close'
	check "a double click adds one disk, and leaves the result on the screen" says 0 ' Done ' eval 'page ask "Add a disk: vm1" && page type 100M && page runByDoubleClick'
	page close >/dev/null
	check "the page has it, with its size and use" page sees li '^Disk vdb 100.0 MiB, takes [0-9.]+ .iB on each host'
	need "enlarge asks" page ask "Enlarge: vm1, vdb"
	check "... with the present size" says 0 '^100M$' page value "New total"
	check "... for another one" says 0 '^1$' page count '#run:disabled'
	check "a smaller one is refused" says 0 'Failed.*would cut it off' eval 'page fill "New total" 20M && page run'
	check "the form is not lost" says 0 '^20M$' eval 'page press "#back-to-form" && page value "New total"'
	check "... and takes an option that an error names" says 0 "^vmtwin grow-disk vm1 vdb 20M --an 'option here'$" \
		eval 'page fill Further "--an \"option here\"" && page text "#command"'
	need "it is corrected" eval 'page fill Further "" && page fill "New total" 200M'
	looks_well grow-disk
	check "enlarge" dialog_runs "vmtwin grow-disk vm1 vdb 200M" "to 200.0 MiB"
	check "the page has the new size" page sees li '^Disk vdb 200.0 MiB'
}

protects() {
	need "a VM of libvirt" eval 'on host1 qemu-img create -q -f qcow2 "$images/dc.qcow2" 16M &&
		app_xml | sed "s|>app<|>dc<|; s|$app_dir/app|$images/dc|" | on host1 virsh -q define /dev/stdin'
	check "the overview lists it" eval 'page open "$overview" && page sees li "dc on host1 only"'
	looks_well unprotected
	need "protect" clicks "Protect: dc" "vmtwin protect dc"
	need "it is stopped quickly" on host1 vmtwin set dc stop_tries=1 stop_interval=1
	need "it is started" on host1 vmtwin start dc
	need "vm1's page" page open vm1
}

settings() {
	local other
	need "the order of starts asks" page ask "Order of starts: vm1"
	check "... and runs nothing without a change" says 0 '^1$' page count '#run:disabled'
	need "... it offers the other VM" eval 'page choose dc && page fill Seconds 5'
	looks_well start-order
	check "... and is set, without a word of a standby" lacks standby dialog_runs "vmtwin set vm1 start_after=dc start_delay=5"
	check "the page has it" page sees dd '^After dc, with a delay of 5 s$'
	looks_well settings
	check "it is taken back" eval 'page ask "Order of starts: vm1" && page unchoose dc &&
		dialog_runs "vmtwin set vm1 start_after= start_delay=" && page sees dd "^At once$"'
	other=$(second)
	need "prefer asks" eval 'page ask "Prefer a host: vm1" && page choose $other'
	looks_well prefer
	check "... and is set" dialog_runs "vmtwin set vm1 prefer=$other"
	check "the VM moves" eval 'page sees dd "^$other$" && page sees .banner "Running on $other"'
	check "a move away from there changes the preference" eval 'page sees .headline "^Safe$" && clicks "Move: vm1" "vmtwin set vm1 prefer=$(other "$other")"'
	check "... and moves the VM" page sees .banner "Running on $(other "$other")"
}

deletes() {
	need "delete asks" eval 'page open "$overview" && page open dc && page ask "Delete the VM: dc"'
	check "... and shows what will go" page sees 'dialog .scroll' 'on host1: '
	check "... and wants the VM's name" says 0 '^1$' page count '#run:disabled'
	page type dc >/dev/null
	looks_well delete
	check "delete" dialog_runs "vmtwin delete dc --yes" "is deleted"
	check "the page knows it no more" page sees .headline 'No such unit'
	check "no error in the page" page unharmed
}

events() {
	local host job
	need "a standby" eval 'on host1 timeout 200 vmtwin standby "$(second)" && on host1 timeout 200 vmtwin unstandby host1 host2'
	for host in host1 host2; do
		for job in "snapshot vm1" "revert vm1" "protect dc" "delete dc" "standby host."; do
			check "$host has an event of $job" wait_for 30 on "$host" grep -q "The job .vmtwin $job. is done" /var/lib/vmtwin/events.json
		done
	done
	check "and of one that was refused" on host1 grep -q 'vmtwin grow-disk vm1 vdb 20M. has failed' /var/lib/vmtwin/events.json
	check "the page shows them" eval 'page open "$overview" && page sees .events "NoteThe job vmtwin delete dc is done"'
	looks_well events
}

need "vmtwin-watch" watch_begins
browser_start
visit "$(second)"
need "vm1's page" page open vm1
for part in ${VT_PARTS:-snapshots disks protects settings deletes events}; do "$part"; done
