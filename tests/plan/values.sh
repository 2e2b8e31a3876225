# shellcheck shell=bash disable=SC2119,SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Values of unit files on their way into a cluster: apply sets the delay that is missing, tries what can stop a VM, and a fence
# parameter arrives as it was written. Sourced by run.sh, after live.sh.

# ---- fence devices of the administrator's: README's step 3 -----------------------------------------------------------
own_fencing() { # [PARAMETER-OF-HOST1 PARAMETER-OF-HOST2]
	unit_files power
	sed -i '/^fence/d' "$units/vm1.conf"
	live
	pcs -f "$cib" stonith create power-host1 fence_apc_snmp ip=10.0.0.101 pcmk_host_list=host1 ${1:+"$1"}
	pcs -f "$cib" stonith create power-host2 fence_apc_snmp ip=10.0.0.102 pcmk_host_list=host2 ${2:+"$2"}
}
own_fencing
cp "$cib" "$work/fenced.xml"
says "own fencing" 0 "+ property priority-fencing-delay=2s" apply
check "own fencing: the devices stay" not said_line "primitive power-"
says "own fencing, again" 0 "Nothing to change." apply
cp "$work/fenced.xml" "$cib"
says "own fencing, the unit by name" 0 "+ property priority-fencing-delay=2s" apply vm1
cp "$work/fenced.xml" "$cib"
pcs -f "$cib" property set stonith-enabled=false
says "own fencing that is switched off stays so" 1 "stonith-enabled = false" apply
own_fencing pcmk_delay_base=3s pcmk_delay_base=3s
says "the same delay against both" 0 "+ property priority-fencing-delay=6s" apply
check "the same delay against both: no warning" not said_line warning
own_fencing pcmk_delay_base=3s
says "a delay against one" 0 "Done." apply
check "a delay against one is enough" not said_line priority-fencing-delay

# ---- require_ping --------------------------------------------------------------------------------------------------
generates() { { $config generate cib --unit-dir "$units" >/dev/null; } 2>&1; }
in_force power
set_key vm1 require_ping none
$config generate cib --unit-dir "$units" >"$work/no-ping.xml"
for value in None NONE no Off false; do
	set_key vm1 require_ping "$value"
	check "require_ping = $value means none" cmp "$work/no-ping.xml" <($config generate cib --unit-dir "$units" 2>&1)
done
for value in yes 0 1 ping:192.0.2.1 tcp:192.0.2.1:443 192.0.2.256 192.0.2 192.0.2.1.5 192.0.2.1:80 192.0.2.010 \
	0x7f.1 2001:db8::g 2001:db8:1 gate..way gate%way 192.0.2.1-9 .; do
	set_key vm1 require_ping "$value"
	says "require_ping = $value" 2 "require_ping: '$value' " generates
done
for value in none gateway gate_way.example.org. 3com 192.168.001.001 fe80::1%lo "no1 2001:db8::1"; do
	set_key vm1 require_ping "$value"
	says "require_ping = $value" 0 - generates
	check "require_ping = $value: nothing is said" test -z "$said"
done
keep
set_key vm1 require_ping "10.0.0.9 192.0.2.256"
says "a mistake beside an address: generate" 0 "'192.0.2.256' is " generates
says "a mistake beside an address: apply" 1 "'192.0.2.256' is " apply
for value in 203.0.113.1 nobody.example.org; do
	set_key vm1 require_ping $value
	says "$value does not answer" 1 "the VM would be stopped" apply
done
says "nobody answers, tried" 1 "the VM would be stopped" apply --dry-run
for value in host2 10.0.0.2 other-name localhost 203.0.113.7; do
	ip link add own type veth peer name own2 && ip address add 203.0.113.7/32 dev own && ip link set own up
	set_key vm1 require_ping $value
	says "$value is one of the hosts" 1 "one of the two hosts" apply
	ip link delete own
done
untouched "what failed its trial"
set_key vm1 require_ping "203.0.113.1 gateway"
says "one of two answers" 0 "Done." apply
check "one of two answers: the other one is named" said_line "203.0.113.1 does not answer"
# What is in force stays, and holds up no other change.
sed -i 's/value="203.0.113.1 gateway"/value="203.0.113.1 192.0.2.256"/' "$cib"
set_key vm1 require_ping "203.0.113.1 192.0.2.256"
set_key vm1 restarts 7
says "in force already" 0 "Done." apply
check "in force already: a warning" said_line "203.0.113.1 does not answer"

