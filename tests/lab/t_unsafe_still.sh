# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A disk has cache='unsafe', and the operator edits the definition as status advises. QEMU ignores flushes until its next start, so the
# unit is not green before that.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

host=$(vm_host) reads=$(founds)
need "cache='unsafe'" redefine "$host" "$to_default_io; s/cache='none'/cache='unsafe'/"
need "the VM is restarted with it" on "$host" timeout 200 vmtwin restart vm1
need "it reads back" read_back $((reads + 1))
need "status names the cache mode" is_named "has cache='unsafe'"
need "the definition is corrected" redefine "$host" "s/cache='unsafe'/cache='none'/"
need "the running VM still has the old mode" says 0 "cache='unsafe'" virsh_on "$host" dumpxml vm1
check "status says so" is_named "still runs with cache='unsafe'"
check "import-disk says so" says 0 "keeps cache='unsafe' until" on "$host" timeout 60 vmtwin import-disk vm1 vda
check "the advice is a restart" wait_for 30 says 0 "vmtwin restart vm1" health "$host" command
need "it makes the unit green" follow_advice "$host"
need "the guest reads back" read_back $((reads + 2))
need "... and writes" goes_on 30
need "both hosts lose power" cut_both
need "... and boot" eval "lab boot $lab_name host1 && lab boot $lab_name host2"
need "the guest reads back again" read_back $((reads + 3)) 150
check "all that it has flushed is there" nothing_lost
