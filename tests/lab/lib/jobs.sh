# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by the topics about the gate, after test.sh
# The records of jobs, as files and as status shows them.

# shellcheck source=SCRIPTDIR/snapshot.sh
. "$test_home/lib/snapshot.sh"

job_field() { job "$1" status vm1 --json | jq -r ".units[0].job.$2 // \"none\""; } # HOST KEY
job_is() { are_equal "$2" "$(job_field "$1" state)"; }                        # HOST running|interrupted|none
has_no_record() { is_unrecorded_on host1 && is_unrecorded_on host2; }
is_unrecorded_on() { on "$1" bash -c '! compgen -G "/var/lib/vmtwin/jobs/*" && ! compgen -G "$1/*/data/.job.json"' - "${store%/*}"; } # HOST
