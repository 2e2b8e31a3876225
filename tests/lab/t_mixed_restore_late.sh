# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --token 3000
# The other host has the previous release. A restore as a new VM works, or is refused before it fetches the backup.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"
# shellcheck source=SCRIPTDIR/lib/release.sh
. "$test_home/lib/release.sh"

works_or_refuses_early() { said=$(job "$new" "$@" 2>&1) || { echo "$said"; [[ $said != *fetching* ]]; }; }

need_previous_release
new=$(vm_host) old=$(second)
need "a copy to restore from" eval 'job "$new" stop vm1 && on "$new" cp -a --sparse=always "$vm_dir" /srv/copy && job "$new" start vm1'
need "$old gets the previous release" eval 'gets_release "$old" "$previous" && becomes_green'
check "the restore works, or is refused at once" works_or_refuses_early restore vm1 --from /srv/copy --as vm2