# ---- witnesses: without their answer, a host that loses the other one ends its VMs ------------------------------------
unit_files witness
sed -i 's/^witness = .*/witness = ping:203.0.113.1/' "$units/vm1.conf"
sed -i 's/^witness = .*/witness = ping:203.0.113.1/' "$work/vmtwind"
live
keep
says "a witness does not answer" 1 "witness ping:203.0.113.1 does not answer" apply
untouched "a witness does not answer"
in_force witness
sed -i 's/^witness = .*/witness = ping:203.0.113.1/' "$work/vmtwind"
says "a witness in force does not answer" 0 "witness ping:203.0.113.1 does not answer" apply

# ---- whatever the reason, apply does not leave a VM off that runs --------------------------------------------------------
in_force power
scores 1000 600
settle
tells host1 vm1-ping 0 # left by a ping that is gone
tells host2 vm1-ping 0
set_key vm1 require_ping 10.0.0.9
keep
says "Pacemaker would stop the VM" 1 "would stop the VM vm1" apply
untouched "Pacemaker would stop the VM"
with_tool() { # TOOL SCRIPT COMMAND...: that tool of Pacemaker begins with the script
	local rc
	mv "/usr/sbin/$1" "$work/$1"
	printf '#!/bin/bash\n%s\nexec %s "$@"\n' "$2" "$work/$1" >"/usr/sbin/$1" && chmod 755 "/usr/sbin/$1"
	"${@:3}"
	rc=$?
	mv "$work/$1" "/usr/sbin/$1"
	return $rc
}
with_simulator() { with_tool crm_simulate "$@"; }
# shellcheck disable=SC2016 # for that script
no_present_plan='grep -q host_list.*10.0.0.9 "${!#}" || exit 1'
for script in 'exit 1' 'exit 0' 'kill -KILL $$' "$no_present_plan"; do
	says "no plan ($script)" 1 "crm_simulate gave no plan" with_simulator "$script" apply
	untouched "no plan ($script)"
done
says "no plan, as vmtwin set and protect try it" 1 "crm_simulate gave no plan" with_simulator 'exit 1' apply --dry-run vm1
CIB_file=$cib crm_resource --resource vm1 --meta --set-parameter target-role --parameter-value Stopped >/dev/null
says "it is being stopped anyway" 0 "Done." apply
live
says "a change that stops nothing needs no present plan" 0 "Done." with_simulator "$no_present_plan" apply

# ---- a Pacemaker that does not run, and one that is late -----------------------------------------------------------------
live
says "Pacemaker does not run" 2 "pcs cluster start" with_tool cibadmin 'unset CIB_file' apply
says "no answer to the change" 1 "unknown whether the change was made" with_tool cibadmin '[[ $* != --patch* ]] || exit 124' apply
check "no answer to the change: no promise" not said_line "nothing was changed"
says "its CIB manager starts again" 0 "Done." with_tool crmadmin 'exit 0' with_tool cibadmin "! mkdir $work/asked || exit 102" apply

# ---- quoted fence parameters -------------------------------------------------------------------------------------------
arrives() { # TOOL
	local i file=$work/quoted.$1.xml
	$config generate "${1/cibadmin/cib}" --unit-dir "$units" >"$work/quoted.${1/cibadmin/cib}"
	"by_$1" quoted "$file" >"$work/said" 2>&1 || fail "quoted, $1: $(cat "$work/said")"
	for i in "${!meant[@]}"; do
		check "quoted, $1: $i=${meant[$i]}" test "${meant[$i]}" = \
			"$(xmllint --xpath "string(//primitive[@id='power-host1']//nvpair[@name='$i']/@value)" "$file")"
	done
}
unit_files power
# shellcheck disable=SC2016 # no expansion anywhere
declare -A meant=([ip]=10.0.0.101 [plug]='a,' [port]='b;' [username]=' #!$(x)`y` %&*+-./:<=>?@[\]^_{|}~ ,;' [method]="say \"it's\"x,"
	[password_script]='/a  b' [lanplus]=1)
quoted_options() {
	sed -i '/^fence.host1/d' "$units/vm1.conf"
	printf '%s\n' "fence.host1 = fence_ipmilan ip=10.0.0.101, plug=\"${meant[plug]}\" port='b;'; username='${meant[username]}' ,\
 method=\"${meant[method]}\" password_script='${meant[password_script]}', lanplus=1;" >>"$units/vm1.conf"
}
quoted_options
for tool in cibadmin pcs crm; do arrives $tool; done
meant[plug]=$'\xe2\x80\x9ea\xc2\xa0b\\'
quoted_options
for tool in cibadmin pcs; do arrives $tool; done
meant[plug]="a\\"
quoted_options
says "what crm can't take" 1 "backslash" eval "$config generate crm --unit-dir $units 2>&1"
