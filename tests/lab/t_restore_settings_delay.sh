# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# A VM that starts some time after another one is restored as a new VM. It loses that order, but keeps its other settings.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

has_setting() { on_both grep -qx -- "$2" "/etc/vmtwin/units/$1.conf" || ! on host1 cat "/etc/vmtwin/units/$1.conf"; } # UNIT LINE

use_engine borg
back_up
need "a second VM" job host1 restore vm1 --as app
need "it has settings of its own" job host1 set app start_after=vm1 start_delay=30 failover=manual on_guest_shutdown=stay_off
need "it is saved" job host1 backup app
check "it is restored with its settings" says 0 'has its old settings' job host1 restore app --as again
check "... so it does not fail over by itself" has_setting again 'failover = manual'
check "... and stays off when its guest shuts down" has_setting again 'on_guest_shutdown = stay_off'
