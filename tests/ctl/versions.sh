# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# What status says while the hosts have different releases of Pacemaker. Sourced by run.sh.

test_status_versions() {
	local dir=$work/versions
	local old=(system='Debian 12' pacemaker=2.1.5 feature-set=3.16.1) new=(system='Debian 13' pacemaker=3.0.0 feature-set=3.20.0)
	local well=(unit0.state=PRIM unit0.colour=green unit0.uptodate=1 unit0.peer.state=SECOND unit0.peer.colour=green unit0.peer.uptodate=1)
	[ -x /usr/sbin/crm_mon ] || { skip "crm_mon is not installed"; return; }
	mkdir "$dir"
	ip link set lo up 2>/dev/null
	printf '#!/bin/sh\ncat %s/answer 2>/dev/null || exit 102\n' "$dir" >"$dir/crm_mon"
	chmod 755 "$dir/crm_mon"
	mount --bind "$dir/crm_mon" /usr/sbin/crm_mon || { skip "no mounts"; return; }
	coproc VERSIONS { exec "$build/tests/ctl-replay" "$dir"; }
	holders+=("$VERSIONS_PID")
	read -r -t 10 _ <&"${VERSIONS[0]}" || { fail "ctl-replay does not start"; return; }
	reply() { printf '%s\n' rc=0 cluster=joined unit0.name=vm1 unit0.domain=vm1 unit0.host=host1 unit0.peer.host=host2 "$@" >"$dir/status"; }
	cluster() { # HOST2-IS-ONLINE
		cat >"$dir/answer" <<-END
			<pacemaker-result><summary><current_dc present="true" with_quorum="true"/></summary>
			<nodes><node name="host1" online="true"/><node name="host2" online="$1"/></nodes><resources>
			<resource id="vm1" resource_agent="ocf:vmtwin:vm" managed="true" active="true"><node name="host1"/></resource><clone id="vm1-mirror-clone">
			<resource id="vm1-mirror" resource_agent="ocf:vmtwin:mirror" role="Promoted" active="true" managed="true"><node name="host1"/></resource>
			</clone></resources></pacemaker-result>
		END
	}

	cluster true
	reply "${well[@]}" "${new[@]}" "${new[@]/#/peer-}"
	check "equal versions are no news" lacks 'version' any_status
	reply "${well[@]}" "${new[@]}"
	check "nor is a host that does not tell them" lacks 'version' any_status
	reply "${well[@]}" "${new[@]}" "${old[@]/#/peer-}"
	expect 0 "3.0.0 on host1, but 2.1.5 on host2. Once host2 is out of the cluster" "$vmtwin" status
	check "that fits a narrow terminal" lacks '^.{81}' env COLUMNS=80 "$vmtwin" status

	# On the newer host, after the older one has left.
	local alone=(unit0.state=ALONE unit0.colour=green unit0.uptodate=1 unit0.peer.state=STOP)
	cluster false
	reply "${alone[@]}" "${new[@]}" "${old[@]/#/peer-}"
	expect 2 "host2 cannot rejoin the cluster, so the VMs have only one copy. To end that, upgrade host2 to Debian 13" "$vmtwin" status
	expect 2 "Pacemaker on host2 is too old" "$vmtwin" status --json
	check "no start is advised that must fail" lacks 'pcs cluster start' any_status --json
	reply "${alone[@]}" "${old[@]}" "${new[@]/#/peer-}"
	expect 2 "pcs cluster start host2" "$vmtwin" status --json

	# On the older host, whose Pacemaker has given up.
	local stopped=(unit0.state=STOP unit0.peer.state=ALONE unit0.peer.colour=green unit0.peer.uptodate=1 unit0.peer.vm-runs=1)
	rm "$dir/answer"
	reply "${stopped[@]}" "${old[@]}" "${new[@]/#/peer-}"
	expect 2 "host1 cannot rejoin the cluster" "$vmtwin" status
	expect 2 "Pacemaker on host1 is too old" "$vmtwin" status --json
	expect 2 "host2  ALONE    green    uptodate      running" "$vmtwin" status
	reply unit0.state=STOP unit0.peer.state=unknown unit0.peer.member=no "${old[@]}" "${new[@]/#/peer-}"
	check "a newer host that is gone shuts nobody out" lacks 'is too old' any_status --json
	umount /usr/sbin/crm_mon
	kill "$VERSIONS_PID" && wait "$VERSIONS_PID" 2>/dev/null
}
