# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# In the place of t_readme.sh: a cluster with BMCs alone, as docs/reference/BY-HAND.md makes it. `vmtwin setup` adds what it lacks while the VM runs.

configuration() { on host1 cibadmin -Q -o configuration && on host1 cat /etc/corosync/corosync.conf /etc/vmtwin/site.conf; }

hosts_install
for host in host1 host2; do
	sed -i "s/^127.0.1.1/$network.$(number_of "$host")/" "$lab_dir/$host/etc/hosts"
	install -m 700 <(printf '#!/bin/sh\necho %s\n' "${bmc_password@Q}") "$lab_dir/$host/etc/vmtwin/ipmi"
done
while read -r -u 4 step where command; do
	type_step "$step" "$where" "$command" || exit 1
done 4< <(readme_steps "$repo/docs/reference/BY-HAND.md" | own_words | grep '^[12] ')
need "the VM is protected, with a word about the BMCs" says 0 "vmtwin setup" type_line host1 "vmtwin protect vm1"
need "it reads its disk" read_back 2 120
check "status names the cure" wait_for 90 says 1 "vmtwin setup" on host1 vmtwin status

scenario "quorum device added"
VT_SOAK=no type_step "$scenario" both "vmtwin setup" || exit 1
check "$scenario: nothing has proven the BMCs" wait_for 120 says 1 "nothing shows that the BMC at" on host1 vmtwin status
VT_SOAK=no type_step "$scenario" both "vmtwin setup --bmc host1=$(bmc_address host1) --bmc host2=$(bmc_address host2) --bmc-option cipher=3" || exit 1
settled
check "$scenario: the VM never stopped" same_vm
check "$scenario: nobody was fenced" nobody_fenced
check "$scenario: check warns only that nobody is alerted" warns_only_of_alerts host1
before=$(configuration)
check "$scenario: a second run ends well" type_line host1 "vmtwin setup --yes && vmtwin-config apply"
check "$scenario: and changes nothing" are_equal "$before" "$(configuration)"
VT_SOAK=no loses_power primary "grown site"

scenario "witness for the quorum device"
need "$scenario: the device is removed" type_line host1 "pcs quorum device remove"
type_step "$scenario" both "vmtwin setup --witness $network.254 --timing fast --yes" || exit 1
settled
check "$scenario: the VM never stopped" same_vm
VT_SOAK=no loses_power secondary "witness"
