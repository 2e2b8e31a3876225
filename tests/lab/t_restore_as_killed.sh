# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A restore as a new VM is killed. Status names it, on either host with a command that works there, and nothing stays behind unnamed.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

status_names() { [[ $(job "$1" status) = *"$2"* ]]; } # HOST TEXT
has_no_files() { says_nothing on "$host" find "${vm_dir%/*}" -maxdepth 1 -name '*vm2'; }

host=$(vm_host) second=$(second)
need "a copy to restore from" eval 'job "$host" stop vm1 && on "$host" cp -a --sparse=always "$vm_dir" /srv/copy && job "$host" start vm1'
need "the restore is killed while it fetches" interrupt_job "$host" /bin/cp kill restore vm1 --from /srv/copy --as vm2
check "status names the way back" wait_for 15 status_names "$second" '`vmtwin delete vm2` takes it back'
check "... which removes its files" eval 'not has_no_files && job "$second" delete vm2 && has_no_files && has_no_record'

need "it is killed again, when the VM is defined" interrupt_job "$host" 'errand create' kill restore vm1 --from /srv/copy --as vm2
check "status on its host names it" wait_for 15 status_names "$host" 'run `vmtwin restore vm1 --as vm2`'
check "delete does not say that it is deleted" says 1 "no unit yet on $host.*nothing was changed" job "$host" delete vm2 --yes
check "the advice works on the other host too" says 0 'is restored from /srv/copy' job "$second" restore vm1 --as vm2
check "no record is left" has_no_record
