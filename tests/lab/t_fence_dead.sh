# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Lab: --no-autoboot
# A host loses power together with its BMC, so each fencing fails. The other host says so, and `vmtwin lost` brings the VM back.
# shellcheck source=SCRIPTDIR/lib/lost.sh
. "$test_home/lib/lost.sh"

refusals() { grep -c 'answer .* fail' "$world/power.log"; }
has_given_up() { [ "$(refusals)" -gt "$2" ] && quiet_on "$1" timeout 15 crmadmin --status "$1" | grep -q S_IDLE; } # HOST REFUSALS

# The third: the secondary dies, and the primary loses its token.
for who in secondary primary $(short_or_long "" restart); do
	need "vm1 is ready" vm1_ready
	dead=$(vm_host) loss="goes on .* loses nothing"
	[ "$who" = primary ] || dead=$(other "$dead")
	left=$(other "$dead") before=$(refusals) starts=$(boots)
	check "$who: a member is not lost" says 1 "is a member" lost "$dead" --yes
	lab fence-mode "$lab_name" fail
	need "$who: power cut" dies "$dead"
	need "$who: Pacemaker gives the fencing up" wait_for 180 has_given_up "$left" "$before"
	for command in status explain log; do
		check "$who: $command names the way out" soon_tells "$left" $command "fencing of $dead has failed.*vmtwin lost $dead"
		check "$who: $command has no useless advice" not tells "$left" $command "\` on $dead|nothing needs to change|vmtwin move"
	done
	case $who in
	primary) check "$who: start does not wait in vain" says 1 "vmtwin lost $dead. on $left" on "$left" timeout 60 vmtwin start vm1 ;;
	restart)
		need "$who: vmtwind is stopped" each "$left" stop vmtwind
		need "$who: and started" each "$left" start vmtwind
		need "$who: the next one has no token" soon_tells "$left" explain "token: none"
		need "$who: it names the way out too" soon_tells "$left" status "vmtwin lost $dead"
		loss="is restarted"
		;;
	esac
	need "$who: vmtwin lost" says 0 "vm1: $loss" lost "$dead" --yes
	need "$who: the VM writes again" goes_on 20 150
	[ "$who" != secondary ] || check "$who: it was not restarted" test "$(boots)" = "$starts"
	check "$who: the failure is no longer shown" not tells "$left" status "vmtwin lost"
	returns "$dead"
done
check "$(verdict)" nothing_lost
check "vm1 is ready" vm1_ready
tidy
