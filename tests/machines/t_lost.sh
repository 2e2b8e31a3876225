# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# After: watch
# With BMCs alone a pulled plug needs a person: what the console and the mail tell, and `vmtwin lost`.

mail_names_it() { unread_mails | xargs -r cat | grep "vmtwin lost $secondary"; }

browser_start
scenario "plug pulled, BMCs alone"
need "level 2 is removed" type_line "$primary" "pcs stonith delete twin"
need "login on $primary" page_login "$primary" admin
check "the banner tells the risk" page sees .headline '^Safe, unless a host loses its power$'
looks_well bmc-alone
need "$scenario: $secondary dies with its BMC" plug_pull "$secondary"
check "the page says that the VM is held" page sees .headline '^1 VM cannot write$'
check "that the fencing has failed" page sees body 'Fencing failed'
check "and what helps" page sees body "vmtwin lost $secondary"
looks_well fencing-failed
check "so does a mail" wait_for 300 mail_names_it
operator "$primary" "vmtwin lost $secondary --yes"
need "$scenario: the VM writes again" goes_on 20
need "$scenario: power returns" plug_in "$secondary"
settled
check "$scenario: the VM never stopped" same_vm
need "setup puts level 2 back" type_line "$primary" "vmtwin setup --yes"
check "the page says safe" page sees .headline '^Safe$'
need "every alarm is over" wait_for 600 all_is_told
mails | wc -l >"$lab_dir/mails-read"
