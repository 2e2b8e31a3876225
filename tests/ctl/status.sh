# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# What status, explain and log show. Sourced by run.sh.

test_status() {
	local dir=$work/replies
	mkdir "$dir"
	ip link set lo up 2>/dev/null
	expect 3 "systemctl start vmtwind" "$vmtwin" status
	expect 3 "systemctl start vmtwind" "$vmtwin" explain vm1
	coproc REPLAY { exec "$build/tests/ctl-replay" "$dir"; }
	holders+=("$REPLAY_PID")
	read -r -t 10 _ <&"${REPLAY[0]}" || { fail "ctl-replay does not start"; return; }
	printf '%s\n' rc=0 quorate=yes unit0.name=vm1 unit0.host=host1 unit0.state=PRIM \
		unit0.colour=green unit0.uptodate=1 unit0.held=0 unit0.ring=1 unit0.peer.host=host2 \
		unit0.peer.state=SECOND unit0.peer.colour=green unit0.peer.uptodate=1 >"$dir/status"
	expect 0 "vm1   host1  PRIM     green    uptodate      -" "$vmtwin" status
	expect 0 "      host2  SECOND   green    uptodate" "$vmtwin" status vm1
	expect 4 "no unit 'vm2'" "$vmtwin" status vm2
	check "a mode is shown if it is not sync" lacks mode any_status
	printf '%s\n' unit0.mode=semi unit0.peer.mode=sync >>"$dir/status"
	expect 0 "vm1   host1  PRIM     green    uptodate      -         mode semi" "$vmtwin" status
	same "json: each host's mode" '"mode": "semi" "mode": "sync"' "$("$vmtwin" status --json | grep -o '"mode": "[a-z]*"' | xargs -d '\n')"
	sed -i 's/^unit0.mode=semi/unit0.mode=async/' "$dir/status"
	printf '%s\n' unit0.lag_s=3 unit0.lag_bytes=5452595 >>"$dir/status"
	expect 0 "mode async, 5.2 MiB from 3 s not confirmed" "$vmtwin" status
	same "json: how far the other host is behind" '"lag_s": 3, "lag_bytes": 5452595' "$("$vmtwin" status --json | grep -o '"lag_s.*5452595')"
	sed -i '/lag_/d; s/^unit0.mode=async/unit0.mode=semi/' "$dir/status"
	sed -i 's/peer.colour=green/peer.colour=orange/; s/peer.uptodate=1/peer.uptodate=0/' "$dir/status"
	printf '%s\n' unit0.peer.progress=43 unit0.peer.eta_s=12 >>"$dir/status"
	expect 1 "host2  SECOND   orange   not uptodate  -         resync 43%, ETA 12 s" "$vmtwin" status
	check "no escapes in a pipe" lacks $'\033' any_status
	printf '%s\n' unit0.peer.total_bytes=10737418240 unit0.peer.done_bytes=4617089843 unit0.peer.bytes_per_s=501320335 >>"$dir/status"
	expect 1 "resync 43%, ETA 12 s, 4.3 of 10.0 GiB, 478.1 MiB/s" "$vmtwin" status
	expect 1 '"progress": 43, "eta_s": 12, "total_bytes": 10737418240, "done_bytes": 4617089843, "bytes_per_s": 501320335' "$vmtwin" status --json
	printf '%s\n' unit0.peer.older_copy=$((EPOCHSECONDS - 7290)) >>"$dir/status"
	expect 1 "478.1 MiB/s  older copy kept, 2 h 1 min old" "$vmtwin" status
	same "json: the older copy" 1 "$("$vmtwin" status --json | grep -c "\"older_copy\": $(sed -n 's/.*older_copy=//p' "$dir/status"),")"
	same "watched, it is shown again" "2 2" "$(timeout 60 "$vmtwin" status --watch | sed -n '/^UNIT/p; /SECOND/{p; x; /./q}' |
		awk '/SECOND/ { n++ } /^UNIT/ { h++ } END { print n, h }')"
	same "the source's bytes are shown with the target" 1 "$(sed -i 's/^unit0.peer.\(progress\|eta_s\|.*bytes.*\)=/unit0.\1=/' "$dir/status"
		"$vmtwin" status | grep -c 'host2.*resync 43%, ETA 12 s, 4.3 of 10.0 GiB, 478.1 MiB/s')"
	sed -i 's/^unit0.\(progress\|eta_s\|.*bytes.*\)=/unit0.peer.\1=/' "$dir/status"
	cp "$dir/status" "$dir/copying"
	sed -i 's/peer.uptodate=0/peer.uptodate=1/; s/progress=43/progress=100/; s/eta_s=12/eta_s=0/' "$dir/status"
	check "json: nothing is left of a resync that is over" lacks 'progress|eta_s|bytes' any_status --json
	mv "$dir/copying" "$dir/status"
	printf '%s\n' next=1 >>"$dir/status"
	printf '%s\n' rc=0 unit1.name=vm2 unit1.host=host1 unit1.state=WAIT unit1.colour=red \
		'unit1.text=says "no" \ and	why'$'\v''twice '$'\303\244\377' unit1.peer.host=host2 \
		unit1.peer.state=unknown >"$dir/status.1"
	expect 2 "vm2   host1  WAIT     red" "$vmtwin" status
	expect 2 "host2  unknown  unknown  -" "$vmtwin" status vm2
	local json
	json=$("$vmtwin" status --json)
	same "json's exit code" 2 $?
	if command -v jq >/dev/null; then
		same "json" "vm1 PRIM 1 SECOND null 43 vm2 red null" "$(jq -r '[.units[0].unit, .units[0].hosts[0].state, .units[0].hosts[0].ring,
			.units[0].hosts[1].state, .units[0].hosts[1].ring, .units[0].hosts[1].progress, .units[1].unit,
			.units[1].hosts[0].colour, .units[1].hosts[1].uptodate] | map(tostring) | join(" ")' <<<"$json")"
		same "json text" $'says "no" \\ and\twhy\ntwice \303\244\357\277\275' \
			"$(jq -r '.units[1].hosts[0].text' <<<"$json")"
		same "json facts" yes "$(jq -r .facts.quorate <<<"$json")"
	elif python3 -c 'import json' 2>/dev/null; then
		expect 0 "vm1" python3 -c 'import json, sys; print(json.loads(sys.argv[1])["units"][0]["unit"])' "$json"
	else
		skip "nothing here that reads JSON"
	fi
	printf 'rc=0\n' >"$dir/status"
	expect 0 "no units on this host" "$vmtwin" status
	printf 'rc=-5\ntext=the reason\n' >"$dir/status"
	expect 4 "the reason" "$vmtwin" status
	printf 'rc=0\ntext=one\vtwo\n' >"$dir/explain"
	expect 0 $'one\ntwo' "$vmtwin" explain vm1
	printf 'rc=-2\ntext=not started\n' >"$dir/explain"
	expect 4 "no unit 'vm1' on this host" "$vmtwin" explain vm1
	kill "$REPLAY_PID" && wait "$REPLAY_PID" 2>/dev/null
}

