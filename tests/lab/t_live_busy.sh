# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2015,SC2016,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# A guest whose memory does not converge: it is slowed down, the move is given up, and it runs on at its own speed.
# Unless the administrator has limited its pause, it gets a longer one.

# shellcheck source=SCRIPTDIR/lib/live.sh
. "$test_home/lib/live.sh"

# What is left of its memory has to be sent within that pause.
set_pause() { virsh_on "$from" migrate-setmaxdowntime vm1 "$1"; } # MS
pause_is() { [ "$(virsh_on "$from" migrate-getmaxdowntime vm1 | xargs)" = "$1" ]; } # MS
is_slowed() { virsh_on "$from" domjobinfo vm1 | grep -q 'Auto converge throttle: *[1-9]'; }
given_up() {
	says 1 'was not moved: its guest changes its memory faster .*the same command again.*--restart' on "$to" timeout 600 vmtwin move vm1 &
	wait_for 300 is_slowed && set_speed "$from" 1 && wait $!
}
pauses_longer() {
	on "$to" timeout 600 vmtwin move vm1 --live &
	wait_for 300 pause_is 2000 && set_speed "$from" 1000 && wait $!
}

cp "$guest/initrd-watched" "$world/guest/"
need "the guest keeps changing 6 MiB" restart_with "s|/initrd<|/initrd-watched<|; s|<cmdline>|&vmtwin.churn_mib=6 |"
from=$(vm_host)
to=$(other "$from")
need "a slow network" set_speed "$from" 3
need "a short pause" set_pause 1
check "it is slowed down, given up, and stays" keeps_running "$from" given_up
check "one QEMU is left" has_one_qemu
need "the usual pause" set_pause 300
need "the network stays slow" set_speed "$from" 2
need "PRIM and SECOND green" becomes_green
check "now it may pause for longer, and moves" keeps_running "$to" pauses_longer
check "$(verdict)" nothing_lost
