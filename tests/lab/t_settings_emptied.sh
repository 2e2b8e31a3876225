# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# A power cut empties a settings file that was just written. That is no removal, so the other host keeps its own.

# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"

alerts=/etc/vmtwin/alert.conf
first=$(vm_host) second=$(second)

need "the site has alerts" eval 'alerts_begin && watch_begins && on "$first" vmtwin share now'
need "a new version is installed on one host" on "$second" bash -c 'sed "s/= 20/= 25/" $1 >/root/new && install -m 600 /root/new $1' - $alerts
need "the other one gets that" wait_for 30 on "$first" grep -q "= 25" $alerts
need "the first one loses its power" lab power-cut "$lab_name" "$second"
need "it returns" eval 'wait_for 120 on "$second" true && becomes_green 200'
need "the hosts compare" on "$second" vmtwin share now
check "both have the new version" on_both grep -q '= 25' $alerts

# After a real power cut nobody has seen the file empty. The lock keeps both hosts' exchanges from looking at it.
empty_unseen() {
	on "$second" bash -c 'exec 9</var/lib/vmtwin/settings && flock 9 && truncate -s 0 $1 && sync -f $1 && setsid -f sleep infinity &>/dev/null' - $alerts
}
need "a file is written, and the power is cut at once" eval 'empty_unseen && lab power-cut "$lab_name" "$second"'
need "that host returns" eval 'wait_for 120 on "$second" true && becomes_green 200'
need "the hosts compare" on "$second" vmtwin share now
check "both have the alerts" on_both grep -q '^alert = ' $alerts
