# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# The VM's guard ends, and cannot be started again. The pair is not green until it can, and an alarm says so.

# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"
# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

program=/usr/libexec/vmtwin/vmtwin-vmguard
host=$(vm_host) reads=$(founds)

need "alerts" eval 'alerts_begin && watch_begins'
need "the guard ends, and its program is gone" on "$host" bash -c 'mv "$1" "$1.away" && kill -KILL "$(pgrep -x vmtwin-vmguard)"' - "$program"
check "both hosts show that" is_named "vmtwin-vmguard cannot be started on $host"
check "the command that it names has the cause" says 0 'cannot be started: No such file' on "$host" vmtwin log vm1
check "an alarm is sent" sent_once 'ALARM.*not ready'
need "the program is back" on "$host" mv "$program.away" "$program"
check "the pair is green again" becomes_green
check "the guest has run all the time" are_equal "$reads" "$(founds)"
