# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# After: readme
# Away from vmtwin: the package can't be removed under a VM; the unit is taken out, then the package, and the VM's data stays.
# The pair is none any more afterwards: host1 has a plain VM.

readonly image=$vm_dir/vm1.qcow2

scenario "package removed under the VM"
for host in "$secondary" "$primary"; do
	check "$scenario: refused on $host" says fail "is not removed, and nothing has been changed" type_line "$host" "apt-get remove vmtwin"
done
settled
check "$scenario: the VM never stopped" same_vm

# Where t_upgrade's user has his VM.
if [ "$(vm_host)" != host1 ]; then
	need "the VM moves to host1" type_line host1 "vmtwin move vm1 host1"
	need "PRIM and SECOND green" becomes_green 300
fi

scenario "unit removed"
need "$scenario: vmtwin-config remove" type_line "$primary" "vmtwin-config remove vm1"
need "$scenario: $primary has its files back" type_line "$primary" "vmtwin destroy vm1 --keep-data"
need "$scenario: $secondary too" type_line "$secondary" "vmtwin destroy vm1 --keep-data --force"
need "$scenario: the VM is libvirt's" type_line "$primary" "virsh define $vm_dir/vm1.xml && virsh start vm1"
need "$scenario: it reads back everything" read_back $((starts + 1))
for host in host1 host2; do
	need "$scenario: $host without the package" type_line "$host" "apt-get purge vmtwin"
	check "$scenario: $host has the image" quiet_on "$host" test -s "$image"
done
check "$scenario: the VM goes on" goes_on 20
check "$scenario: $(verdict)" nothing_lost
read -r away_ms stall_ms < <(gaps "$scenario_line")
row "$scenario" "$(seconds "$away_ms")" "$(seconds "$stall_ms")" - "$(lost)" "$typed_by_operator"
