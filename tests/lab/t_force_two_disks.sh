# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Both images of a VM are copied back from a backup while it has a snapshot. force-start asks about one disk. The answer must not start
# the other disk on a mixture of the restored image and the overlay.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"
put() { on_vdb "write -P $1 $2 64k" && on_vdb flush; } # PATTERN OFFSET
has() { on "$host" qemu-io -r -U -c "read -q -P $1 $2 64k" "$(disk_of "$host" vdb)"; }

need "the VM gets a second disk" restarts_with ''
host=$(vm_host)
need "Monday's data" eval 'put 1 0 && put 1 1M'
need "Monday's backup" on "$host" cp --sparse=always "$vm_dir/data.raw" "$vm_dir/vm1.qcow2" /srv/
need "Tuesday's data" eval 'put 2 0 && put 2 1M'
need "a snapshot" job "$host" snapshot vm1
need "Wednesday's data" eval 'put 3 1M && goes_on 5'
need "the VM is stopped" job "$host" stop vm1
need "Monday's images are copied back" on "$host" cp --sparse=always /srv/data.raw /srv/vm1.qcow2 "$vm_dir/"
need "force-start names the first disk's image" says fail "--image $vm_dir/vm1.qcow2" job "$(other "$host")" force-start vm1
both="--image $vm_dir/vm1.qcow2 --image $vm_dir/data.raw"
need "then it asks about the second one" says 1 "vmtwin force-start vm1 $both" job "$host" force-start vm1 --image "$vm_dir/vm1.qcow2" --yes
need "that advice works" eval "job $(other "$host") force-start vm1 $both --yes"
need "the VM starts" job "$host" start vm1
check "the second disk has Monday's data, and no other" eval 'has 1 0 && has 1 1M'
