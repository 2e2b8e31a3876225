# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: calm
# Lab: --qdevice
# Lease: long
# The fencing reports "off" for a host that is only cut off. Its guest then runs beside the new one until its lease ends, and must not
# write (FAILURE-MODES.md, note 10). The lease is long, so that the two guests overlap on a slow machine too.

primary=$(vm_host)
second=$(other "$primary")
reads=$(founds)
old_id=$(sed -n 's/^BOOT \(.\{8\}\).*/\1/p' "$console" | tail -n 1)
old_heartbeat="ALIVE $old_id ok"
old_heartbeats() { grep -cF "$old_heartbeat" "$console"; }
old_guest_beats_past() { [ "$(old_heartbeats)" -gt "$1" ]; } # COUNT
# The oracle convicts the overlap itself. Without these heartbeats, it still convicts any write of the old guest.
only_the_new_guest_has_written() { sed "s/$old_heartbeat//" "$console" >"$world/writes.log" && oracle "$world/writes.log"; }

lab fence-mode "$lab_name" lie
watch_vm "$primary"
lab cut "$lab_name" all "$primary"
began=$(cut_ms)
need "the VM reads back on $second" read_back $((reads + 1)) 90
need "it acknowledges" goes_on 50
need "the old guest runs beside it" wait_for 20 old_guest_beats_past $(($(old_heartbeats) + 3))
check "the oracle sees the overlap" says 1 'an older boot is alive beside a newer one' nothing_lost
need "the old guest is ended" wait_for $((lease_ms / 1000 + 5)) test -s "$down_file"
check "within the lease" in_time "$(vm_down_ms "$primary" "$began")" "$lease_ms"
watch_vm_end

lab fence-mode "$lab_name" normal
lab mend "$lab_name" all
need "mended: PRIM and SECOND green" becomes_green
check "no fork: the VM stays on $second" test "$(vm_host)" = "$second"
need "the VM is stopped" on "$second" timeout 120 vmtwin stop vm1
check "the old guest has acknowledged nothing beside the new one, and no write is lost" only_the_new_guest_has_written
check "both hosts have the same" stores_equal

# The overlap has been judged. From here on, any heartbeat of an older guest is a fault again.
cat "$world/writes.log" >"$console"
need "the VM is started" on "$second" timeout 120 vmtwin start vm1
need "it reads back" read_back $((reads + 2))
check "$(verdict)" nothing_lost
