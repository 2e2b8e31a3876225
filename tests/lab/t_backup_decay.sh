# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# One copy decays, and the hashing finds it. No backup with the decayed bytes may pass for sound, and no verification may blame the
# sound copy.
# shellcheck source=SCRIPTDIR/lib/changes.sh
. "$test_home/lib/changes.sh"
# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"

is_doubtful() { # POINT
	are_equal "$(quiet_on host1 vmtwin backup --list vm1 --json | jq --arg name "$1" '.points[] | select(.name == $name).doubtful')" true
}
is_right_or_doubtful() { is_doubtful "$1" || backup_has_the_disk "$1"; } # POINT
last_backup_on() { quiet_on "$1" vmtwin status --json | jq '.units[0].backups.good.time' | grep -xE '[0-9]+'; } # HOST
same_last_backup() {
	local first
	first=$(last_backup_on host1) && are_equal "$first" "$(last_backup_on host2)"
}

the_primary_decays() {
	need "the primary's copy decays" store_changes "$(vm_host)" 50 decayed
	need "its hashing finds that" says 0 "copy on $(vm_host) has changed" later $week_s "$(vm_host)" backup --hash vm1
	need "the guest writes beside that place" guest_changes 7 $((50 * 1024 + 4)) 4
	need "the primary hashes again" job "$(vm_host)" backup --hash vm1
	job "$(vm_host)" verify vm1 >"$world/said" 2>&1
	check "the verification does not blame the secondary" lacks "copy on $(second) has .*decayed" cat "$world/said"
	need "green" becomes_green
	need "the guest writes that place anew" guest_changes 8 $((50 * 1024)) 4
}

the_secondary_decays() {
	need "a backup" job "$(second)" backup vm1
	need "the other host has hashed too" both_have_hashed
	need "the secondary's copy decays" store_changes "$(second)" 20 decayed
	need "one more backup" job "$(second)" backup vm1
	need "its hashing finds that" says 0 "copy on $(second) has changed" later $week_s "$(second)" backup --hash vm1
	check "the list has the doubt at once, as the alarm says" wait_for 60 is_doubtful "$(points | tail -n 1)"
	need "the next backup" later $week_s "$(second)" backup vm1
	point=$(points | tail -n 1)
	need "the other host has hashed too" both_have_hashed
	need "both hosts know of that backup" wait_for 60 same_last_backup
	need "the advised verification" says 2 "the copy on $(second) has decayed" job "$(vm_host)" verify vm1
	need "green" becomes_green
	need "both hosts know" wait_for 60 lacks "IN DOUBT" job "$(second)" status
	need "a backup after it" later $week_s "$(second)" backup vm1
	check "the backup of the decayed copy is right, or marked" is_right_or_doubtful "$point"
}

cp "$build/lab-tools/clockshift.so" "$world/"
need "vmtwin-watch" watch_begins
need "a disk" gets_disk_with 64
use_engine restic
configure "restic = $repository" "keep = all"
need "the primary hashes" job "$(vm_host)" backup --hash vm1
the_primary_decays
the_secondary_decays
backups_end
