# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# One copy decays, and the hashing finds it. No backup with the decayed bytes may pass for sound, and no verification may blame the
# sound copy.
# shellcheck source=SCRIPTDIR/lib/changes.sh
. "$test_home/lib/changes.sh"

offset_in_image() { # of the guest's byte at MIB
	on "$(vm_host)" qemu-img map -U --output=json "$data_image" |
		jq -e --argjson at $(($1 << 20)) '.[] | select(.start <= $at and $at < .start + .length) | .offset + $at - .start'
}
decays() { # HOST MIB
	printf decayed | on "$1" dd of="$store/data/${data_image##*/}" bs=1 seek="$(offset_in_image "$2")" conv=notrunc,fsync,nocreat status=none
}
# Only that command has the later time.
in_a_week() { # HOST WORD...
	echo $((7 * 86400)) >"$world/clock.$1"
	on "$1" env LD_PRELOAD=/run/world/clockshift.so vmtwin "${@:2}" </dev/null
}
is_doubtful() { quiet_on host1 vmtwin backup --list vm1 --json | jq -e --arg name "$1" '.points[] | select(.name == $name).doubtful'; } # POINT
is_right_or_doubtful() { is_doubtful "$1" || backup_has_the_disk "$1"; }                                                                # POINT

the_primary_decays() {
	need "the primary's copy decays" decays "$(vm_host)" 50
	need "its hashing finds that" says 0 "copy on $(vm_host) has changed" in_a_week "$(vm_host)" backup --hash vm1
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
	need "the secondary's copy decays" decays "$(second)" 20
	need "one more backup" job "$(second)" backup vm1
	need "its hashing finds that" says 0 "copy on $(second) has changed" in_a_week "$(second)" backup --hash vm1
	check "the list has the doubt at once, as the alarm says" is_doubtful "$(points | tail -n 1)"
	need "the next backup" in_a_week "$(second)" backup vm1
	point=$(points | tail -n 1)
	need "the other host has hashed too" both_have_hashed
	need "the advised verification" says 2 "the copy on $(second) has probably decayed" job "$(vm_host)" verify vm1
	need "green" becomes_green
	need "a backup after it" in_a_week "$(second)" backup vm1
	check "the backup of the decayed copy is right, or marked" is_right_or_doubtful "$point"
}

cp "$build/lab-tools/clockshift.so" "$world/"
need "a disk" gets_disk_with 64
use_engine restic
configure "restic = $repository" "keep = all"
need "the primary hashes" job "$(vm_host)" backup --hash vm1
the_primary_decays
the_secondary_decays
backups_end
