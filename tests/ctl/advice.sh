# shellcheck shell=bash disable=SC2034,SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Each command that a message of vmtwin recommends is run, in the state in which it is recommended. tests/ctl/recommended collects them
# from the sources: a new one without a case in advice_*.sh fails. The cluster is Pacemaker's real configuration, in a file. Sourced by run.sh.

# ---- a cluster in a file ------------------------------------------------------------------------------------------------------
operation() { # ID RESOURCE OPERATION EXIT-CODE CALL
	local meant=$4
	[ "$4" != 1 ] || meant=0
	cat <<-END
		<lrm_rsc_op id="$1" operation_key="$2_$3_0" operation="$3" crm_feature_set="3.16.1" transition-key="1:1:$meant:0" exit-reason="no image"
		transition-magic="0:$4;1:1:$meant:0" call-id="$5" rc-code="$4" op-status="0" interval="0" last-rc-change="1700000000"/>
	END
}
resource() { # RESOURCE OPERATION: its last one went well, or found it stopped; "failed": its start didn't
	local code=0
	[ "$2" != monitor ] || code=7
	echo "<lrm_resource id=\"$1\" type=\"${1/vm1-/}\" class=\"ocf\" provider=\"vmtwin\">"
	if [ "$2" = failed ]; then
		operation "$1_last_failure_0" "$1" start 1 8
		operation "$1_last_0" "$1" stop 0 9
	else
		operation "$1_last_0" "$1" "$2" $code 9
	fi
	echo "</lrm_resource>"
}
node() { # ID NAME: what runs there is on standard input
	cat <<-END
		<node_state id="$1" uname="$2" in_ccm="true" crmd="online" join="member" expected="member"><transient_attributes id="$1">
		<instance_attributes id="status-$1"><nvpair id="score-$1" name="master-vm1-mirror" value="$((1400 - 400 * $1))"/></instance_attributes>
		</transient_attributes><lrm id="$1"><lrm_resources>$(cat)
		</lrm_resources></lrm></node_state>
	END
}
cluster() { # MIRROR VM: the last operation of each on h1; on h2 the mirror is not promoted. No MIRROR: the cluster runs on no host
	cat >"$CIB_file" <<-END
		<cib have-quorum="1" dc-uuid="1" crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
		<configuration><crm_config/><nodes><node id="1" uname="h1"/><node id="2" uname="h2"/></nodes><resources>
		<primitive id="power" class="stonith" type="fence_power"/>
		<clone id="vm1-mirror-clone"><meta_attributes id="mirror-meta"><nvpair id="mirror-meta-promotable" name="promotable" value="true"/>
		</meta_attributes><primitive id="vm1-mirror" class="ocf" provider="vmtwin" type="mirror">
		<instance_attributes id="mirror-unit"><nvpair id="mirror-unit-name" name="unit" value="vm1"/></instance_attributes></primitive></clone>
		<primitive id="vm1" class="ocf" provider="vmtwin" type="vm">
		<instance_attributes id="vm-unit"><nvpair id="vm-unit-name" name="unit" value="vm1"/></instance_attributes></primitive></resources><constraints/></configuration><status>
		$({ [ $# = 0 ] || resource vm1-mirror "$1"; [ $# = 0 ] || resource vm1 "$2"; } | node 1 h1)
		$({ [ $# = 0 ] || resource vm1-mirror "${1/promote/start}"; [ $# = 0 ] || resource vm1 monitor; } | node 2 h2)</status></cib>
	END
	[ $# != 0 ] || sed -i 's/in_ccm="true" crmd="online" join="member" expected="member"/in_ccm="false" crmd="offline" join="down" expected="down"/' "$CIB_file"
}

degrade_vm() {
	operation vm1_last_failure_0 vm1 monitor 190 10 | sed 's/:190:0/:0:0/g' >"$work/degraded"
	sed -i "$(grep -n -m 1 '<lrm_resource id="vm1" ' "$CIB_file" | cut -d: -f1)r $work/degraded" "$CIB_file"
}
loses_h2() { sed -i '/uname="h2"/s/in_ccm="true" crmd="online" join="member"/in_ccm="false" crmd="offline" join="down"/' "$CIB_file"; }

# Tools in front of the real ones. pcs works on the file; what it does to a running cluster only is done to the file's status.
make_tools() {
	local name
	mkdir -p "$work/tools"
	ln -sf "$build/vmtwin-config" "$work/tools/"
	install tests/ctl/vmtwin-alone "$work/tools/vmtwin"
	export VT_VMTWIN=$vmtwin VT_TESTS=$PWD/tests
	cat >"$work/tools/pcs" <<-'END'
		#!/bin/bash
		[ "$*" != "stonith list" ] || exec /usr/sbin/pcs stonith list --nodesc
		for word; do [ "$word" = --wait ] || words+=("$word"); done # nothing happens in a file
		said=$(/usr/sbin/pcs -f "$CIB_file" "${words[@]}" 2>&1)
		rc=$?
		echo "$said"
		[[ $said == *"'-f' "*"specified"* || $said == *"'-f' is not supported"* ]] || exit $rc
		case "$*" in
		"resource cleanup "*) crm_resource --resource "$3" --locate && cibadmin --delete --xpath "//lrm_rsc_op[@rc-code='1']" ;;
		"resource restart "*) crm_resource --resource "$3" --locate ;;
		"cluster start"*) sed -i 's/crmd="offline"/crmd="online"/; s/join="down"/join="member"/' "$CIB_file" ;;
		"stonith history" | status) ;;
		*) exit 1 ;;
		esac
	END
	# of these only the words are looked at
	printf '#!/bin/sh\ncase "$*" in "restart vmtwind" | "reload apparmor" | "status libvirtd virtqemud") ;; *) exit 1 ;; esac\n' >"$work/tools/systemctl"
	printf '#!/bin/sh\n[ "$*" = "-u vmtwind" ]\n' >"$work/tools/journalctl"
	printf '#!/bin/sh\n[ "$*" = "-l" ] && echo "1 h1 member"\n' >"$work/tools/crm_node"
	printf '#!/bin/sh\n[ "$*" = "-s" ]\n' >"$work/tools/corosync-quorumtool"
	# In a file nothing happens that could be waited for.
	cp /usr/sbin/crm_resource "$work/crm_resource"
	# shellcheck disable=SC2016 # expanded there
	printf '#!/bin/sh\ncase $1 in --wait | --cleanup) exit 0 ;; esac\n[ "$2$5" != "vm1-mirror-clone--move" ] || exit 1\nexec %s "$@"\n' "$work/crm_resource" >"$work/tools/crm_resource"
	chmod 755 "$work"/tools/*
	mount --bind "$work/tools/crm_resource" /usr/sbin/crm_resource
}

# ---- what is recommended, and run ---------------------------------------------------------------------------------------------
says() { said=$("$@" 2>&1 </dev/null); } # COMMAND...
has_said() { grep -q -- "$1" <<<"$said" || { echo "$said"; return 1; }; } # PATTERN

# advised FILE COMMAND [CODE]: $said recommends what COMMAND is in that source; it is run on a terminal where the unit's name is typed.
advised() {
	local command found='' out rc
	printf '%s\t%s\n' "$1" "$2" >>"$VT_ADVISED"
	while IFS= read -r command; do
		found=yes
		command=${command//UUID/$(virsh -q -c test:///default domuuid test)} # a domain of libvirt's own test driver
		command=${command//\/root\//$work/}
		out=$(PATH=$work/tools:$PATH typed vm1 timeout --foreground 60 bash -c "cd '$work' && $command")
		rc=$?
		printf '       %-18s %s: exit code %s\n' "$1" "$command" $rc
		# shellcheck disable=SC2053 # a pattern
		if [[ $rc == ${3:-0} ]]; then pass; else fail "$1 recommends '$command': $out"; fi
	done < <(FORM=$2 perl -ne 'BEGIN { $form = quotemeta $ENV{FORM}; $form =~ s/\\%[sP]/[^`\\n]+?/g; $form =~ s/UNIT/vm1/; $form =~ s/HOST/h1/ }
		print "$1\n" while /(?:`|^ {2,})($form(?: [^`\n]*)?)(?:`|$)/g' <<<"$said" | sort -u)
	[ -n "$found" ] || fail "$1: '$2' is not in what is said: $said"
}
# A state that would take 20 minutes, or another kernel: the message is taken from the source, with names in it.
says_source() { # FILE COMMAND
	said=$(tests/ctl/recommended --with-text "replicator/$1" | FORM=$2 perl -F'\t' -ne 'print $F[2] if $F[1] eq $ENV{FORM}')
	said=${said//%s/vm1}
}
says_no_more() { # TEXT COMMAND...
	local text=$1
	shift
	says "$@"
	if [[ $said == *"$text"* ]]; then fail "$*: still says '$text': $said"; else pass; fi
}

status_of() { # STATE STATE: of h1 and h2, both up to date
	printf '%s\n' rc=0 node=h1 unit0.name=vm1 unit0.domain=vm1 unit0.host=h1 unit0.state="$1" unit0.colour=green unit0.uptodate=1 unit0.peer.host=h2 \
		unit0.peer.state="$2" unit0.peer.colour=green unit0.peer.uptodate=1 >"$replay_dir/status"
}

make_fork() {
	rm -f "$units/vm1.conf"
	prepare_fork
}

with_advice() { # FUNCTION
	local any_state='[012]' # status has shown what it knows
	local units=/etc/vmtwin/units CIB_file=$work/cib.xml LIBVIRT_DEFAULT_URI=test:///default said='' name
	export CIB_file LIBVIRT_DEFAULT_URI
	for name in pcs crm_mon virsh script setpriv; do
		command -v $name >/dev/null || { fail "no $name: make deps"; return; }
	done
	[ -x "$build/vmtwin-config" ] || { fail "vmtwin-config is not built"; return; }
	if ! { mkdir -p /run/etc/{up,work} && mount -t overlay overlay -o lowerdir=/etc,upperdir=/run/etc/up,workdir=/run/etc/work /etc; }; then
		fail "no mounts"
		return
	fi
	mkdir -p $units
	make_tools
	replay_start || return
	status_of PRIM SECOND
	facts
	make_fork
	cluster promote monitor
	"$1"
	replay_stop
}
