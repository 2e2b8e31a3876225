# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# The last backup of a VM is deleted, or stays behind in the former repository. Status says that there is none, and no more.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

backup_line() { job "$1" status | grep '^backup of vm1'; } # HOST
has_good_one() { backup_line "$1" | grep -q 'last good one'; } # HOST
has_none() { wait_for 30 not has_good_one "$1" || ! backup_line "$1"; } # HOST

need "alarms are watched" watch_begins
use_engine borg
back_up
need "the primary knows of it" wait_for 60 has_good_one host1
need "it is deleted there" job host1 backup --delete "$point" --yes
check "status shows no good one" eval 'has_none host1 && has_none host2'
check "... and no damage" lacks DAMAGED with_line . backup_line host1

back_up
need "the site gets a new repository" job host1 backup --init --borg "$nas/new"
need "the timer runs on both hosts" on_both vmtwin backup --due
check "status shows no good backup that a restore cannot find" eval 'has_points 1 || has_none host1'
