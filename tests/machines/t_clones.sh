# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# After: watch
# A second site from the same template, with the same names and addresses. Its router leads to the same third machine and Prometheus.

readonly uplink=10.77.0 setup="vmtwin setup host1 host2 --password-file password --quorum-device host3 --yes"

# The words of a topic, for that site.
clone() { VT_LAB=clone-$lab_name nsenter -t "$router" --net bash -c '. "$1/lib/session.sh"; eval "$2"' - "$machines_home" "$1"; } # LINE
on_both_clones() { clone "host=host1; { $1; } & first=\$! host=host2; { $1; } && wait \$first"; } # LINE

router_make() {
	wait_for 10 not test "/proc/$router/ns/net" -ef /proc/self/ns/net &&
		ip link add uplink netns "$router" type veth peer branch netns "$(machine_init host3)" &&
		host host3 "ip address add $uplink.3/24 dev branch && ip link set branch up" &&
		clone "bridge_make && ip address add $network.3/32 dev br0 && ip address add $uplink.2/24 dev uplink && ip link set uplink up &&
			sysctl -q net.ipv4.ip_forward=1 && nft -f -" <<-END
			table ip router {
				chain in {
					type nat hook prerouting priority -100
					ip daddr $network.3 dnat to $uplink.3
					iif uplink tcp dport 9101 dnat to $network.1:9100
					iif uplink tcp dport 9102 dnat to $network.2:9100
				}
				chain out { type nat hook postrouting priority 100; ct status dnat masquerade; }
			}
		END
}

clones_make() {
	clone "mkdir -p \$world/console && ln -s $lab_dir/host3.pid \$lab_dir/" &&
		on_both_clones "machine_make $VT_RELEASE \$host && machine_boot \$host &&
			type_line \$host '$(readme_steps | own_words | sed -n 's/^1 both //p') prometheus-node-exporter' &&
			libvirt_in_container \$host && script_prepare \$host && on \$host systemctl enable --now vmtwin-metrics.timer"
}
clone_protects() {
	clone 'type_line host1 "apt-get install virtinst" && idle_vm_make vm1 /var/lib/libvirt/images && type_line host1 "vmtwin protect vm1 && vmtwin start vm1"'
}
clients() { on host3 corosync-qnetd-tool -l -c "$1" | grep -E 'Client address|Vote'; } # CLUSTER

unshare --net sleep infinity &
router=$!
trap 'kill $router' EXIT
need "its router" router_make
need "its hosts" clones_make
name=$(on host1 corosync-cmapctl -g totem.cluster_name | sed 's/.* = //')
before=$(clients "$name")
scenario "a cloned site comes and dies"
check "setup refuses the same name" says 1 "another site uses the cluster's name $name.*--cluster NAME.*nothing was changed" clone "host host2 '$setup'"
need "its advice works" on_both_clones "type_line \$host '$setup --cluster branch'"
need "the clone protects a VM" clone_protects
need "Prometheus is told of it" host host3 "sed -i 's/\"host1:9100\"/\"$uplink.2:9101\", \"$uplink.2:9102\", &/' /etc/prometheus/prometheus.yml &&
	systemctl reload prometheus"
need "it sees two sites" wait_for 180 prometheus_has 'count(count by (cluster_name) (vmtwin_up{pair="host1/host2"}) == 2) == 2'
check "qnetd sees the clone" says 0 "$uplink.2" clients branch
need "the clone dies" on_both_clones 'machine_kill $host'
check "it is reported" wait_for 300 prometheus_has 'ALERTS{alertname="VmtwinSiteSilent",alertstate="firing",cluster_name="branch"}'
check "the living site is not" prometheus_has "absent(ALERTS{alertname=~\".*Silent\",cluster_name=\"$name\"})"
check "it has kept its connections and votes" test "${before:-none}" = "$(clients "$name")"
check "its mails name it" says 0 "ALARM.* \[$name\]" subjects_by_hook
settled
check "$scenario: the VM never stopped" same_vm
told_once "$scenario"
