# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A VM's changes in the console, by clicks in Chromium, on the host that does not run it: hardware, power, a line of snapshots, clone, rename.

# shellcheck source=SCRIPTDIR/lib/console.sh
. "$test_home/lib/console.sh"
# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"
readonly overview="Mirrored virtual machines" markup='<img src=x> "&'

is_safe() { page sees .headline '^Safe$'; }

hardware() {
	need "memory and processors ask" page ask "Change memory or processors: vm1"
	check "... and run nothing without a change" says 0 '^1$' page count '#run:disabled'
	need "both are changed" eval 'page fill Memory 256M && page fill Processors 2 && dialog_runs "vmtwin set vm1 memory=256M processors=2"'
	need "a CD's image" on "$(vm_host)" truncate -s 1M "/srv/a b.iso"
	check "it is inserted" eval 'page ask "Insert a CD: vm1" && page type "/srv/a b.iso" && dialog_runs "vmtwin set vm1 '"'cd=/srv/a b.iso'"'"'
	need "the definition asks" eval 'page ask "Change the definition: vm1" && page type "--add-device --rng \"/dev/urandom"'
	check "... for whole quotations" says 0 '^1$' page count '#run:disabled'
	check "... and is changed" eval 'page type "--add-device --rng \"/dev/urandom\"" && dialog_runs "vmtwin edit vm1 -- --add-device --rng /dev/urandom"'
	check "its event, which every account can read, leaves the options out" page sees .events 'The job vmtwin edit vm1 \.\.\. is done'
	check "the page says what waits" page sees '#pending' 'to 256.0 MiB, processors go from 1 to 2, drive .* is added, other devices'
	looks_well pending
	check "so does the overview" eval 'page open "$overview" && page sees td.vm "1 processor.*Changes wait for a restart" && page open vm1'
	check "restart" clicks "Restart: vm1" "vmtwin restart vm1"
	check "the VM has it all" eval 'page sees dd "^256.0 MiB$" && page sees dd "^2$" && page sees li "^Drive .*/a b.isoEject$" && is_safe'
	check "the CD is ejected" eval 'clicks "Eject: vm1" "vmtwin set vm1 cd=" && page sees li "^Drive .* Empty$"'
}

while_off() {
	local other
	check "stop" eval 'clicks "Stop: vm1" "vmtwin stop vm1" && page sees .headline "^Stopped$"'
	check "a disk is added" eval 'page ask "Add a disk: vm1" && page type 100M && dialog_runs "vmtwin add-disk vm1 100M"'
	need "its removal asks" page ask "Remove: vm1, vdb"
	check "... for the VM's name" says 0 '^1$' page count '#run:disabled'
	check "... and removes it" eval 'page type vm1 && dialog_runs "vmtwin remove-disk vm1 vdb --yes" && page sees "[aria-label^=Disks]" "^(?!.*vdb)"'
	other=$(quiet_on host1 vmtwin status vm1 --json | jq -r '.units[0].hosts[] | select(.state == "SECOND").host')
	check "it is moved" eval 'clicks "Move: vm1" "vmtwin move vm1 $other" && page sees li "^${other}PRIM"'
	check "and started there" eval 'clicks "Start: vm1" "vmtwin start vm1" && page sees .banner "SafeRunning on $other"'
}

power() {
	local starts
	starts=$(boots)
	check "reset" eval 'clicks "Reset: vm1" "vmtwin restart vm1 --now" && is_safe'
	check "the guest has booted again" wait_for 60 eval '[ "$(boots)" -gt "$starts" ]'
	check "switch off" eval 'clicks "Switch off: vm1" "vmtwin stop vm1 --now" && page sees .headline "^Stopped$"'
	need "start" eval 'clicks "Start: vm1" "vmtwin start vm1" && is_safe'
}

snapshots() {
	check "a snapshot with a name and a note" eval 'page ask "Make a snapshot: vm1" && page fill Name first && page fill Note "$markup" &&
		dialog_runs "vmtwin snapshot vm1 first --note '"'\$markup'"'"'
	check "the note is text" eval 'page sees li "^first <img src=x>" && says 0 "^0$" page count img'
	need "a second one asks" page ask "Make a snapshot: vm1"
	check "... for a name" says 0 '^1$' page count '#run:disabled'
	need "... and is made" eval 'page fill Name second && dialog_runs "vmtwin snapshot vm1 second" && page sees li ^second'
	need "a third one" eval 'page ask "Make a snapshot: vm1" && page fill Name third && dialog_runs "vmtwin snapshot vm1 third" && page sees li ^third'
	looks_well snapshots
	check "the middle one is deleted" eval 'clicks "Delete the snapshot: vm1, second" "vmtwin snapshot vm1 second --delete" &&
		page sees "ul[aria-label=Snapshots]" "^third(?!.*second).*first"'
	check "a revert names what it gives up" eval 'page ask "Revert: vm1, first" && page sees dialog "given up: third\." && page type vm1'
	check "... and leaves the first" eval 'dialog_runs "vmtwin revert vm1 first --yes" && page sees "ul[aria-label=Snapshots]" ^first && is_safe'
}

clones() {
	check "clone" clicks "Clone: vm1" "vmtwin clone vm1 vm1-clone"
	check "clone the snapshot" eval 'page ask "Clone: vm1, first" && page type old && dialog_runs "vmtwin clone vm1 old --snapshot first"'
	check "both are off" eval 'page open "$overview" && page sees .banner "2 VMs are stopped on purpose"'
	looks_well clones
	need "vm1's page" page open vm1
}

renames() {
	check "rename" eval 'page ask "Rename: vm1" && page type web && dialog_runs "vmtwin rename vm1 web"'
	check "the page goes to the new name" eval 'page sees h1 "^web$" && is_safe'
}

need "vmtwin-watch" watch_begins
browser_start
visit "$(second)"
need "vm1's page" page open vm1
for part in ${VT_PARTS:-hardware while_off power snapshots clones renames}; do "$part"; done
check "no error in the page" page unharmed
