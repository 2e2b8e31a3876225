# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Lab: --no-autoboot
# Afterwards: any state
# What the console says and offers while a VM waits for its turn, the other host is lost, or its own host goes silent.

# shellcheck source=SCRIPTDIR/lib/console.sh
. "$test_home/lib/console.sh"
# shellcheck source=SCRIPTDIR/lib/app.sh
. "$test_home/lib/app.sh"
# shellcheck source=SCRIPTDIR/lib/lost.sh
. "$test_home/lib/lost.sh"

dead=$(vm_host)
left=$(other "$dead")
row() { echo "tr:has(#unit-$1)"; } # UNIT

waits_for_its_turn() {
	need "vm1 is to start 25 s after app" on host1 timeout 100 vmtwin set vm1 start_after=app start_delay=25
	need "both VMs are stopped" eval 'on host1 timeout 200 vmtwin stop vm1 && on host1 timeout 200 vmtwin stop app'
	need "the page has that" page sees .headline '^No VM runs$'
	need "the page is watched" page record .banner
	need "both are started at once" on host1 timeout 200 pcs resource enable app vm1
	need "the page has them running" page sees .headline '^Safe$'
	check "vm1 has waited" on "$dead" grep -q 'since app has just been started' /var/log/vmtwin/vm1.log
	check "it has called no VM down meanwhile" lacks 'down|no reason' page recorded
	need "the order is taken back" on host1 timeout 100 vmtwin set vm1 start_after= start_delay=
}

other_host_is_lost() {
	need "app is off on purpose" on host1 timeout 200 vmtwin stop app
	need "the page has that" page sees "$(row app)" Stopped
	lab fence-mode "$lab_name" fail
	need "$dead loses its power, and so does its BMC" dies "$dead"
	check "the page says that the fencing has failed" page sees .banner "fencing of $dead has failed"
	check "it does not claim that nothing runs there" page sees "[aria-label=$dead]" 'RunsNot known'
	check "it does not advise starting app" lacks 'vmtwin start' page text main
	looks_well fencing-failed
	check "vm1's page has the decision" eval 'page open vm1 && page sees h2 "Is $dead off"'
	check "... and does not offer to force a copy" says 0 '^0$' page count 'button:text("Force primary")'
	need "it asks" eval 'page ask "Declare lost: $dead" && page sees "dialog .scroll" "vm1: .*loses nothing"'
	check "... for the host's name" says 0 '^1$' page count '#run:disabled'
	page type "$dead" >/dev/null
	looks_well lost
	need "lost" dialog_runs "vmtwin lost $dead --yes"
	check "vm1 runs" page sees .banner "Running on $left"
	check "the decision is gone" says 0 '^0$' page count 'button:text("Declare lost")'
	check "app stays off" eval 'page open "Mirrored virtual machines" && page sees "$(row app)" "Off.*One copy"'
	check "... and the page still does not advise starting it" lacks 'vmtwin start' page text main
	looks_well host-lost
	lab fence-mode "$lab_name" normal
	need "the page is watched" page record main
	need "$dead returns" returns "$dead"
	check "the page is calm again" page sees .headline '^Safe$'
	check "it has never given a mere state as a reason" lacks ': (STOP|WAIT|ALONE|PRIM|SECOND)\.' page recorded
	check "no error in the page" page unharmed
}

own_host_is_silent() {
	need "the page is green" page sees .headline '^Safe$'
	lab fence-mode "$lab_name" fail
	need "$left hangs, and the page's connection with it" signal_host "$left" STOP
	check "the page does not stay green" page sees .banner "^Not known.*has not answered.*other host's console"
	check "... and does not call itself live" page sees .live '^Not live'
	looks_well own-host-silent
	need "$left loses its power" dies "$left"
	check "Cockpit says that the connection is gone" page disconnected
}

need "a second VM" app_up "$dead" "stop_tries = 1" "stop_interval = 1"
need "it is green" wait_for 120 app_green
need "vmtwin-watch" watch_begins
browser_start
visit "$left"
for part in ${VT_PARTS:-waits_for_its_turn other_host_is_lost own_host_is_silent}; do "$part"; done
