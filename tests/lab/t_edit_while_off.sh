# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A VM that is off gets less memory with virsh. The unit saves that by itself, and the other host starts the VM with it.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

host=$(vm_host) reads=$(founds)
to=$(other "$host")
need "the VM is stopped" job "$host" stop vm1
need "its memory is changed" virsh_on "$host" setmaxmem vm1 48M --config
check "the other host's copy gets the change" wait_for 30 on "$to" grep -q '<memory .*>49152<' "$store/data/vm1.xml"
check "the other host would start it" wait_for 75 eval '! job "$host" status vm1 | grep -E "ready|definition"'
check "a view of the VM can be made" job "$to" view vm1 -- true
need "$host loses power" lab power-cut "$lab_name" "$host"
need "the VM is started" wait_for 120 job "$to" start vm1
need "the guest reads back" read_back $((reads + 1))
check "it has the new memory" says 0 '<memory .*>49152<' definition "$to"
check "all that it has flushed is there" nothing_lost
