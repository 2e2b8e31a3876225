# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# After: readme
# Both hosts get other addresses while the VM runs, as vmtwind(8), HOSTS AND ADDRESSES, has it. pcs loads each change by
# `corosync-cfgtool -R`.

readonly link_file=/etc/systemd/network/10-host0.network
new_address() { echo "$network.1$(number_of "$1")"; } # HOST
data_goes_to() { quiet_on host1 ss -Htn state established | grep -qF "$1:"; } # ADDRESS
# The manual's command, with these machines' addresses.
manual_link() { # add|remove
	sed -n "s/ *#.*//; s/host1=[^ ]*/host1=$(new_address host1)/; s/host2=[^ ]*/host2=$(new_address host2)/; /^pcs cluster link $1 /p" \
		"$repo/docs/man/vmtwind.8.scd"
}

scenario "other addresses"
for host in host1 host2; do
	need "$scenario: $host has $(new_address "$host") too" type_line "$host" "echo Address=$(new_address "$host")/24 >>$link_file && networkctl reload"
done
need "$scenario: a link with them" type_line host1 "$(manual_link add)"
need "$scenario: both green" becomes_green
need "$scenario: the old link goes" type_line host1 "$(manual_link remove)"
check "$scenario: the data takes the new ones" wait_for 120 data_goes_to "$(new_address host2)"
for host in host1 host2; do
	need "$scenario: $host knows the names" type_line "$host" "sed -i 's/^$network\\.\\([12]\\) /$network.1\\1 /' /etc/hosts"
	need "$scenario: $host without the old one" type_line "$host" "sed -i '/=$network.$(number_of "$host").24/d' $link_file && networkctl reload"
done
settled
check "$scenario: the VM never stopped" same_vm
check "$scenario: nobody was fenced" nobody_fenced