# Without corosync vmtwind does not know its host's name in the cluster, and takes the first one for the other host's.
test_status_names() {
	local dir=$work/names
	mkdir "$dir"
	ip link set lo up 2>/dev/null
	mount -t tmpfs none /etc || { skip "no mounts"; return; }
	mkdir -p /etc/vmtwin/units
	printf 'directory = /srv/vm1\nhosts = host2, host1\n' >/etc/vmtwin/units/vm1.conf
	coproc NAMES { exec "$build/tests/ctl-replay" "$dir"; }
	holders+=("$NAMES_PID")
	read -r -t 10 _ <&"${NAMES[0]}" || { fail "ctl-replay does not start"; return; }
	printf '%s\n' rc=0 node= unit0.name=vm1 unit0.host= unit0.state=STOP unit0.colour=red unit0.peer.host=host1 unit0.peer.state=unknown >"$dir/status"
	# shellcheck disable=SC2016,SC2317 # expanded by that shell; expect calls it
	on_host2() { unshare --uts sh -c 'hostname "$0" && exec "$@"' "$@"; }
	expect 2 "vm1   host2  STOP " on_host2 host2 "$vmtwin" status
	expect 2 "      host1  unknown " on_host2 host2.example.com "$vmtwin" status
	expect 2 "vm1   elsewhere  STOP " on_host2 elsewhere "$vmtwin" status
	kill "$NAMES_PID" && wait "$NAMES_PID" 2>/dev/null
	umount /etc
}

