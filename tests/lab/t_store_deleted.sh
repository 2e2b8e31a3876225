# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# The image is deleted in the store of the primary, where `du` shows it a second time. The secondary has a whole copy, and must keep it
# when it returns from a power cut.

# shellcheck source=SCRIPTDIR/lib/ready.sh
. "$test_home/lib/ready.sh"

host=$(vm_host)
second=$(other "$host")
need "the image is deleted in the store of $host" on "$host" rm "$store/data/vm1.qcow2"
need "the hosts have judged" judged "$host"
check "status warns" is_named 'vm1.qcow2'
need "the guest goes on" goes_on 10
before=$(boots_of "$second")
need "$second loses power" lab power-cut "$lab_name" "$second"
need "it boots" wait_for 90 booted_more_than "$second" "$before"
check "it sets the image aside" wait_for 90 says 0 'all of vm1.qcow2' on "$second" vmtwin verify vm1 --list
check "that is a sound image" on "$second" bash -c 'qemu-img check "$1"/replaced/*/vm1.qcow2.1 || [ $? = 3 ]' - "$store"
check "the guest still writes" goes_on 10
