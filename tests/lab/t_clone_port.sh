# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A lower port becomes free when only the other host has a new unit. Both hosts must still give that unit the same port.

# shellcheck source=SCRIPTDIR/lib/birth.sh
. "$test_home/lib/birth.sh"

port_on() { on "$1" grep '^port' "/etc/vmtwin/units/$2.conf"; } # HOST UNIT
has_one_port() { are_equal "$(port_on host1 "$1")" "$(port_on host2 "$1")" && is_green_unit "$1"; }
clone_until_adoption() { # NAME
	rm -f "$world/step" "$world/seen"
	on "$host" timeout 300 env LD_PRELOAD=/run/world/step.so VT_STEP=1 VT_STEP_FILE=/run/world/step VT_STEP_SEEN=/run/world/seen VT_STEP_WITH=' adopt ' \
		vmtwin clone vm1 "$1" >"$world/said" 2>&1 </dev/null &
	cloning=$!
	need "$1: only the other host has its unit" eval "wait_for 120 test -s '$world/step' && port_on $second $1 && on $host test ! -e /etc/vmtwin/units/$1.conf"
}

host=$(vm_host) second=$(second)
cp "$build/lab-tools/step.so" "$world/"
need "a unit with the next port" job "$host" clone vm1 vm2
clone_until_adoption vm3
need "vm2 is deleted meanwhile" job "$second" delete vm2 --yes
rm "$world/step"
wait "$cloning" || fail "vm3 is not finished" "$(cat "$world/said")"
check "vm3 has one port" has_one_port vm3

need "that port is taken again" job "$host" clone vm1 vm2
clone_until_adoption vm4
need "its job is killed" on "$host" pkill -KILL -x vmtwin-job
wait "$cloning"
need "vm2 is deleted meanwhile" job "$second" delete vm2 --yes
need "this host still lacks vm4's unit" on "$host" test ! -e /etc/vmtwin/units/vm4.conf
check "the same command finishes vm4" job "$host" clone vm1 vm4
check "vm4 has one port" has_one_port vm4