# What the hosts say of their readiness and of a stop, while the VM runs on host2.
status_of_readiness() { # REPLY
	local before
	before=$(cat "$1")
	with() { printf '%s\n' "$before" "$@" >"$reply"; }
	local reply=$1
	printf 'rc=0\ntext=it is so\n' >"${1%/*}/explain"
	with unit0.ready=yes unit0.ready-takeover_s=12 unit0.peer.ready=yes
	expect 0 "If host2 fails now, vm1 starts on host1 after about 12 s, and nothing is lost that its guest has flushed." "$vmtwin" explain vm1
	expect 0 '"colour": "green", "host": null, "text": null, "command": null' "$vmtwin" status --json
	check "a site whose fencing outlives a host is told nothing" lacks BMC any_status
	with unit0.ready=yes unit0.ready-bmc-only=1 unit0.peer.ready=yes
	expect 0 "run \`vmtwin setup\` on both hosts" "$vmtwin" status
	expect 0 "run \`vmtwin setup\` on both hosts" "$vmtwin" explain vm1
	expect 0 "But if host2 loses its power, vm1 stays down until a person comes." "$vmtwin" explain vm1
	expect 0 '"bmc_only": true' "$vmtwin" status --json
	with unit0.ready=yes unit0.ready-manual=1 unit0.peer.mode=async
	expect 0 "there (failover = manual), and its last writes may be lost" "$vmtwin" explain vm1
	with unit0.ready=doubt "unit0.ready-text=memory is tight" unit0.peer.ready=yes
	expect 1 "host1  SECOND   orange   uptodate      -         may not be ready: memory is tight" "$vmtwin" status
	expect 0 "If host2 fails now, vm1 may not start on host1: memory is tight." "$vmtwin" explain vm1
	with unit0.ready=no unit0.ready-cause=data unit0.ready-text=astray unit0.peer.ready=no unit0.peer.ready-cause=data \
		"unit0.peer.ready-text=vda is outside" "unit0.peer.ready-command=bring it"
	expect 1 "host2  PRIM     orange   uptodate      running   not ready: vda is outside; run \`bring it\` on host2" "$vmtwin" status
	expect 1 '"colour": "orange", "host": "host2", "text": "vda is outside", "command": "bring it"' "$vmtwin" status --json
	expect 0 "vm1 can't run on host1 with all its data: vda is outside; run \`bring it\` on host2." "$vmtwin" explain vm1
	expect 1 "could not be started on host1: not ready: vda is outside" "$vmtwin" move vm1
	sed 's/peer.state=PRIM/peer.state=unknown/; /peer.colour=/d' <<<"$before" >"$reply"
	expect 0 "If host2 fails now, it is not known what becomes of vm1" "$vmtwin" explain vm1
	with unit0.peer.stop_s=830
	expect 1 "stopping  the guest has 830 s left to shut down" "$vmtwin" status
	with
}

explain_on_terminal() { # DIRECTORY of the replies
	local explain=("$vmtwin" explain vm1) before
	before=$(cat "$1/status")
	shown() { typed "" "${explain[@]}" "$@" | tr -d '\r' | sed '/^$/d; /^exit 0$/d'; }
	move_takes() { # SECONDS, of which Pacemaker allows 600
		printf '%s\n' "$before" unit0.{,peer.}{ready=yes,ready-cpu=same} \
			unit0.peer.ready-{move_mib="$1",move_rate=1024,move_s=600,leave_s=900} >"$reply"
	}
	local reply=$1/status
	move_takes 10
	printf 'rc=0\ntext=all facts\nbrief=the verdict\n' >"$1/explain"
	same "the outlook comes first" "If host2 If host1 the verdict" "$(shown | head -3 | cut -d ' ' -f 1,2 | xargs)"
	expect 0 $'the guest keeps running\n(--verbose shows the details)' shown
	check "no details" lacks 'all facts|its time' shown
	check "a pipe gets nothing new" lacks 'the verdict|verbose' "${explain[@]}"
	expect 0 "its time: about" shown --verbose
	same "--verbose" "$("${explain[@]}")" "$(shown --verbose)"
	same "--verbose in a pipe" "$("${explain[@]}")" "$("${explain[@]}" --verbose)"
	same "--json" "$("${explain[@]}" --json)" "$(shown --json)"
	move_takes 700
	expect 0 "its time: about" shown
	expect 0 "too long for a move by Pacemaker" shown
	echo "$before" >"$reply"
}

