# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# t_backup_damaged.sh with restic. Both engines together take longer on a busy machine than a topic may.

VT_PARTS=restic
# shellcheck source=SCRIPTDIR/t_backup_damaged.sh
. "$test_home/t_backup_damaged.sh"
