# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# host1 has the vmtwin-watch of the previous release, which judges and sends, but lacks the cause `dirty`. Each alarm is sent once nevertheless.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"

watch_starts() { on "$1" bash -c 'setsid /usr/libexec/vmtwin/vmtwin-watch >>/var/log/vmtwin-watch.out 2>&1 </dev/null &'; } # HOST

need_previous_release
need "host1 gets its vmtwin-watch" eval 'tar -c -C "$previous" usr/libexec/vmtwin/vmtwin-{watch,alert} | on host1 tar -x -C /'
need "a disk as virt-install makes it" gets_lazy_disk
need "alerts" alerts_begin
# The host that has run longer judges and sends.
need "host1 watches first" eval 'watch_starts host1 && outlast 2000 && watch_starts host2'
need "the hosts hear each other" wait_for 60 on host2 jq -e '.hosts[1].heard' /run/vmtwin-watch/state.json

host=$(vm_host) reads=$(founds)
need "a snapshot" eval 'put 1 && job "$host" snapshot vm1'
need "repairs are slow" eval 'slow_down host1 "exec sleep 600" && slow_down host2 "exec sleep 600"'
need "a crash leaves the base dirty" crash_with_dirty_base "$host"
need "the VM starts nevertheless" eval 'read_back $((reads + 1)) 120 && is_quiet'
check "the new alarm is sent" sent_once 'ALARM.*an image needs a repair'
need "the image is repaired" eval 'speed_up host1 && speed_up host2 && job "$host" repair-disks vm1'
check "its all-clear is sent" sent_once 'all clear on host1/host2: [^;]*an image needs a repair'
check "the alarm was not repeated" sent_once 'ALARM.*an image needs a repair'
check "nor was one that both hosts know" sent_once 'ALARM.*(VM was interrupted|VM down)'
check "host1 has dropped the event, and kept its history" on host1 jq -e '.events | length > 0 and all(.cause != "dirty")' /var/lib/vmtwin/events.json