# The VM's part, from what Pacemaker says.
test_status_vm() {
	local dir=$work/vm-replies json
	[ -x /usr/sbin/crm_mon ] || { skip "crm_mon is not installed"; return; }
	mkdir "$dir"
	ip link set lo up 2>/dev/null
	printf '#!/bin/sh\ncat %s/answer\n' "$dir" >"$dir/crm_mon"
	chmod 755 "$dir/crm_mon"
	mount --bind "$dir/crm_mon" /usr/sbin/crm_mon || { skip "no mounts"; return; }
	coproc PACEMAKER { exec "$build/tests/ctl-replay" "$dir"; }
	holders+=("$PACEMAKER_PID")
	read -r -t 10 _ <&"${PACEMAKER[0]}" || { fail "ctl-replay does not start"; return; }
	printf '%s\n' rc=0 unit0.name=vm1 unit0.domain=vm1 unit0.host=host1 unit0.state=SECOND unit0.colour=green unit0.uptodate=1 unit0.peer.host=host2 \
		unit0.peer.state=PRIM unit0.peer.colour=green unit0.peer.uptodate=1 >"$dir/status"
	answer() { # VM FAILURES
		cat >"$dir/answer" <<-END
			<pacemaker-result><summary><current_dc present="true" with_quorum="true"/><cluster_options stonith-enabled="true"/></summary>
			<nodes><node name="host1" online="true"/><node name="host2" online="true"/></nodes><resources>
			<resource id="power" resource_agent="stonith:fence_ipmilan" active="true"/>
			<resource id="vm1" resource_agent="ocf:vmtwin:vm" managed="true" $1<clone id="vm1-mirror-clone">
			<resource id="vm1-mirror" resource_agent="ocf:vmtwin:mirror" role="Promoted" active="true" managed="true"><node name="host2"/></resource>
			</clone></resources><failures>$2</failures></pacemaker-result>
		END
	}
	answer 'active="true"><node name="host2"/></resource>' ""
	expect 0 "host2  PRIM     green    uptodate      running" "$vmtwin" status
	expect 0 "host1  SECOND   green    uptodate      -" "$vmtwin" status
	status_of_readiness "$dir/status"
	explain_on_terminal "$dir"
	answer 'active="false" target_role="Stopped"/>' ""
	expect 1 "host2  PRIM     green    uptodate      off       VM: vm1 is set to stay off; run \`vmtwin start vm1\`" "$vmtwin" status
	local no_image
	no_image='<failure op_key="vm1_start_0" node="host1" exitcode="1" exitreason="no image"/><failure op_key="vm1_start_0" node="host2" exitcode="1" exitreason="no image"/>'
	answer 'active="false"/>' "$no_image"
	expect 2 "host2  PRIM     red      uptodate      off       VM: start of vm1 failed on host2: no image; run \`pcs resource cleanup vm1\`" "$vmtwin" status
	json=$("$vmtwin" status --json)
	same "json's exit code" 2 $?
	if command -v jq >/dev/null; then
		same "json of the VM" "off red host2 red pcs resource cleanup vm1" "$(jq -r '.units[0] | [.vm.state, .vm.colour, .vm.host, .hosts[1].colour, .vm.command] | join(" ")' <<<"$json")"
	fi
	printf 'rc=0\ntext=it is so\n' >"$dir/explain"
	expect 0 "the VM: off: start of vm1 failed on host2: no image; run \`pcs resource cleanup vm1\`" "$vmtwin" explain vm1
	expect 0 "the VM: off: start of vm1 failed on host2: no image; run" typed "" "$vmtwin" explain vm1
	echo "<pacemaker-result><status code='102'/></pacemaker-result>" >"$dir/answer"
	expect 0 "host2  PRIM     green    uptodate      -" "$vmtwin" status
	# nobody would start it again: the host that has its mirror looks for its process
	sed -i 's/unit0.state=SECOND/unit0.state=PRIM/; s/peer.state=PRIM/peer.state=SECOND/' "$dir/status"
	expect 2 "VM: Pacemaker does not answer on this host, and nothing else starts the VM; run \`pcs cluster start\`" "$vmtwin" status
	expect 0 "the VM: off: Pacemaker does not answer on this host, and nothing else starts the VM; run \`pcs cluster start\`" "$vmtwin" explain vm1
	umount /usr/sbin/crm_mon
	kill "$PACEMAKER_PID" && wait "$PACEMAKER_PID" 2>/dev/null
}

