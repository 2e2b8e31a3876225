# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# After: readme
# The cluster is stopped on both hosts, and started again.

scenario "pcs cluster stop --all, start --all"
need "$scenario: it stops" type_line host1 "pcs cluster stop --all"
check "$scenario: no VM runs" domain_is_off
need "$scenario: it starts" type_line host1 "pcs cluster start --all --wait"
settled
check "$scenario: the guest shut down in order, and was started once" orderly_move
for host in host1 host2; do
	check "$scenario: $host has found no edit of the definition" quiet_on "$host" test ! -e /var/lib/libvirt/images/vm1/vm1.xml.libvirt
done
check "$scenario: nobody was fenced" nobody_fenced
