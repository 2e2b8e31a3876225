# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# After: readme
# The site is shut down with its one VM. t_operations.sh has three, and real programs for a UPS.

spare=$(other "$(vm_host)")
# A command that still runs at the very end must not keep its machine on. At this priority its parent sees it stopped each time.
{ chrt --fifo --pid 1 $BASHPID; on "$spare" sleep infinity; } 2>/dev/null &
site_goes_down "vmtwin shutdown --site" "$spare" vm1 host "$spare" "vmtwin shutdown --site --within ${within_s}s"
