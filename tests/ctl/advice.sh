# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Each command that a message of vmtwin recommends is run, in the state in which it is recommended. tests/ctl/recommended collects them
# from the sources: a new one without a case here fails. The cluster is Pacemaker's real configuration, in a file. Sourced by run.sh.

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

advice_of_create() {
	local dir
	rm "$units/vm1.conf"
	new_vm
	says create
	advised commands/steps/create.c 'crm_node -l'
	chmod 700 "$fs/images"
	says create --host h1
	advised commands/steps/create.c "chmod o+x %s"
	advised commands/steps/create.c 'vmtwin protect %s' # this cluster has the VM already
	check "QEMU's user gets to the directory" setpriv --reuid 64055 --regid 64055 --clear-groups test -x "$vm_dir"
	says create --host h1
	advised vm/unit/create_check.c 'vmtwin status %s' "$any_state"
	rm -rf "$fs/images/.vmtwin" # the disk was replaced
	chattr -i "$vm_dir" 2>/dev/null
	rm -rf "$vm_dir"
	says create --host h2
	advised vm/unit/create_check.c 'vmtwin destroy %s --keep-data'
	expect 0 "was created on h2" create --host h2

	rm "$units/vm1.conf" # as if killed before it
	says create --host h1
	expect 0 "was created on h2" create --host h2
	advised vm/unit/create_check.c 'vmtwin destroy %s --keep-data'
	new_vm
	expect 0 "was created on h1" create --host h1
	rm "$units/vm1.conf"
	says create --host h2
	expect 0 "was created on h1" create --host h1
	advised vm/unit/create_check.c 'vmtwin destroy %s --keep-data'
	same "the disk is back" disk "$(cat "$vm_dir/disk.qcow2")"

	rm "$vm_dir/vm1.xml"
	says create --host h1 --domain test
	advised commands/steps/create.c 'virsh dumpxml %s --inactive --security-info | install -m 600 /dev/stdin %s/%s.xml'
	check "the definition is saved" grep -q '<name>test</name>' "$data/test.xml"
	expect 0 "was removed" destroy
	says create --host h1 --domain $'My\xc2\xa0VM'
	advised commands/steps/create.c 'vmtwin destroy %s --keep-data'
	dir=$work/elsewhere
	mkdir "$dir"
	says create --host h1 --store "$dir/store"
	advised vm/unit/create_check.c "cp -a --sparse=always %s %s/%s"
	expect 0 "was created on h1" create --host h1 --store "$dir/store" --directory "$dir/vm1"
	expect 0 "was removed" destroy
	ln "$vm_dir/disk.qcow2" "$fs/images/second-name"
	says create --host h1
	advised vm/unit/tree.c "sh -c 'cp -a --sparse=always \"\$0\" \"\$0.copy\" && mv \"\$0.copy\" \"\$0\"' %s"
	hold bash -c "exec sleep infinity <'$vm_dir/disk.qcow2'"
	says create --host h1
	advised vm/unit/inuse.c 'virsh list --uuid --name'
	advised vm/unit/inuse.c 'virsh shutdown UUID'
	let_go
	truncate -s 1M "$vm_dir/raw"
	if dir=$(losetup -f --show "$vm_dir/raw" 2>/dev/null); then
		says create --host h1
		advised vm/unit/inuse.c 'losetup -d /dev/%s'
	else
		skip "no loop device"
		printf 'vm/unit/inuse.c\tlosetup -d /dev/%%s\n' >>"$VT_ADVISED"
	fi
	chattr +i "$vm_dir"
	says create --host h1
	advised vm/unit/create_make.c "chattr -i -a %s"
	expect 0 "was created on h1" create --host h1
}

