# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# The pair is rebuilt, and goes on with its restic repository. The old pair's backup is absent for a while, and its data is not freed.

# shellcheck source=SCRIPTDIR/lib/restore.sh
. "$test_home/lib/restore.sh"

host=$(vm_host) engine=restic
old=vmtwin-0123abcd-vm0-20200101T010000Z

use_engine restic
need "another pair has made a backup" by_hand host1 "head -c 2M /dev/urandom >/root/data && restic backup -q --host ${old%-*} --tag good,$old /root/data"
file=$(find "$world/nas/restic/snapshots" -type f)
back_up
need "it is listed" says 0 "$old" job "$host" backup --list
need "its file is absent" mv "$file" "$world/hidden"
check "the next backup says so" says 0 "backups have vanished.*$old" job "$host" backup vm1
need "the file returns" mv "$world/hidden" "$file"
check "its backup is whole" can_fetch "$old"
need "that pair is alive, saves and prunes" by_hand host1 "restic backup -q --host ${old%-*} --tag good,${old/2020/2021} /root/data && restic forget -q ${file##*/}"
check "that is no fault" job "$host" backup --check
