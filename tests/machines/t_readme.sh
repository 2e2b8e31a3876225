# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# README's first cluster, every step, on machines that know nothing of it, with a VM from virt-install and Debian's defaults.

need "the third machine has ssh and corosync-qnetd" third_install
typed=0 began=$SECONDS
while read -r -u 4 step where command; do
	# README's reader has a VM already; libvirt comes with step 1.
	if [ "$step" = 2 ] && ! quiet_on host1 virsh domid vm1 >/dev/null; then
		need "a VM from virt-install runs on host1" vm_install
		installed=$SECONDS
	fi
	type_step "$step" "$where" "$command" || exit 1
	typed=$((typed + $(hosts_of "$where" | wc -w)))
done 4< <(readme_steps | own_words)
need "the VM that the cluster started reads its disk" read_back 2 120
need "PRIM and SECOND green" becomes_green 300
for host in host1 host2; do check "$host: status reports success" wait_for 90 host "$host" "vmtwin status"; done
need "the VM writes" goes_on 10 120
note "from the first line to PRIM and SECOND green: $typed commands, $((SECONDS - began)) s, $((SECONDS - installed)) s of them after the installation"
for host in host1 host2; do
	check "$host: check warns only that nobody is alerted" warns_only_of_alerts "$host"
	check "$host: nobody gets in by a guess" is_closed "$host"
	check "$host: Pacemaker saves no plans on the system disk" says 0 '^0$' on "$host" crm_attribute --name pe-input-series-max --query --quiet
	check "$host: the targets of alerts are root's" says 0 '^600$' on "$host" stat -c %a /etc/vmtwin/alert.conf
	check "$host: the monthly verification is scheduled" on "$host" systemctl is-active vmtwin-verify.timer
	check "$host: no password is in the CIB, a log or a command line" keeps_passwords "$host"
done
