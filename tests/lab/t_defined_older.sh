# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# A VM is defined again from the file that it was made of, as a playbook does, while it runs on the overlay of a snapshot. It stays green,
# because a takeover goes on with the overlay.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

host=$(vm_host) reads=$(founds)
definition "$host" >"$world/kept.xml"
need "an external snapshot" virsh_on "$host" snapshot-create-as vm1 update --disk-only --atomic
need "the guest writes to its overlay" goes_on 30
need "the kept file is defined again" virsh_on "$host" define /run/world/kept.xml
need "the unit has saved that" wait_for 30 is_saved "$host"
need "the hosts have judged" judged "$host"
check "both are green" becomes_green
need "the guest writes more" goes_on 10
need "$host loses power" lab power-cut "$lab_name" "$host"
need "the guest reads back" read_back $((reads + 1))
check "all that it has flushed is there" nothing_lost
check "the definition has the overlay again" says 0 "source file='$vm_dir/vm1.update'" definition "$(other "$host")"
