# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# What the monthly timer does, and what mdraid and SMART say. The lab has neither: a script
# answers as smartctl does, and a directory stands for sysfs.

# shellcheck source=SCRIPTDIR/lib/sick.sh
. "$test_home/lib/sick.sh"
timer() { on "$1" bash -c "$(sed -n 's/^ExecStart=//p' "$repo/packaging/vmtwin-verify.service")"; } # HOST
is_idle() { said=$(timer "$1" 2>&1) && [ -z "$said" ]; }                                            # HOST
has_noted_comparison() { quiet_on "$1" cat /run/vmtwin-watch/state.json | json_says '.units[0].last_verify > 0'; } # HOST
has_alarm() { quiet_on "$second" cat /run/vmtwin-watch/state.json | json_says --arg host "$1" 'any(.alarms[]; .cause == "disk" and .host == $host)'; }

sick_begins
need "vmtwin-watch runs" watch_begins
need "$primary has a degraded array" on "$primary" sh -ec 'mount -t tmpfs block /sys/block; cd /sys/block; mkdir -p md0/md md1/md
	echo 0 >md0/md/degraded; echo 1 >md1/md/degraded'
check "status names it" wait_for 60 shows "$second" "disk of $primary: a RAID is degraded: /dev/md1;"
check "the colours stay" is_green
check "the timer does not compare from there" says 1 'vmtwin move vm1' timer "$primary"
check "it is an alarm" wait_for 120 has_alarm "$primary"
need "it is rebuilt" on "$primary" umount /sys/block
check "status is silent again" wait_for 60 does_not_show "$primary" "disk of"

check "the timer does nothing on $second" is_idle "$second"
check "it compares on $primary" says 0 'both copies are the same' timer "$primary"
# The timer learns of the comparison from vmtwin-watch.
check "vmtwin-watch has noted that" wait_for 30 has_noted_comparison "$primary"
check "and then not for a month" is_idle "$primary"

need "a drive of $second is about to fail" on "$second" install /dev/stdin /usr/sbin/smartctl <<'END'
#!/bin/sh
drive() { printf '{"name": "/dev/%s", "info_name": "/dev/%s [SAT]", "type": "sat"}' "$1" "$1"; }
case $* in
*--scan-open) echo "{\"devices\": [$(drive sda), $(drive sdb), $(drive sdc)]}" ;;
*sat\ /dev/sda) echo '{"smart_status": {"passed": true}}' ;;
*sat\ /dev/sdb) echo '{"smart_status": {"passed": false}}' && exit 8 ;;
*) echo '{"smartctl": {"exit_status": 4}}' && exit 4 ;;
esac
END
check "status names that one" wait_for 60 shows "$primary" "disk of $second: SMART expects the failure of /dev/sdb .SAT.;"

need "that drive dies" on "$second" sed -i '/sdb) /d' /usr/sbin/smartctl
need "vmtwin-watch ends" on "$second" pkill -x vmtwin-watch
need "and asks again after its start" on "$second" bash -c 'while pgrep -x vmtwin-watch; do sleep 0.1; done; setsid /usr/libexec/vmtwin/vmtwin-watch >/dev/null 2>&1 </dev/null &'
check "it is still in trouble" wait_for 60 shows "$primary" "disk of $second: SMART no longer gets an answer from /dev/sdb .SAT.;"
