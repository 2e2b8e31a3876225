# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The repair of a dirty image below a snapshot takes too long for the start. The VM runs nevertheless, nothing can write into that image, and
# an alarm names the way out. Then the power fails during a repair. The other host finishes it, and the VM can still return to its snapshot.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"

attributes() { quiet_on "$(vm_host)" stat -c '%a %y' "$image"; }
event_is() { quiet_on "$(second)" jq -e "[.. | objects | select(.cause == \"dirty\")][-1] | $1" /var/lib/vmtwin/events.json; } # FILTER

need "a disk as virt-install makes it" gets_lazy_disk
need "vmtwin-watch" watch_begins
host=$(vm_host) reads=$(founds)
need "old data" put 1
need "a snapshot" job "$host" snapshot vm1
need "new data" put 2
before=$(attributes)

need "repairs are slow" eval 'slow_down host1 "exec sleep 600" && slow_down host2 "exec sleep 600"'
need "a crash leaves the base dirty" crash_with_dirty_base "$host"
need "the VM starts nevertheless" eval 'read_back $((reads + 1)) 120 && is_quiet'
host=$(vm_host) reads=$(founds)
check "status names the image and the way out" is_named "left $image dirty.*vmtwin repair-disks vm1"
check "a merge is refused" says 1 'dirty.*vmtwin repair-disks vm1.*nothing was changed' job "$host" snapshot vm1 --delete
check "... also by hand" says 1 'Permission denied' begins_commit
check "a live move is refused" says 1 'dirty.*vmtwin repair-disks vm1' job "$host" move vm1 --live
check "the guest has run all the time" eval 'goes_on 10 && are_equal "$reads" "$(founds)"'
check "an alarm has the command" wait_for 120 event_is '.command == "vmtwin repair-disks vm1"'
need "repairs are quick again" eval 'speed_up host1 && speed_up host2'
check "the command works" eval 'job "$(second)" repair-disks vm1 && is_taken_over "$reads"'
check "... and the image is clean" not image_is_dirty
check "... with its permissions and its time" are_equal "$before" "$(attributes)"
check "the alarm ends" wait_for 120 event_is '.ended > 0'

host=$(vm_host) reads=$(founds)
need "a repair will stand still halfway" slow_down "$host" '$real "$@"; : >/run/world/halfway; exec sleep 600'
need "another crash" eval 'on "$host" crm_resource --cleanup --resource vm1 && is_quiet && crash_with_dirty_base "$host"'
need "the repair has begun" wait_for 60 test -e "$world/halfway"
need "the power fails" lab power-cut "$lab_name" "$host"
need "the VM is taken over" is_taken_over "$reads"
need "repairs are quick again" speed_up "$host"
check "the image has its permissions and its time" are_equal "$before" "$(attributes)"
check "the VM has all its data" eval 'has 1 2 && nothing_lost'
check "it returns to its snapshot" eval 'job "$(vm_host)" revert vm1 --yes && has 1 && not has 2'