# vmtwin move: what it refuses changes nothing; it asks for the move once, and takes the constraint back when the VM is there.
test_move() {
	local dir=$work/move-replies name
	if ! [ -x /usr/sbin/crm_mon ] || ! [ -x /usr/sbin/crm_resource ]; then
		skip "crm_mon or crm_resource is not installed"
		return
	fi
	mkdir "$dir"
	ip link set lo up 2>/dev/null
	printf '#!/bin/sh\ncat %s/answer\n' "$dir" >"$dir/crm_mon"
	: >"$dir/asked"
	touch "$dir/crm_resource"
	chmod 755 "$dir/crm_mon" "$dir/crm_resource"
	for name in crm_mon crm_resource; do mount --bind "$dir/$name" "/usr/sbin/$name" || { skip "no mounts"; return; }; done
	coproc MOVER { exec "$build/tests/ctl-replay" "$dir"; }
	holders+=("$MOVER_PID")
	read -r -t 10 _ <&"${MOVER[0]}" || { fail "ctl-replay does not start"; return; }
	printf '%s\n' rc=0 unit0.name=vm1 unit0.domain=vm1 unit0.host=host1 unit0.state=PRIM unit0.colour=green unit0.uptodate=1 unit0.peer.host=host2 \
		unit0.peer.state=SECOND unit0.peer.colour=orange unit0.peer.uptodate=0 unit0.ready=yes "unit0.ready-no-live=it has a USB stick" >"$dir/status"
	has_vm() { # HOST
		cat >"$dir/answer" <<-END
			<pacemaker-result><summary><current_dc present="true" with_quorum="true"/><cluster_options stonith-enabled="true"/></summary>
			<nodes><node name="host1" online="true"/><node name="host2" online="true"/></nodes><resources>
			<resource id="fence" resource_agent="stonith:fence_ipmilan" managed="true"/>
			<resource id="vm1-mirror" resource_agent="ocf:vmtwin:mirror" role="Promoted" managed="true" active="true"><node name="$1"/></resource>
			<resource id="vm1" resource_agent="ocf:vmtwin:vm" managed="true" active="true"><node name="$1"/></resource></resources></pacemaker-result>
		END
	}
	# the cluster obeys at once
	printf '#!/bin/sh\necho "$*" >>%s/asked\nsed -i "s/<node name=.host1.\\/>/<node name=\\"host2\\"\\/>/" %s/answer\n' "$dir" "$dir" >"$dir/crm_resource"
	has_vm host1
	expect 64 "" "$vmtwin" move
	expect 1 "the copy on host2 is not up to date" "$vmtwin" move vm1
	sed -i '/id="vm1-mirror"/d' "$dir/answer"
	expect 1 "the cluster has no resource vm1-mirror" "$vmtwin" move vm1
	has_vm host1
	expect 1 "host3 is not one of the unit's hosts, which are host1 and host2" "$vmtwin" move vm1 host3
	expect 0 "vm1 already runs on host1" "$vmtwin" move vm1 host1
	same "refused: nothing is asked of the cluster" "" "$(cat "$dir/asked")"
	sed -i 's/peer.uptodate=0/peer.uptodate=1/' "$dir/status"
	local -x CIB_file=$dir/cib.xml # for the forecast, without which nothing moves
	expect 1 "nothing was changed" "$vmtwin" move vm1
	cluster promote start
	sed -i 's/uname="h/&ost/g' "$CIB_file"
	cibadmin --create --scope constraints --xml-text \
		'<rsc_colocation id="with" rsc="vm1" with-rsc="vm1-mirror-clone" with-rsc-role="Promoted" score="INFINITY"/>'
	expect 0 "vm1: running on host2" "$vmtwin" move vm1
	same "asked for the move, then to forget it" "--resource vm1-mirror-clone --node host2 --move --promoted --lifetime PT30M
--resource vm1-mirror-clone --node host2 --clear" "$(cat "$dir/asked")"
	# failover = manual: the other host has no promotion score, and gets one for the move
	mount -t tmpfs none /etc || { skip "no mounts"; return; }
	mkdir -p /etc/vmtwin/units
	printf 'directory = /srv/vm1\nhosts = host1, host2\nfailover = manual\n' >/etc/vmtwin/units/vm1.conf
	printf '#!/bin/sh\necho "$*" >>%s/asked\n' "$dir" >"$dir/crm_attribute"
	chmod 755 "$dir/crm_attribute"
	mount --bind "$dir/crm_attribute" /usr/sbin/crm_attribute || { skip "no crm_attribute"; return; }
	: >"$dir/asked"
	printf '#!/bin/sh\necho "$*" >>%s/asked\n' "$dir" >"$dir/crm_resource" # it takes a while
	printf '#!/bin/sh\n! grep -q update %s/asked || sed -i "s/<node name=.host1.\\/>/<node name=\\"host2\\"\\/>/" %s/answer\ncat %s/answer\n' "$dir" "$dir" "$dir" >"$dir/crm_mon"
	has_vm host1
	expect 0 "vm1: running on host2" "$vmtwin" move vm1
	same "asked for the move, for a score, then to forget the move" "--resource vm1-mirror-clone --node host2 --move --promoted --lifetime PT30M
--quiet --promotion=vm1-mirror --lifetime=reboot --node host2 --update=600
--resource vm1-mirror-clone --node host2 --clear" "$(cat "$dir/asked")"
	: >"$dir/asked"
	echo 'exit 1' >>"$dir/crm_resource"
	has_vm host1
	expect 1 "did not accept the move" "$vmtwin" move vm1
	same "no score is deleted without a look at where the VM is" "" "$(grep promotion= "$dir/asked")"
	umount /usr/sbin/crm_attribute /etc
	umount /usr/sbin/crm_mon /usr/sbin/crm_resource
	kill "$MOVER_PID" && wait "$MOVER_PID" 2>/dev/null
}

