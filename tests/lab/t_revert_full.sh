# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The snapshot has filled the VM's host. A revert frees that space, so it must not fail because its record cannot be written.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

fill() { on "$1" bash -c 'sync -f /srv; fallocate -l $(($(stat -f -c "%a * %S" /srv) - 1048576)) /srv/ballast; dd if=/dev/zero of=/srv/ballast2 bs=4k 2>/dev/null; sync -f /srv'; }
grows_until_full() {
	on "$host" rm -f /srv/ballast /srv/ballast2
	need "it grows" eval 'on_vdb "write -P 2 0 15M" && on_vdb flush'
	need "the host is full" fill "$host"
}

need "the VM gets a second disk" restarts_with ''
host=$(vm_host)
need "a snapshot" job "$host" snapshot vm1
grows_until_full
check "the revert works" job "$host" revert vm1 --yes

grows_until_full
VT_STEP_FINE=1 VT_STEP_PHASE=replacing interrupt_job "$host" "" kill revert vm1 --yes
check "it has its record before it makes the new overlays" test -n "$step"
check "... and can be finished" job "$host" revert vm1 --yes
on "$host" rm /srv/ballast /srv/ballast2
