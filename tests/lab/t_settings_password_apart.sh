# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# The address of a repository and its password belong together, also in a conflict.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

backups=/etc/vmtwin/backup.conf password=/etc/vmtwin/backup.password

need "the site has backups" eval 'nas_begins && job host1 backup --init --borg "$repository" && job host1 backup vm1'
before=$(quiet_on host2 cat $password)
need "another repository exists" on host1 env BORG_PASSPHRASE=another BORG_BASE_DIR=/root/.cache/by-hand borg init --encryption=repokey "$nas/other"
need "host1 is told of it" on host1 bash -c 'echo "borg = $1" >$2 && echo another >$3' - "$nas/other" $backups $password
need "host2 gets a change of its own" on host2 bash -c 'echo "hour = 3" >>$1' - $backups
check "that is a conflict" eval 'job host2 share now && says 0 "different versions" job host2 settings'
check "host2 can still open its repository" job host2 backup --list
need "host2 is chosen" says 0 'both hosts have the settings of host2' job host1 settings --keep host2
check "its password counts too" are_equal "$before" "$(quiet_on host2 cat $password)"
check "backups go on" job host1 backup vm1