# vmtwind hangs, and those who gave up waiting are still in its queue.
test_status_silent() {
	local dir=$work/silent begun took
	mkdir "$dir"
	ip link set lo up 2>/dev/null
	mount -t tmpfs none /etc || { skip "no mounts"; return; }
	mkdir -p /etc/vmtwin/units
	printf 'directory = /srv/vm1\nhosts = host1, host2\n' >/etc/vmtwin/units/vm1.conf
	coproc SILENT { exec "$build/tests/ctl-replay" "$dir"; }
	holders+=("$SILENT_PID")
	read -r -t 10 _ <&"${SILENT[0]}" || { fail "ctl-replay does not start"; return; }
	kill -STOP "$SILENT_PID"
	if command -v python3 >/dev/null; then
		python3 -c 'import socket, time
all = [socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) for _ in range(300)]
for s in all:
	s.setblocking(False)
	s.connect_ex("/run/vmtwin/vmtwind.ctl")
print("full", flush=True)
time.sleep(300)' >"$dir/full" &
		holders+=($!)
		check "its queue is full" wait_for 60 test -s "$dir/full"
	fi
	begun=$(date +%s)
	expect 4 "vmtwind did not answer within 5000 ms" "$vmtwin" status
	expect 4 "unit vm1: no worker can be asked" "$vmtwin" status
	expect 4 "vmtwind did not answer within 5000 ms" "$vmtwin" explain vm1
	took=$(($(date +%s) - begun))
	if [ "$took" -le 60 ]; then pass; else fail "three questions took $took s"; fi
	kill -CONT "$SILENT_PID"
	kill "$SILENT_PID" && wait "$SILENT_PID" 2>/dev/null
	umount /etc
}

