# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # sourced by run after lib/test.sh
# A guest whose memory does not converge: it is slowed down, the move is given up, and it runs on at its own speed.
# Afterwards: a new lab

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"

pause_is() { [ "$(virsh_on "$from" migrate-getmaxdowntime vm1 | xargs)" = "$1" ]; } # MS
is_slowed() { virsh_on "$from" domjobinfo vm1 | grep -q 'Auto converge throttle: *[1-9]'; }
given_up() {
	says 1 'was not moved: its guest changes its memory faster .*--restart' on "$to" timeout 900 vmtwin move vm1 &
	wait_for 300 is_slowed && wait_for 300 pause_is 2000 && wait $!
}

need "vm1 is ready" vm1_ready
cp "$guest/initrd-watched" "$world/guest/"
need "the guest keeps changing 24 MiB" restart_with "s|/initrd<|/initrd-watched<|; s|<cmdline>|&vmtwin.churn_mib=24 |"
from=$(vm_host)
to=$(other "$from")
need "a slow network" set_speed "$from" 3
check "it is slowed down, may pause for longer, is given up, and stays" keeps_running "$from" given_up
check "one QEMU is left" has_one_qemu
check "the usual pause is back" pause_is 300
need "a fast network" set_speed "$from" 1000
need "PRIM and SECOND green" becomes_green
check "now it moves" keeps_running "$to" on "$to" timeout "$start_limit_s" vmtwin move vm1 --live
check "$(verdict)" nothing_lost
