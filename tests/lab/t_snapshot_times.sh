# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Each host dates writes by its own clock. The other host does not take that for a change of the image below a snapshot.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
has_other_time() { on "$1" touch -d '1 minute ago' "$store/data/data.raw"; } # HOST

need "the VM gets a second disk" restarts_with ''
need "state 1" set_state 1
need "the secondary has dated that otherwise" has_other_time "$(second)"
need "a snapshot" job host1 snapshot vm1
need "state 2" set_state 2

reads=$(founds)
need "the plug is pulled" lab power-cut "$lab_name" "$(vm_host)"
need "the VM is taken over" read_back $((reads + 1))
need "both are green" becomes_green
host=$(vm_host)
need "it is stopped" job "$host" stop vm1
need "its unit goes to the other host" eval 'job "$host" standby && job "$host" unstandby'
need "it starts there" job "$host" start vm1
check "... with state 2" has_state 2
need "there is still a way back" job "$host" revert vm1 --yes
check "... to state 1" has_state 1
