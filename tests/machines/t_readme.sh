# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# README's first cluster, every step, on machines that know nothing of it, with a VM from virt-install and Debian's defaults.

adopted=$lab_dir/adopted
adopts() { type_line host1 "$1" >"$adopted" 2>&1 || { cat "$adopted"; return 1; }; } # LINE
names_network() { host "$1" "vmtwin status" | grep -F "virsh net-start default"; } # HOST

# The copy is complete, but host2 could not start the VM: that is not green, and both hosts say what helps.
lacks_network() {
	local host
	need "the VM that the cluster started reads its disk" read_back 2 120
	need "host2 has the data" wait_for 120 on host2 grep -q "both hosts hold the same data" /var/log/vmtwin/vm1.log
	for host in host1 host2; do
		check "$host: status names the inactive network and the command" wait_for 90 names_network "$host"
		check "$host: status does not report success" not host "$host" "vmtwin status"
	done
}

typed=0 began=$SECONDS
while read -r -u 4 step where command; do
	# README's reader has a VM already; libvirt comes with step 1.
	if [ "$step" = 2 ] && ! quiet_on host1 virsh domid vm1 >/dev/null; then
		need "a VM from virt-install runs on host1" vm_install
	fi
	case $command in
	"vmtwin adopt"*) need "$step, $where: $command" adopts "$command" ;;
	"vmtwin status") lacks_network ;;
	*) type_step "$step" "$where" "$command" || exit 1 ;;
	esac
	typed=$((typed + $(hosts_of "$where" | wc -w)))
	case $command in
	"virsh shutdown"*) need "the VM shuts down" wait_for 60 vm_is_off host1 ;;
	"vmtwin create"*) check "that is the command that adopt has printed" grep -qxF "  on host2, type: $command" "$adopted" ;;
	esac
done 4< <(readme_steps | own_words)
need "PRIM and SECOND green" becomes_green 300
for host in host1 host2; do check "$host: status reports success" wait_for 90 host "$host" "vmtwin status"; done
need "the VM writes" goes_on 10 120
note "from the first line to PRIM and SECOND green: $typed commands, $((SECONDS - began)) s"