test_log() {
	local dir=/var/log/vmtwin
	mkdir -p "$work/log"
	mount --bind "$work/log" /var/log || { skip "no bind mounts"; return; }
	expect 1 "there is no log of 'vm1'" "$vmtwin" log vm1
	mkdir "$dir"
	seq 1 30000 >"$dir/vm1.log"
	same "last lines" "29999 30000" "$("$vmtwin" log vm1 -n 2 | xargs)"
	same "fifty by default" "50 29951" "$("$vmtwin" log vm1 | wc -l) $("$vmtwin" log vm1 | head -1)"
	same "more than there are" 30000 "$("$vmtwin" log vm1 -n 40000 | wc -l)"
	check "no lines" says_nothing "$vmtwin" log vm1 -n 0
	printf 'half' >>"$dir/vm1.log"
	same "an unfinished line" "30000 half" "$("$vmtwin" log vm1 -n 2 | xargs)"
	printf '1\n2\0\0' >"$dir/vm6.log.1"
	{ printf '\0\0%s\n\0\0torn' 3 && head -c 70000 /dev/zero && printf '5\n6\n\0\0'; } >"$dir/vm6.log"
	same "after power cuts" "2,3,torn,5,6" "$("$vmtwin" log vm6 -n 5 | paste -sd,)"
	same "NUL bytes are no line" 6 "$("$vmtwin" log vm6 -n 1)"
	seq 1 5 >"$dir/vm3.log.1"
	seq 6 7 >"$dir/vm3.log"
	same "across a rotation" "5 6 7" "$("$vmtwin" log vm3 -n 3 | xargs)"
	same "just not across it" "6 7" "$("$vmtwin" log vm3 -n 2 | xargs)"
	printf '2026-01-31T03:00:00.000Z "a" <b> \033[0m \xff\n' >"$dir/vm5.log"
	same "as JSON" '2026-01-31T03:00:00.000Z|"a" <b> ?[0m '$'\xef\xbf\xbd' "$("$vmtwin" log vm5 --json | jq -r '.lines[] | .time + "|" + .text')"
	seq 1 1000000 >"$dir/vm4.log"
	chmod 755 "$dir"
	install -m 644 packaging/logrotate "$work/logrotate"
	check "logrotate takes a large log" logrotate --state "$work/rotated" "$work/logrotate"
	same "rotated a moment ago" "0 1000000" "$(stat -c %s "$dir/vm4.log") $("$vmtwin" log vm4 -n 1)"
	: >"$dir/vm2.log"
	check "an empty log" says_nothing "$vmtwin" log vm2
	: >"$work/followed"
	"$vmtwin" log vm2 -f >"$work/followed" &
	holders+=($!)
	echo first >>"$dir/vm2.log"
	check "log -f shows the first line" wait_for 60 grep -q first "$work/followed"
	echo last >>"$dir/vm2.log" && mv "$dir/vm2.log" "$dir/vm2.log.1" && echo second >"$dir/vm2.log"
	check "log -f shows the second line" wait_for 60 grep -q second "$work/followed"
	same "and misses none at a rotation" "first last second" "$(xargs <"$work/followed")"
	kill $! && wait $! 2>/dev/null
	umount /var/log
}

# What the worker makes of it: tests/unit/protocol/core/test_core_mode.c, and the lab's modes.
test_mode() {
	mount -t tmpfs none /etc || { skip "no mounts"; return; }
	mkdir -p /etc/vmtwin/units
	local file=/etc/vmtwin/units/vm1.conf was
	printf 'directory = /srv/vm1\nhosts = host1, host2\n' >$file
	was=$(cat $file)
	expect 64 "which unit?" "$vmtwin" mode
	# shellcheck disable=SC2016 # a command in the message
	expect 64 'vmtwin mode vm1 sync`, or the same with semi, flush or async' "$vmtwin" mode vm1
	expect 64 "not known" "$vmtwin" mode vm1 fast
	expect 1 "no unit 'vm2'" "$vmtwin" mode vm2 semi
	same "nothing was changed" "$was" "$(cat $file)"
	expect 0 "applies from the next start" "$vmtwin" mode vm1 semi
	same "it is in the file" "$was mode = semi" "$(head -n 2 $file) $(tail -n +3 $file)"
	expect 0 "applies from the next start" "$vmtwin" mode vm1 async
	same "and changed there" "mode = async" "$(tail -n +3 $file)"
	expect 0 "applies from the next start" "$vmtwin" mode vm1 sync
	same "and changed there" "mode = sync" "$(tail -n +3 $file)"
	printf 'nonsense\n' >>$file
	expect 1 "vm1.conf:4: " "$vmtwin" mode vm1 semi
	umount /etc
}
