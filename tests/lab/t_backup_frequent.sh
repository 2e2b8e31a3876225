# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# Guest: sector
# A site with a backup every 5 minutes, by restic: another VM's long backup does not hold them up, and the night thins them. Then both
# hosts are lost, and the VM runs on new ones by the guide, with all that it had flushed before the last backup.
# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"
# shellcheck source=SCRIPTDIR/lib/other_site.sh
. "$test_home/lib/other_site.sh"

readonly every="every = vm1/5min"

kinds() { quiet_on host1 vmtwin backup --list vm1 --json | jq -r '[.points[] | if .frequent then "frequent" else "nightly" end] | join(" ")'; }
timers_fire() { on_both vmtwin backup --frequent </dev/null; }
five_minutes_pass() { on_both rm -f /run/vmtwin/vm1.hashed; }
interval_has_time_left() { (($(date +%s) % 300 < 240)); }
snapshots() { by_hand host1 "restic snapshots --no-lock --json" | jq -r "$1"; } # FILTER
old_point() { # AGE NOTE
	by_hand host1 "restic -q backup --host $series --tag $series-$(date -ud "$1" +%Y%m%dT%H%M%SZ),good,format=3,uuid=$uuid$2 /etc/hostname"
}

use_engine restic
need "a setting of the VM" job host1 set vm1 restarts=7
check "without the key the timer does nothing" says_nothing timers_fire
configure "restic = $repository" "$every"
need "the clock's interval does not end soon" wait_for 70 interval_has_time_left
check "with it, the secondary saves" says 0 "saved as" timers_fire
check "... once in an interval" says_nothing timers_fire
check "... which is listed" are_equal "$(kinds)" frequent
need "vmtwin-watch" watch_begins
check "status has its age" wait_for 60 says 0 "backup of vm1: last good one .* ago\); one is due every 5 min" job "$(vm_host)" status
check "... and the metrics its time" says 0 'vmtwin_backup_interval_seconds.*vm1.* 300' job "$(vm_host)" metrics

need "a second VM" job "$(vm_host)" restore vm1 --as vm2
need "... has much data" on "$(vm_host)" dd if=/dev/urandom of="${vm_dir%/*}/vm2/extra" bs=1M count=300 conv=fsync status=none
configure "restic = $repository" "$every" "rate_mib = 8"
job host1 backup vm2 >"$world/vm2.out" 2>&1 &
long=$!
need "its long backup runs" wait_for 120 grep -qE 'copying, [1-9][0-9]?%' "$world/vm2.out"
five_minutes_pass
check "vm1 is saved meanwhile" says 0 "saved as" timers_fire
check "... before that has ended" denies grep "saved as" "$world/vm2.out"
check "... and is listed" are_equal "$(kinds)" "frequent frequent"
check "... by its receipt" are_equal "$(snapshots '[.[].tags[] | select(startswith("confirms="))] | length')" 1
need "the guide's way to fetch it by hand" by_hand host1 "id=\$($(block 'Without vmtwin' 2 | sed -n 2p) --no-lock | grep -o 'confirms=[0-9a-f]*') &&
	restic ls --no-lock \${id#*=} | grep -x /segments.list"
wait $long
check "the long one is good too" grep "saved as" "$world/vm2.out"

series=$(points | tail -n 1) uuid=$(virsh_on "$(vm_host)" domuuid vm1)
series=${series%-*}
need "old backups" eval 'old_point "4 days ago 11:00" ,frequent && old_point "4 days ago 12:00" && old_point "30 hours ago" ,frequent'
configure "restic = $repository" "$every" "skip = vm2"
five_minutes_pass
need "a frequent backup" timers_fire
check "... prunes nothing" are_equal "$(kinds)" "frequent nightly frequent frequent frequent frequent"
check "the night makes its own" says 0 "saved as" on_both vmtwin backup --due
check "... once" says_nothing on_both vmtwin backup --due
check "... and thins the others" are_equal "$(kinds)" "nightly frequent frequent frequent frequent nightly"

need "the guest goes on" goes_on 20
five_minutes_pass
cp "$console" "$world/before.log"
need "the last frequent backup" says 0 "saved as" timers_fire
point=$(points | tail -n 1)
mv "$world/before.log" "$world/$point.log"
site_is_lost

other_site pair --destdir "$build/tree" || { fail "no new pair"; exit; }
need "the new pair has fencing" new_pair_has_fencing
need "the guide's lines restore the VM" type_on host2 "$(block 'Restore on a new pair' 1 | sed '1s|--borg|--restic|; 1s|$| </run/world/password|')"
check "... from the last backup" grep "fetching $point" "$world/said"
need "it reads back" read_back 1
check "it has all that it had flushed before that" has_point
check "... and its setting" on host1 grep -E '^restarts *= *7' /etc/vmtwin/units/vm1.conf
check "green" becomes_green
