# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# The frequent backups of two VMs overlap, so that one of them always runs. Each can be fetched without vmtwin, and a check still gets
# its turn.
# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

# Small files are read by each backup.
gets_small_files() { on "$(vm_host)" bash -c 'head -c 30M /dev/urandom | split -b 3M - "$1/small-" && sync -f "$1"' - "${vm_dir%/*}/$1"; } # UNIT
intervals_pass() {
	while [ -e "$world/busy" ]; do
		on "$saver" bash -c 'rm -f /run/vmtwin/vm?.hashed' && sleep 1
	done
}

use_engine restic
saver=$(second)
need "a backup" job "$saver" backup vm1
need "a second VM" job "$(vm_host)" restore vm1 --as vm2
need "both have data" eval 'gets_small_files vm1 && gets_small_files vm2'
configure "restic = $repository" "every = 5min" "rate_mib = 1"
touch "$world/busy"
intervals_pass &
sleep 1
job "$saver" backup --frequent >"$world/frequent.out" 2>&1 &
need "both are saved" wait_for 300 eval 'grep -q "vm1: saved as" "$world/frequent.out" && grep -q "vm2: saved as" "$world/frequent.out"'

point=$(points | tail -n 1)
on host1 cp /etc/vmtwin/backup.password /run/world/password
check "the guide's lines fetch the newest backup, by its tag or its receipt" type_on host1 "$(block 'Without vmtwin' 2) ||
	restic restore --target /srv/restored \$(restic snapshots --tag receipt,$point | grep -oP 'confirms=\K\w+'); test -s /srv/restored/segments.list"
check "a check gets its turn within four backups' time" says 0 "is sound" on host1 timeout 150 vmtwin backup --check
rm "$world/busy"
wait
backups_end
