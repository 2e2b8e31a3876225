# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The VM is off, and its unit is on a host whose libvirt has never had it. A change on the other host is shown, with the advice to make it
# again on the host that is PRIM. That is possible.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

host=$(vm_host)
to=$(other "$host")
need "the VM is stopped" job "$host" stop vm1
need "a standby leaves the unit on the other host" eval 'job "$host" standby "$host" && job "$host" unstandby "$host"'
need "$to is PRIM" wait_for 60 explains "$to" '^state: PRIM'
need "the memory is changed where libvirt shows the VM" virsh_on "$host" setmaxmem vm1 48M --config
need "status tells of it" is_named 'make it again on the host that is PRIM'
check "the change can be made there" wait_for 30 virsh_on "$to" setmaxmem vm1 48M --config
