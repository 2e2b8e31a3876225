# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Lab: --no-autoboot
# Afterwards: any state
# One host's alert.conf has a typing error, and that host reboots. It still tells of the other host's death.

# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"

first=$(vm_host) second=$(second)
comes_back() { wait_for 60 state_is "$(other "$1")" ALONE && lab boot "$lab_name" "$1" && becomes_green; } # HOST

need "the site has alerts" eval 'alerts_begin && watch_begins && on "$first" vmtwin share now'
need "a line with an error is added on one host" on "$second" bash -c 'echo "hartbeat = x" >>$1 && sync -f $1' - /etc/vmtwin/alert.conf
need "that host reboots" eval 'lab power-cut "$lab_name" "$second" && comes_back "$second"'
reads=$(founds)
need "the other host dies, and stays off" eval 'lab power-cut "$lab_name" "$first" && read_back $((reads + 1))'
check "an alarm is sent" wait_for 60 sent 'ALARM.*failover'
