# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Afterwards: any state
# Backups and drills in the console, by clicks in Chromium, on the host that does not make them.

# shellcheck source=SCRIPTDIR/lib/console.sh
. "$test_home/lib/console.sh"
# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"

point() { quiet_on host1 vmtwin backup vm1 --list --json | jq -r ".points[$1] | $2"; } # INDEX JQ
ask_point() { page ask "$2: vm1, $(date -d "@$(point "$1" .time)" '+%F %T')"; }        # INDEX BUTTON
newest() { point -1 "$1"; }                                                            # JQ
ask_newest() { ask_point -1 "$1"; }                                                    # BUTTON

without_backups() {
	check "one hint" says 0 '^1$' page count '#backup-hint'
	check "and no column" says 0 '^0$' page count td.backup
	looks_well no-backups
}

back_up() {
	need "a repository" backups_begin
	need "vm1's page" eval 'page open vm1 && page sees dd "None yet"'
	check "back up now" clicks "Back up now: vm1" "vmtwin backup vm1"
	check "the page has it, and its point" eval 'page sees dd "on $(second), in" && page sees .points Restore'
	check "and when the repository was read" page sees dd "all of the repository has been read"
	need "new data" on "$(vm_host)" dd if=/dev/urandom of="$vm_dir/new.raw" bs=1M count=8 conv=fsync status=none
	configure "borg = $repository" "rate_mib = 1"
	check "a slow one shows its progress" eval 'page ask "Back up now: vm1" && page press "#run" && page close && page sees .resync "Backup on host.: [0-9]+%"'
	looks_well backup-runs
	check "it ends" eval 'page sees .jobs Done && page ask Show && page close && page sees ".points li:nth-child(2)" Restore'
	configure "borg = $repository"
}

frequent_ones() {
	local i
	configure "borg = $repository" "every = 5min"
	need "a file with a hole" on "$(vm_host)" truncate -s 64M "$vm_dir/thin"
	for i in 1 2 3 4 5 6 7; do need "frequent backup $i" on "$(second)" vmtwin backup --frequent vm1; done
	check "the page says how often, and lists the newest" eval 'page sees dd "every 5 min" && page sees .note "older frequent backups: 1"'
	need "data changes without a write" on "$(second)" dd if=/etc/hostname of="$store/data/thin" conv=notrunc,fsync status=none
	need "the next backup" on "$(second)" vmtwin backup --frequent vm1
	check "the page shows the doubt" page sees dd "In doubt.*changed without a write"
	looks_well backups-frequent
	need "the file is gone, and the copies are compared" eval 'on "$(vm_host)" rm "$vm_dir/thin" && on "$(vm_host)" vmtwin verify vm1'
	configure "borg = $repository"
}

drills() {
	need "the guest gets an agent and a screen" gets_agent_and_screen
	check "drill" clicks "Drill the mirror's copy: vm1" "vmtwin drill vm1"
	check "the other host's picture" eval 'page sees .badge Booted && page shows "#screen"'
	check "the overview says what was booted" eval 'page open "Mirrored virtual machines" && page sees td.backup "Drill of the copy on host.: booted" && page open vm1'
	need "a backup with the agent" on "$(second)" vmtwin backup vm1
	check "that backup is drilled" eval 'ask_newest Drill && dialog_runs "vmtwin drill vm1 --backup" "booted: the backup of"'
	check "the page says so" page sees dd '^The backup of'
	looks_well backups
	check "an older one has no agent, and proves nothing" says 0 "Unproven vmtwin drill vm1 --point $(point 0 .name) " eval 'ask_point 0 Drill && page run && page close'
}

restores() {
	need "a snapshot" eval 'on "$(vm_host)" vmtwin snapshot vm1 --no-freeze && page sees li ^unnamed'
	need "restore asks" ask_newest Restore
	check "... for the VM's name" says 0 '^1$' page count '#run:disabled'
	check "... and says what is lost" page sees dialog 'no longer has what it has written since. Its present snapshots go too'
	page type vm1 >/dev/null
	looks_well restore
	check "restore" dialog_runs "vmtwin restore vm1 $(newest .name) --yes"
	check "the VM is safe again" page sees .headline '^Safe$'
	need "as a new VM" ask_newest "Restore as a new VM"
	check "... it is made" dialog_runs "vmtwin restore vm1 $(newest .name) --as vm1-restored --yes"
}

troubles() {
	on_both bash -c 'umask 077 && echo "patience_s = 20" >/etc/vmtwin/alert.conf'
	configure "borg = $nas/gone" "alarm_after_s = 10" "skip = vm1-restored"
	need "a backup fails" denies on host1 vmtwin backup vm1
	need "a scheduled drill fails" eval 'drills_are_scheduled && drill_fails'
	check "both are alarms, beside a VM that is safe" eval 'page sees .events "Alarmvm1 has had no good backup" &&
		page sees .events "Alarmvm1 has not booted" && page sees .headline "^Safe$"'
	looks_well backups-failed
	check "the overview" eval 'page open "Mirrored virtual machines" && page sees td.backup "Backup failed.*Drill failed"'
	looks_well backups-overview
	check "no error in the page" page unharmed
}

only_looking() {
	visit host1 setpriv --reuid nobody --regid nogroup --clear-groups env HOME=/nonexistent
	check "the result, without its picture" eval 'page open vm1 && page sees .note "picture needs administrative access"'
	check "no button and no picture" says 0 '^0$' page count 'main button, img'
	looks_well backups-looking
}

need "vmtwin-watch" watch_begins
browser_start
visit "$(vm_host)"
for part in ${VT_PARTS:-without_backups back_up frequent_ones drills restores troubles only_looking}; do "$part"; done
