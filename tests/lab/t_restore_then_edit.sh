# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A VM that is off is restored, and changed with virsh on the same host at once. It starts with that change.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
is_in_unit() { on "$host" grep -q '<memory .*>49152<' "$vm_dir/vm1.xml"; }

host=$(vm_host)
use_engine borg
back_up
need "the VM is stopped" job "$host" stop vm1
need "it is restored, and its memory is changed" on "$host" bash -c 'vmtwin restore vm1 --yes && virsh -q setmaxmem vm1 48M --config'
if ! check "the unit gets the change" wait_for 30 is_in_unit; then
	note "$(job "$host" status vm1)"
	need "the change is made again on the host that is PRIM, as status advises" virsh_on "$host" setmaxmem vm1 48M --config
	check "the unit gets it then" wait_for 30 is_in_unit
fi
need "the VM starts" job "$host" start vm1
check "it has the new memory" says 0 '<memory .*>49152<' definition "$host"
