# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# A host whose file has an error does not take the other's. Then no command says that it has.

# shellcheck source=SCRIPTDIR/lib/outcomes.sh
. "$test_home/lib/outcomes.sh"

backups=/etc/vmtwin/backup.conf

need "a share" nas_begins
need "host2 has such a file" on host2 install -m 600 /dev/stdin $backups <<<'bork = /srv'
check "the command fails, and says what helps" says 1 'host2 has not taken.*settings --keep host1' on host1 vmtwin backup --init --borg "$repository"
check "that works" on host2 vmtwin settings --keep host1
check "host2 makes a backup" on host2 vmtwin backup vm1