# The unit runs, so its directory is mounted.
advice_of_destroy() {
	cluster stop stop # as soon as it is asked
	sed -i '/class="stonith"/d' "$CIB_file"
	crm_attribute --type crm_config --name stonith-enabled --update false
	set_meta vm1 target-role Stopped
	set_meta vm1-mirror-clone target-role Stopped
	mount --bind "$data" "$vm_dir"
	says destroy
	advised vm/unit/destroy.c 'vmtwin-config remove %s'
	umount "$vm_dir"
	expect 0 "was removed" destroy
	create --host h1 >/dev/null
	says_source vm/unit/destroy_copy.c 'vmtwin leftovers'
	advised vm/unit/destroy_copy.c 'vmtwin leftovers' '[01]' # 1: no other host answers here
	says_source vm/unit/saved_memory.c 'vmtwin leftovers %s'
	advised vm/unit/saved_memory.c 'vmtwin leftovers %s' '[01]'
	says_source vm/unit/undefine.c 'virsh destroy %s'
	said=${said//destroy vm1/destroy test}
	advised vm/unit/undefine.c 'virsh destroy %s'
}

set_meta() { crm_resource --resource "$1" --meta --set-parameter "$2" --parameter-value "$3" >/dev/null; }

# Pacemaker's reasons: the command takes each away.
advice_of_cluster() {
	local explain=("$vmtwin" explain vm1)
	because() { # TEXT COMMAND: it says so, and no more after the command
		says "${explain[@]}"
		check "explain says '$1'" has_said "$1"
		advised cluster/pacemaker/verdict.c "$2"
		says_no_more "$1" "${explain[@]}"
	}
	look() { # COMMAND
		says "${explain[@]}"
		advised cluster/pacemaker/verdict.c "$1"
	}
	cluster promote monitor
	look 'crm_mon -1rf'
	crm_attribute --type crm_config --name stop-all-resources --update true
	because "are stopped" 'pcs property set stop-all-resources=false'
	set_meta vm1 target-role Stopped
	because "is set to stay off" 'vmtwin start %s'
	cluster stop stop
	pcs -f "$CIB_file" resource disable vm1-mirror-clone
	because "vm1-mirror-clone is disabled" 'pcs resource enable %s'
	cluster promote monitor
	crm_attribute --type crm_config --name maintenance-mode --update true
	because "in maintenance mode" 'pcs property set maintenance-mode=false'
	set_meta vm1 is-managed false
	because "is not managed" 'pcs resource manage %s'
	crm_standby --node h1 --update on
	crm_standby --node h2 --update on
	because "h2 is in standby" 'vmtwin unstandby'
	cluster promote monitor
	crm_attribute --node h1 --name maintenance --update on
	crm_attribute --node h2 --name maintenance --update on
	because "h2 is in maintenance" 'pcs node unmaintenance %s'
	crm_resource --resource vm1 --ban --node h1 >/dev/null 2>&1
	crm_resource --resource vm1 --ban --node h2 >/dev/null 2>&1
	because "is banned" 'pcs resource clear %s'
	cluster promote monitor
	cibadmin --create --scope constraints --xml-text '<rsc_location id="off-h1" rsc="vm1" node="h1" score="-INFINITY"/>'
	cibadmin --create --scope constraints --xml-text '<rsc_location id="off-h2" rsc="vm1" node="h2" score="-INFINITY"/>'
	because "a constraint keeps vm1 off h1" 'pcs constraint delete %s'
	cluster promote failed
	crm_resource --resource vm1 --ban --node h2 >/dev/null 2>&1
	because "start of vm1 failed" 'pcs resource cleanup %s'
	says_source cluster/pacemaker/verdict.c 'pcs resource cleanup %s node=%s'
	said="  $said"
	advised cluster/pacemaker/verdict.c 'pcs resource cleanup %s node=%s'
	cluster
	look 'pcs cluster start %s'
	cluster promote monitor
	sed -i 's/ dc-uuid="1"//' "$CIB_file"
	look 'crm_mon -1'
	cluster promote monitor
	sed -i 's/have-quorum="1"/have-quorum="0"/' "$CIB_file"
	look 'corosync-quorumtool -s'
	cluster promote monitor
	loses_h2
	says "${explain[@]}"
	check "a host that answers is not given up" has_said "h2 answers, but Pacemaker"
	echo unit0.peer.member=no >>"$replay_dir/status"
	says "${explain[@]}"
	sed -i '$d' "$replay_dir/status"
	advised cluster/pacemaker/verdict.c 'vmtwin lost %s'
	cluster promote monitor
	sed -i 's|<nvpair id="score-2"|<nvpair id="end-2" name="terminate" value="true"/>&|' "$CIB_file"
	look 'pcs stonith history'
	cluster promote monitor
	sed -i '/class="stonith"/d' "$CIB_file"
	look 'pcs stonith list'
	cluster start monitor
	says "$vmtwin" status vm1
	advised cluster/pacemaker/verdict.c 'vmtwin explain %s'
	cluster promote start
	crm_resource --resource vm1 --ban --node h2 >/dev/null 2>&1
	because "also when h1 is lost" 'pcs resource clear %s'

	complete_conf
	crm_attribute --type crm_config --name priority-fencing-delay --update 2s
	cibadmin --delete --xpath "//primitive[@id='vm1']"
	look 'vmtwin protect %s'
	check "explain says why" has_said "has no resource vm1"
	cluster promote monitor
	cibadmin --create --scope resources --xml-text '<primitive id="vip" class="ocf" provider="vmtwin" type="vip"/>'
	cibadmin --create --scope constraints --xml-text '<rsc_colocation id="with-vip" rsc="vm1" with-rsc="vip" score="INFINITY"/>'
	cibadmin --modify --scope status --xml-text "$(resource vip start | node 2 h2)"
	says "${explain[@]}"
	check "explain names the address" has_said "together with vip, which is on h2"
	advised cluster/pacemaker/verdict.c 'vmtwin-config apply %s'
	cluster promote monitor
	crm_attribute --type crm_config --name priority-fencing-delay --update 2s
	sed -i 's|<rsc_order .*/>||; s|<rsc_colocation .*/>||' "$CIB_file"
	cibadmin --delete --xpath "//clone"
	printf 'rc=-2\ntext=unit vm1 is not started on this host\n' >"$replay_dir/explain"
	look 'vmtwin protect %s'
	cluster promote monitor
	look 'crm_mon -1rf'
	facts
}

# The unit's file names networks and fence devices, as apply wants them, and corosync runs by it.
complete_conf() {
	printf '%s\n' "ring0 = 10.0.0.2 10.0.0.1" "fence.h1 = fence_ipmilan ip=10.0.0.101 username=admin password_script=/etc/vmtwin/ipmi lanplus=1" \
		"fence.h2 = fence_ipmilan ip=10.0.0.102 username=admin password_script=/etc/vmtwin/ipmi lanplus=1" >>"$units/vm1.conf"
	"$build/vmtwin-config" generate corosync >/etc/corosync/corosync.conf
	"$build/vmtwin-config" generate vmtwind >/etc/vmtwin/vmtwind.conf
}

advice_of_explain() {
	printf 'rc=-2\ntext=not started\n' >"$replay_dir/explain"
	says "$vmtwin" explain vm9
	advised commands/inspect/explain.c 'vmtwin status' "$any_state"
	says env -u CIB_file "$vmtwin" explain vm1
	advised cluster/pacemaker/tools.c 'pcs cluster start'
	printf 'rc=-5\n' >"$replay_dir/explain"
	says "$vmtwin" explain vm1
	advised protocol/ipc/ask_daemon.h 'journalctl -u vmtwind'
	facts
	says env -u CIB_file "$vmtwin" status vm1
	advised monitoring/status/sample.c 'pcs cluster start'
	cluster promote start
	degrade_vm
	printf 'unit0.%s\n' domain=test 'vm-paused=paused by a user' vm-unwatched=qemu:///system >"$work/more"
	cat "$replay_dir/status" >>"$work/more" && mv "$work/more" "$replay_dir/status"
	says "$vmtwin" status vm1
	advised monitoring/status/conditions.c 'virsh %s %s' 1 # the test driver's domain is not paused
	advised monitoring/status/conditions.c 'systemctl status libvirtd virtqemud'
	status_of PRIM SECOND
	printf '%s\n' unit0.vm-no-space=/srv/vm1 unprotected=1 unprotected-names=web/ >>"$replay_dir/status"
	says "$vmtwin" status
	advised monitoring/status/conditions.c 'vmtwin move %s --restart' 1 # nothing moves in a file; the lab's topic full does it
	advised monitoring/status/table.c 'vmtwin protect --help'
	status_of PRIM SECOND
	printf 'unit0.%s\n' vm-runs=1 'hw=1 0 0 1024 1024 2048 1 1 1' >>"$replay_dir/status"
	says "$vmtwin" status
	advised monitoring/status/hardware.c 'vmtwin restart %s' 1 # libvirt does not have this VM; the lab's topic hardware does it
	says "$vmtwin" status vm9
	advised commands/inspect/status.c 'vmtwin status' "$any_state"
	printf 'rc=0\n' >"$replay_dir/status"
	says "$vmtwin" status
	advised commands/inspect/status.c 'vmtwin protect --help'
	status_of PRIM SECOND
	printf '%s\n' 'unit0.file=mode:1 undo:2' 'unit0.peer.file=mode:1 undo:3' >>"$replay_dir/status"
	says "$vmtwin" status
	said=${said/undo=VALUE/undo=off}
	advised monitoring/status/table.c 'vmtwin set %s %s'
	crm_attribute --node h1 --name vmtwin_update --update '1 h2 install 1 900 1 1 apt-get has failed'
	says "$vmtwin" status
	advised monitoring/status/table.c 'vmtwin update' 1 # it is not confirmed; the machines' topic update goes on with it
	crm_attribute --node h1 --name vmtwin_update --delete
	status_of PRIM SECOND
	says "$vmtwin" explain
	advised base/command.c 'vmtwin %s --help'
	says "$vmtwin" log a b
	advised base/command.c 'vmtwin %s --help'
}

status_of() { # STATE STATE: of h1 and h2, both up to date
	printf '%s\n' rc=0 node=h1 unit0.name=vm1 unit0.domain=vm1 unit0.host=h1 unit0.state="$1" unit0.colour=green unit0.uptodate=1 unit0.peer.host=h2 \
		unit0.peer.state="$2" unit0.peer.colour=green unit0.peer.uptodate=1 >"$replay_dir/status"
}

advice_of_force() {
	local force=("$vmtwin" force-primary vm1 --yes)
	printf 'rc=-2\ntext=unit vm1 is not started on this host\n' >"$replay_dir/explain"
	says "${force[@]}"
	advised commands/failure/force.c 'vmtwin explain %s' 4 # which says why
	facts force-rc=-114 usable=yes
	says "${force[@]}"
	advised commands/failure/force.c 'vmtwin explain %s'
	printf 'rc=0\ntext=facts\n' >"$replay_dir/explain"
	says "${force[@]}"
	advised commands/failure/force.c 'systemctl restart vmtwind'
	advised commands/failure/force.c 'pcs resource restart %s-mirror-clone'
	facts fork=1
	says "${force[@]}"
	advised commands/failure/force.c 'pcs status'
	advised commands/failure/force.c 'vmtwin lost %s'
	advised commands/failure/force.c 'vmtwin explain %s'
	advised commands/failure/force.c 'vmtwin discard-fork %s' # on the other host
	printf 'rc=-110\ntext=no answer\n' >"$replay_dir/force"
	says "${force[@]}"
	advised commands/failure/force.c 'vmtwin explain %s'
	printf 'rc=0\n' >"$replay_dir/force"
	force_start_advises
}

# ocf-tester runs the command itself, with a VM.
force_start_advises() {
	local form
	for form in 'vmtwin status %s' 'vmtwin log %s' 'vmtwin log %s' 'pcs resource cleanup %s'; do
		cluster promote failed
		says_source commands/failure/force_start.c "$form"
		advised commands/failure/force_start.c "$form" "$any_state"
	done
}

make_fork() {
	rm -f "$units/vm1.conf"
	prepare_fork
}

advice_of_discard() {
	local name
	make_fork
	facts fork=1 role=primary usable=yes
	says "$vmtwin" discard-fork vm1 --yes
	advised commands/failure/fork.c 'pcs resource disable %s-mirror-clone --wait'
	printf 'rc=-2\ntext=unit vm1 is not started on this host\n' >"$replay_dir/explain"
	expect 0 "is given up, and kept" "$vmtwin" discard-fork vm1 --yes --even-so # what is recorded of the fork is the worker's to write
	advised commands/failure/fork.c 'pcs resource enable %s-mirror-clone'
	facts fork=1
	advised commands/failure/fork.c 'vmtwin discard-fork %s' # on the other host
	printf 'rc=-5\ntext=no\n' >"$replay_dir/start"
	says "$vmtwin" discard-fork vm1 --yes
	advised commands/failure/fork.c 'pcs resource cleanup %s-mirror-clone node=%s'
	printf 'rc=0\n' >"$replay_dir/start"
	says "$vmtwin" discard-fork vm1 --yes
	advised commands/failure/fork.c 'vmtwin status %s' "$any_state"
	advised commands/failure/fork.c 'vmtwin discard-fork %s --delete %s'
	name=vm1.fork-20000101-000000
	says "$vmtwin" discard-fork vm1 --delete $name
	advised commands/failure/fork_kept.c 'vmtwin discard-fork %s --list'
	says "$vmtwin" discard-fork vm1 --delete nonsense
	advised commands/failure/fork_kept.c 'vmtwin discard-fork %s --list'
	mount --bind "$data" "$vm_dir"
	hold bash -c "cd '$vm_dir' && exec sleep infinity"
	says "$vmtwin" discard-fork vm1 --yes
	advised commands/failure/fork_make.c "fuser -vm %s"
	let_go
	umount "$vm_dir"
}

advice_of_move() {
	local move=(timeout 60 "$vmtwin" move vm1)
	status_of PRIM SECOND
	says env -u CIB_file "${move[@]}"
	advised cluster/pacemaker/tools.c 'pcs cluster start'
	make_fork
	complete_conf
	cluster promote start
	set_meta vm1 is-managed false
	says "${move[@]}"
	advised commands/job/decide.c 'pcs resource manage %s'
	crm_attribute --type crm_config --name maintenance-mode --update true
	says "${move[@]}"
	advised commands/job/decide.c 'pcs property set maintenance-mode=false'
	sed -i 's/peer.uptodate=1/peer.uptodate=0/' "$replay_dir/status"
	says "${move[@]}"
	advised commands/job/decide.c 'vmtwin status' "$any_state"
	status_of PRIM SECOND
	echo "prefer = h1" >>"$units/vm1.conf"
	says "${move[@]}"
	advised commands/run/move.c 'vmtwin set %s prefer=%s --restart'
	sed -i '/^prefer/d' "$units/vm1.conf"
	printf '%s\n' unit0.ready=yes "unit0.ready-no-live=it has a USB stick" >>"$replay_dir/status"
	says "${move[@]}" # the stand-in for crm_resource refuses it
	check "a move that the cluster refuses says so" has_said "did not accept the move"
	says_source commands/job/mover.c 'pcs resource clear %s'
	advised commands/job/mover.c 'pcs resource clear %s'
	cibadmin --create --scope constraints --xml-text '<rsc_colocation id="apart" rsc="vm1" with-rsc="power" score="-INFINITY"/>'
	cibadmin --create --scope constraints --xml-text '<rsc_location id="there" rsc="power" node="h2" score="INFINITY"/>'
	cibadmin --create --scope constraints --xml-text '<rsc_location id="not-here" rsc="power" node="h1" score="-INFINITY"/>'
	says "${move[@]}"
	advised cluster/pacemaker/verdict.c 'pcs constraint config --full'
	cluster promote start
	printf '%s\n' unit0.peer.ready=yes unit0.peer.ready-manual=1 >>"$replay_dir/status"
	facts
	says "$vmtwin" explain vm1
	advised monitoring/status/outlook.c 'vmtwin force-primary %s' '[01]' # the other host is not lost yet
	status_of PRIM SECOND
	facts
	says "$vmtwin" explain vm1
	advised commands/inspect/explain.c 'vmtwin move %s' 1 # refused as well
	crm_resource --resource vm1 --move --node h2 >/dev/null
	echo unit0.move_percent=30 >>"$replay_dir/status"
	says "$vmtwin" explain vm1
	check "explain leaves the constraint of a running move alone" not has_said "ties it to h2"
	advised commands/inspect/explain.c 'vmtwin status %s' "$any_state"
	status_of PRIM SECOND
	says "$vmtwin" explain vm1
	check "explain names what an earlier move left" has_said "ties it to h2"
	advised commands/inspect/explain.c 'pcs resource clear %s'
	says_no_more "ties it to" "$vmtwin" explain vm1
	says_source commands/job/mover.c 'vmtwin log %s'
	echo "the start failed" >/var/log/vmtwin/vm1.log
	advised commands/job/mover.c 'vmtwin log %s'
	says_source commands/job/mover.c 'vmtwin explain %s'
	advised commands/job/mover.c 'vmtwin explain %s'
}

advice_of_usage() {
	says "$vmtwin" on
	advised commands/table.h 'vmtwin on --help'
	says "$vmtwin" set
	advised commands/table.h 'vmtwin set --help'
	says "$vmtwin" shutdown vm1
	said=${said/stop UNIT/stop vm1}
	advised commands/table.h 'vmtwin stop UNIT'
	says "$vmtwin" grow-disk vm1
	advised commands/table.h 'vmtwin grow-disk vm1 vda 200G' 1 # libvirt does not have this VM
	says "$vmtwin" new
	advised commands/table.h 'vmtwin new --help'
	says "$vmtwin" clone vm1
	advised commands/table.h 'vmtwin clone vm1 vm2' 1
	says "$vmtwin" edit vm1
	advised commands/table.h 'vmtwin edit vm1 -- --edit --boot hd' 1
}

# The lab's topics have these states, and a real corosync. Here no cluster acts, so a change is refused.
advice_of_status_lines() {
	local form
	# shellcheck disable=SC2016 # expanded there
	printf '#!/bin/sh\n[ "$*" = "-s" ]\n' | install /dev/stdin "$work/tools/corosync-cfgtool"
	for form in 'corosync-cfgtool -s' 'pcs stonith status'; do
		says_source monitoring/status/spares.c "$form"
		said="  $said"
		advised monitoring/status/spares.c "$form"
	done
	says_source monitoring/status/conditions.c 'vmtwin restart %s --now'
	advised monitoring/status/conditions.c 'vmtwin restart %s --now' 1
	loses_h2
	echo unit0.peer.member=no >>"$replay_dir/status"
	says_source monitoring/status/missing.c 'vmtwin lost %s'
	said=${said//lost vm1/lost h2}
	advised monitoring/status/missing.c 'vmtwin lost %s'
}

advice_of_dirty_images() {
	local image=$work/base.qcow2
	qemu-img create -q -f qcow2 -o lazy_refcounts=on "$image" 16M
	(qemu-io -c 'write -q 0 1M' -c flush -c 'sigraise 9' "$image"; true) 2>/dev/null
	check "the image is dirty" jq -e '."dirty-flag"' <<<"$(qemu-img info --output=json "$image")"
	facts
	cluster promote start
	degrade_vm
	printf 'unit0.%s\n' "vm-dirty=$image" "vm-dirty-manual=$image" >>"$replay_dir/status"
	says "$vmtwin" status vm1
	advised monitoring/status/conditions.c 'vmtwin repair-disks %s' 1 # libvirt does not have this VM; the lab's topic dirty_stays does it
	advised monitoring/status/conditions.c 'qemu-img check -r all -f qcow2 %s'
	check "the image is sound" qemu-img check -q "$image"
}

advice_of_forecast() {
	says_source cluster/pacemaker/forecast.c 'crm_simulate --live-check --simulate'
	advised cluster/pacemaker/forecast.c 'crm_simulate --live-check --simulate'
}

advice_of_mode() {
	local command
	says "$vmtwin" mode vm1
	advised commands/steps/mode.c 'vmtwin mode %s sync'
	for command in 'vmtwin mode %s sync' 'pcs resource restart %s-mirror-clone'; do # what a worker's answers lead to
		says_source commands/steps/mode.c "$command"
		advised commands/steps/mode.c "$command"
	done
	says_source commands/steps/mode.c 'vmtwin mode %s %s'
	said=${said/mode vm1 vm1/mode vm1 async}
	advised commands/steps/mode.c 'vmtwin mode %s %s'
	says_source commands/steps/mode.c 'vmtwin status'
	advised commands/steps/mode.c 'vmtwin status' "$any_state"
}

advice_of_seed() {
	says "$vmtwin" seed vm1
	advised commands/table.h 'vmtwin seed --help'
	printf 'rc=-2\ntext=unit vm1 is not started on this host\n' >"$replay_dir/explain"
	mkdir -p "$fs/brought" && echo disk >"$fs/brought/disk.qcow2"
	says "$vmtwin" seed vm1 "$fs/brought" # this copy is in use
	advised commands/steps/seed_check.c 'vmtwin discard-fork %s --even-so'
	facts standing=syncing
	says "$vmtwin" seed vm1 "$fs/brought"
	advised commands/steps/seed.c 'vmtwin status %s' "$any_state"
	says_source commands/steps/seed.c 'vmtwin leftovers'
	advised commands/steps/seed.c 'vmtwin leftovers' '[01]'
	cluster promote failed
	says_source commands/steps/seed.c 'pcs resource cleanup %s-mirror-clone node=%s'
	advised commands/steps/seed.c 'pcs resource cleanup %s-mirror-clone node=%s'
}

# The lab's topic backup_doubt has these states. Here no backup is configured.
advice_of_doubt() {
	status_of PRIM SECOND
	printf 'rc=0\n' | tee "$replay_dir/verify" >"$replay_dir/verify-stop"
	compared found=0 listed=0
	says_source monitoring/status/backups.c 'vmtwin verify %s'
	advised monitoring/status/backups.c 'vmtwin verify %s'
	says_source commands/inspect/verify.c 'vmtwin backup %s'
	advised commands/inspect/verify.c 'vmtwin backup %s' 1
}

# The lab's topics rot_primary and disk_signs have these states. Here no cluster acts and nothing is kept, so most are refused.
advice_of_undo() {
	local file form code
	status_of PRIM SECOND
	says "$vmtwin" verify vm1 --due
	advised commands/inspect/verify.c 'vmtwin verify --help'
	rm "$CIB_file"
	while IFS=: read -r -u 4 file form code; do
		says_source "commands/inspect/$file" "$form"
		advised "commands/inspect/$file" "$form" "$code"
	done 4<<-END
		verify.c:vmtwin move %s:1
		verify_report.c:vmtwin stop %s:1
		verify_report.c:vmtwin verify %s --undo %s:1
		verify_undo.c:vmtwin stop %s:1
		verify_undo.c:vmtwin start %s:1
		verify_undo.c:vmtwin status %s:$any_state
	END
}

advice_of_verify() {
	printf 'rc=0\n' | tee "$replay_dir/verify" >"$replay_dir/verify-stop"
	compared found=1 listed=1 repair=1 "kept-in=$fs/images/.vmtwin/vm1/replaced/20260131-030000"
	printf '%s\n' rc=0 host=h1 peer=h2 next=1 f0.kind=content f0.file=disk.raw f0.from=4096 f0.to=4097 f0.repaired=1 f0.kept=1 >"$replay_dir/verify-look.0"
	mkdir -p "$fs/images/.vmtwin/vm1/replaced/20260131-030000"
	says "$vmtwin" verify vm1 --repair
	advised commands/inspect/verify_report.c 'vmtwin verify %s --delete %s'
	says "$vmtwin" verify vm1 --delete nonsense
	advised commands/inspect/verify_kept.c 'vmtwin verify %s --list'
	compared found=1 listed=1
	sed -i 's/repaired=1/repaired=0/; s/kind=content/kind=missing/' "$replay_dir/verify-look.0"
	says "$vmtwin" verify vm1
	printf 'rc=-2\ntext=unit vm1 is not started on this host\n' >"$replay_dir/explain"
	advised commands/inspect/verify_report.c 'vmtwin discard-fork %s --even-so' # on the other host
	says "$vmtwin" discard-fork vm1 --export nonsense/disk.qcow2 --output "$work/out"
	advised commands/failure/fork_export.c 'vmtwin discard-fork %s --list'
}

# What the decision core says is shown by explain, with the names in it.
advice_of_core() {
	local file command text done=""
	while IFS=$'\t' read -r file command text; do
		case $done in
		*"$file $command;"*) # it was run; that it is shown is enough
			printf '%s\t%s\n' "$file" "$command" >>"$VT_ADVISED"
			continue
			;;
		esac
		done+="$file $command;"
		cluster promote monitor
		make_fork
		text=${text//%P/h2}
		facts fork=1 "text=${text//%T/at noon}"
		sed -i '/^text=facts/d' "$replay_dir/explain"
		case $command in
		*" destroy "*)
			rm "$units/vm1.conf"
			chattr -R -i "$fs/images" 2>/dev/null
			rm -rf "$vm_dir" "$fs/images/.vmtwin"
			create --host h2 >/dev/null
			;;
		esac
		says "$vmtwin" explain vm1
		advised "$file" "$command"
	done < <(tests/ctl/recommended --with-text replicator/protocol/core/advice.h replicator/protocol/core/reason.h | sed 's/^replicator.//')
}

advice_of_support() {
	local fakes=()
	fake ssh <<<"exit 255" || return
	says "$vmtwin" support vm1 --output "$work/support.tar.gz"
	sed -i 's/^node=h1/node=h2/' "$replay_dir/status" # there
	advised commands/failure/support.c 'vmtwin support %s --local --output /root/%s-%s.tar.gz'
	status_of PRIM SECOND
	said=${said//--peer-archive /--peer-archive $work/}
	advised commands/failure/support.c 'vmtwin support %s --peer-archive %s-%s.tar.gz'
	echo nonsense >"$work/nonsense"
	says "$vmtwin" support vm1 --peer-archive "$work/nonsense" --output "$work/other.tar.gz"
	advised commands/failure/support.c 'vmtwin support %s --local'
	says "$vmtwin" support vm9 --output "$work/unknown.tar.gz"
	advised commands/failure/support.c 'vmtwin status' "$any_state"
	umount "${fakes[@]}"
	says_source vm/unit/apparmor.c 'systemctl reload apparmor'
	advised vm/unit/apparmor.c 'systemctl reload apparmor'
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

# The lab's topics drill and view have these states, and run the commands in them. Here no drill runs, and no worker.
advice_of_drill() {
	local form
	status_of PRIM SECOND
	# shellcheck disable=SC2016 # expanded there
	printf '#!/bin/sh\n[ "$1 $#" = "--attach 2" ]\n' | install /dev/stdin "$work/tools/virt-viewer"
	says "$vmtwin" drill
	advised commands/backups/drill.c 'vmtwin drill --help'
	says "$vmtwin" drill --all --keep
	advised commands/backups/drill.c 'vmtwin drill --help'
	says "$vmtwin" view vm1
	advised commands/table.h 'vmtwin view vm1 -- ls -l' 1
	says_source commands/backups/drill.c 'pgrep -a vmtwin'
	advised commands/backups/drill.c 'pgrep -a vmtwin' '[01]'
	says_source commands/backups/drill.c 'vmtwin status %s'
	advised commands/backups/drill.c 'vmtwin status %s' "$any_state"
	for form in 'vmtwin status' 'vmtwin explain %s' 'vmtwin discard-fork %s --list' 'virt-viewer --attach %s' 'vmtwin drill %s --end' 'vmtwin drill %s --end'; do
		says_source commands/backups/drill_here.c "$form"
		advised commands/backups/drill_here.c "$form" "$([ "$form" = 'vmtwin status' ] && echo "$any_state" || echo 0)"
	done
	says_source commands/backups/drill_here.c 'virsh console %s'
	advised commands/backups/drill_here.c 'virsh console %s' 1 # the test driver has no such domain
}
