# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Data changes in the stores behind the mirror's back. The nightly hashing finds it, raises the alarm, marks the backups that lack it,
# and makes the next one right. A verification says which copy has decayed. VT_PARTS: some of borg and restic.
# shellcheck source=SCRIPTDIR/lib/changes.sh
. "$test_home/lib/changes.sh"
# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"

doubtful() { quiet_on host1 vmtwin backup --list vm1 --json | jq -r '[.points[].doubtful] | join(" ")'; }

a_write_is_missed() {
	local word="missed by $engine"
	need "$engine: a backup" job "$(second)" backup vm1
	need "$engine: the other host has hashed too" both_have_hashed
	for host in host1 host2; do need "$engine: a write goes past the mirror on $host" store_changes $host 20 "$word"; done
	printf %s "$word" | dd of="$world/data.raw" bs=1 seek=$((20 << 20)) conv=notrunc status=none
	need "$engine: the next backup" job "$(second)" backup vm1
	check "$engine: ... lacks it" says 1 "mismatch at offset $((20 << 20))" backup_has_the_disk
	: >"$world/sent"
	check "$engine: within a week it is found" says 0 "copy on $(second) has changed without a write, in 1 segment" later $week_s "$(second)" backup --due
	check "$engine: ... and that backup is right" backup_has_the_disk "$(points | tail -n 1)"
	check "$engine: the one that lacks it is marked, and no other" are_equal "$(doubtful)" "false true false"
	check "$engine: ... which its use says too" says 0 "is doubtful" job host1 view vm1 --backup "$(points | sed -n 2p)" -- true
	check "$engine: one alarm" sent_once 'ALARM.*changed without a write \(vm1\)'
	check "$engine: status says so" says 0 "hashes of vm1: IN DOUBT.*vmtwin verify vm1" job "$(vm_host)" status
	check "$engine: the other host then reads all too" says 0 "copy on $(vm_host) has changed" job "$(vm_host)" backup --hash vm1
	check "$engine: the advised verification" says 0 "both copies are the same" job "$(vm_host)" verify vm1
	check "$engine: ... ends the alarm" sent_once 'all clear.*changed without a write'
	forget_records
	check "$engine: the repository keeps the mark" are_equal "$(doubtful)" "false true false"
}

a_copy_decays() {
	need "$engine: the secondary's copy decays" store_changes "$(second)" 40 "$engine"
	check "$engine: a verification says so" says 2 "the copy on $(second) has decayed" job "$(vm_host)" verify vm1
	need "$engine: green" becomes_green
	need "$engine: it decays in a hole, which the next backup finds" on "$(second)" dd if=/etc/hostname of="$store/data/thin" conv=notrunc,fsync,nocreat status=none
	need "$engine: ... and saves" says 0 "without a write" job "$(second)" backup vm1
	need "$engine: both hosts know" wait_for 60 says 0 "IN DOUBT" job "$(vm_host)" status
	check "$engine: the verification doubts that backup" says 2 "latest backups may have the bytes" job "$(vm_host)" verify vm1
	need "$engine: green" becomes_green
	need "$engine: both hosts know" wait_for 60 lacks "IN DOUBT" job "$(second)" status
	need "$engine: the advised backup" job "$(second)" backup vm1
	need "$engine: the other host has hashed too" both_have_hashed
	check "$engine: ... marks it" are_equal "$(doubtful)" "false true true false false"
	need "$engine: the primary's copy decays" store_changes "$(vm_host)" 50 "$engine"
	check "$engine: a verification says so" says 2 "\"decayed\": \"$(vm_host)\"" job "$(vm_host)" verify vm1 --json
	printf %s "$engine" | dd of="$world/data.raw" bs=1 seek=$((50 << 20)) conv=notrunc status=none
	need "$engine: green" becomes_green
	need "$engine: the primary notes its new content" job "$(vm_host)" backup --hash vm1
}

# What an engine with bad memory would store: its own checks pass.
a_segment_is_misnamed() {
	local last name forge notes
	last=$(points | head -n 1) name=${last%-*}-$(date -u +%Y%m%dT%H%M%SZ)
	notes="format=3 uuid=$(virsh_on "$(vm_host)" domuuid vm1)"
	forge="borg extract ::$last && spoil && borg create --comment '$notes' ::$name *"
	[ "$engine" = borg ] || forge="restic restore --tag $last --target . latest && spoil && restic backup --tag $name,good,${notes/ /,} *"
	need "$engine: a segment with other bytes than its name says" by_hand "$(second)" "mkdir /srv/point && cd /srv/point &&
		spoil() { printf x | dd of=\$(find segments -type f | head -n 1) conv=notrunc status=none; } && $forge && rm -r /srv/point"
	check "$engine: a restore refuses it" says 1 "does not have the content of its name" job "$(vm_host)" restore vm1 "$name" --yes
	check "$engine: reading back finds it" says 1 "$name is damaged.*content of its name" job host1 backup --check
}

cp "$build/lab-tools/clockshift.so" "$world/"
need "alerts" alerts_begin
need "vmtwin-watch" watch_begins
need "a disk" gets_disk_with 64
need "a file that is all hole" on "$(vm_host)" truncate -s 64M "$vm_dir/thin"
for engine in ${VT_PARTS:-$(short_or_long borg "borg restic")}; do
	use_engine "$engine"
	configure "$engine = $repository" "keep = all"
	a_write_is_missed
	a_copy_decays
	a_segment_is_misnamed
	backups_end
done
