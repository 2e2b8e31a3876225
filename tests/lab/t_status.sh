# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# What people see of a healthy unit: crm_mon -A, vmtwin status, its JSON, the unit's story.

# shellcheck source=SCRIPTDIR/lib/domain.sh
. "$test_home/lib/domain.sh"

mon_shows() { # HOST WORDS
	quiet_on host1 crm_mon -1A --output-as=xml |
		awk -v host="$1" '/<node name=/ { at = index($0, "\"" host "\"") } at' | grep 'name="vmtwin-vm1"' | grep -q "$2"
}
primary=$(vm_host)
second=$(other "$primary")
check "crm_mon -A shows PRIM green on $primary" wait_for 15 mon_shows "$primary" "PRIM green uptodate"
check "crm_mon -A shows SECOND green on $second" wait_for 15 mon_shows "$second" "SECOND green uptodate"
for host in host1 host2; do
	check "vmtwin status on $host: exit 0, both hosts in it" says 0 "$second" on "$host" vmtwin status vm1
	check "its JSON has a PRIM and a SECOND" says 0 '^PRIM SECOND$' on "$host" bash -c 		'vmtwin status --json | jq -r "[.units[0].hosts[].state] | sort | join(\" \")"'
	check "... and no progress of the resync that is done" says 0 '^false$' on "$host" bash -c 'vmtwin status --json | jq "[.units[0].hosts[] | has(\"progress\") or has(\"eta_s\")] | any"'
	check "... and a VM that runs on $primary" says 0 "^running $primary$" on "$host" bash -c 'vmtwin status --json | jq -r ".units[0].vm | [.state, .host] | join(\" \")"'
	check "vmtwin log on $host tells the story" says 0 '.' on "$host" vmtwin log vm1 --local
	check "vmtwin explain on $host" says 0 'standing on disk: paired' on "$host" vmtwin explain vm1
done
check "the log on $primary has the VM's start" says 0 'the VM is started' on "$primary" vmtwin log vm1 --local
vm_is() { # STATE CONDITION...
	[ "$(quiet_on "$second" vmtwin status vm1 --json | jq -r '.units[0].vm | [.state, .conditions[].condition] | join(" ")')" = "$*" ]
}
check "both hosts are in service" says 0 '^in-service in-service$' on "$second" bash -c 'vmtwin status --json | jq -r "[.hosts[].state] | join(\" \")"'
# The monitor returns the same code for both conditions, so Pacemaker keeps the first reason.
check "an overlay outside of the unit" on "$primary" timeout 60 virsh -q snapshot-create-as vm1 astray --disk-only --no-metadata --diskspec vda,file=/srv/astray.qcow2
check "the VM has a disk that is not mirrored" wait_for 40 vm_is running unmirrored
check "the VM is paused" on "$primary" timeout 20 virsh -q suspend vm1
check "the pause comes first" wait_for 40 vm_is paused paused unmirrored
check "status says what helps" says 1 "vm1 is paused by a user; run .virsh resume $(uuid_on "$primary"). on $primary" on "$second" vmtwin status vm1
check "the overlay is committed" on "$primary" bash -c 'timeout 60 virsh -q blockcommit vm1 vda --active --shallow --pivot --wait && rm /srv/astray.qcow2'
check "only the pause is left" wait_for 40 vm_is paused paused
check "the VM goes on" on "$primary" timeout 20 virsh -q resume vm1
check "it has no condition" wait_for 40 vm_is running
check "PRIM and SECOND green" becomes_green
check "the secondary's directory is read-only" says fail 'read-only' on "$second" touch "$vm_dir/stray"
check "a unit that isn't there is named" says fail 'nosuch' on host1 vmtwin status nosuch
