# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A VM that is off is changed in the unit's file, and later with virsh on the same host. Status advises to make the second change again on the
# host that is PRIM. After that, the VM starts with it.

# shellcheck source=SCRIPTDIR/lib/snapshot.sh
. "$test_home/lib/snapshot.sh"

host=$(vm_host)
need "the VM is stopped" job "$host" stop vm1
need "the file is edited" on "$host" sed -i 's|</uuid>|&<title>by hand</title>|' "$vm_dir/vm1.xml"
let_run 10 # the second change comes long after that
need "the memory is changed" virsh_on "$host" setmaxmem vm1 48M --config
need "status tells of it" is_named 'drop this copy.*make it again on the host that is PRIM'
need "the copy is dropped, as status advises" on "$host" bash -c "$(job "$host" status vm1 | grep -oPm1 'run `\Kvirsh undefine[^`]+')"
need "the change can be made again" wait_for 30 virsh_on "$host" setmaxmem vm1 48M --config
need "the VM starts" job "$host" start vm1
check "it has the new memory" says 0 '<memory .*>49152<' definition "$host"
check "... and the title from the file" says 0 '<title>by hand<' definition "$host"
