# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The bridge of the VM on the secondary has one uplink, whose cable is out. A guest that came there would reach nobody, so status and check
# say so.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"
bridge() { on "$1" bash -c 'ip link add lan up type bridge && ip link add uplink up master lan type veth peer name wall && ip link set wall up'; }

host=$(vm_host)
to=$(other "$host")
need "$host has a bridge with an uplink" bridge "$host"
need "$to has one too" bridge "$to"
need "the VM is connected to it" add_device "$host" "<interface type='bridge'><source bridge='lan'/><model type='virtio'/></interface>" --persistent
need "both hosts are green" becomes_green
need "the cable of $to is pulled" on "$to" ip link set wall down
need "its bridge has no carrier" wait_for 10 says 0 NO-CARRIER on "$to" ip link show lan
need "the hosts have judged" judged "$host"
check "status names the bridge" wait_for 10 shows "$host" '\blan\b'
check "check names it" grep -E '^(warning|error).*\blan\b' <<<"$(quiet_on "$to" timeout 120 vmtwin check vm1)"
check "a move there warns" says 0 'warning: .*lan has no uplink' on "$host" timeout 120 vmtwin move vm1
check "the guest's own port does not hide it" wait_for 30 shows "$host" "$to .*lan has no uplink"
need "the uplink is removed" on "$to" ip link delete uplink
check "an isolated bridge is no fault" becomes_green
