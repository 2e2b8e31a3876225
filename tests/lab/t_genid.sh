# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Lab: --token 1000
# A VM gets a new generation id when it starts from a copy that may lack flushed writes, and only then.

genid() { on "$(vm_host)" virsh dumpxml vm1 | grep '<genid>'; }
# after WHAT same|new COMMAND...: the command starts the VM once.
after() {
	local before now reads is=new
	before=$(genid) reads=$(founds)
	need "$1" "${@:3}"
	need "$1: the VM reads back" read_back $((reads + 1))
	now=$(genid)
	[[ -n $now && $now != "$before" ]] || is=same
	check "$1: its id is $2" test "$is ${now:+there}" = "$2 there"
}
takeover() { becomes_green && lab power-cut "$lab_name" "$(vm_host)"; }
when_green() { becomes_green && on host1 timeout 120 vmtwin "$@"; } # COMMAND...
force() {
	local first second
	becomes_green && first=$(vm_host) && second=$(other "$first") && on "$first" timeout 120 vmtwin standby "$second" &&
		on "$first" timeout 120 pcs node standby "$first" --wait && on "$second" pcs node unstandby "$second" &&
		wait_for 60 on "$second" vmtwin force-primary vm1 --yes
}

need "the VM is given an id" on "$(vm_host)" env EDITOR="sed -i 's|</uuid>|&<genid/>|'" virsh edit vm1
after "a restart for that" new when_green restart vm1
after "a takeover in mode sync" same takeover
need "mode async" eval 'when_green set vm1 mode=async && mode_becomes async'
after "a takeover in mode async" new takeover
after "a later start on the other host" same when_green move vm1 --restart
need "mode sync" eval 'when_green set vm1 mode=sync && mode_becomes sync'
after force-primary new force
behind=$(other "$(vm_host)")
need "the other host returns" on host1 pcs node unstandby "$behind"
need "... and gives its branch up" wait_for 60 says 0 'has a new generation id' on "$behind" vmtwin discard-fork vm1 --yes
after "the next start after that" new when_green restart vm1
