# shellcheck shell=bash disable=SC2154 # variables of run, lib.sh and guest.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Typing errors in the unit's file and in parameters, while the VM runs and on the host that takes it over. Whoever uses the README has
# resources without the parameter domain. A failed stop would have the host fenced, and all its VMs with it.

# shellcheck source=ocf-tester/guest.sh
. "$here/guest.sh" || return 0

conf=/etc/vmtwin/units/snap.conf
story=/var/log/vmtwin/snap.log
good=$(cat $conf)
snap_is() { [ "$(snap_virt domstate snap 2>/dev/null | head -1)" = "$1" ]; }
told() { grep -c -- "$1" $story; }

for parameters in "" unit=SNAP domain=a/b "domain=a/b unit=snap"; do
	# shellcheck disable=SC2086 # words
	agent vm stop $parameters; ended "typo: stop of a VM that can't have been started ($parameters)" 0
done
for parameters in "" unit=SNAP; do
	# shellcheck disable=SC2086 # words
	agent mirror stop $parameters; ended "typo: stop of a mirror that can't have been started ($parameters)" 0
done
agent vm monitor domain=snap unit=SNAP; ended "typo: an impossible unit does not hide the VM's state" 7 'snap is not defined'

mistakes=('start_afer = dc' $'prefer = one\nprefer = two' 'port = many' 'no key' 'directory = /elsewhere')
for mistake in "${mistakes[@]}"; do
	snap_vm start; ended "typo: start" 0
	printf '%s\n%s\n' "$good" "$mistake" >$conf
	before=$(told 'snap.conf:[34]')
	snap_vm monitor; ended "typo: monitor with \"${mistake//$'\n'/; }\"" 0
	snap_vm monitor
	check "typo: ... the unit's log names the line, once" test "$(told 'snap.conf:[34]')" = $((before + 1))
	snap_vm monitor OCF_RESKEY_CRM_meta_interval=0; ended "typo: ... a probe finds it" 0
	snap_vm reload-agent; ended "typo: ... reload-agent" 0
	snap_vm stop; ended "typo: ... stop" 0
	check "typo: ... it is off" snap_is 'shut off'
	snap_vm monitor OCF_RESKEY_CRM_meta_interval=0; ended "typo: ... a probe after that" 7
	snap_vm validate-all; ended "typo: ... validate-all refuses the file" 2 'snap.conf:[34]'
	rm /run/vmtwin/snap.vm # this is the other host now, with the same file
	snap_vm monitor OCF_RESKEY_CRM_meta_interval=0; ended "typo: ... a probe on the other host" 7
	snap_vm start; ended "typo: ... start on the other host" 0
	snap_vm stop; ended "typo: ... stop there" 0
	printf '%s\n' "$good" >$conf
done

snap_vm start; ended "typo: start once more" 0
printf '%s\ndomain = web\n' "$good" >$conf
agent vm monitor domain=snap unit=snap; ended "typo: the parameter domain counts, not the file" 0
check "typo: ... and there is nothing to say" test "$(told 'names another domain')" = 0
snap_vm monitor; ended "typo: another domain in the file: the VM that was started is meant" 0
check "typo: ... the log says so" told 'names another domain'
snap_vm stop; ended "typo: ... stop" 0
check "typo: ... it is off, not only one called web" snap_is 'shut off'
snap_vm monitor; ended "typo: ... from then on the other one counts" 7 'web is not defined'
printf '%s\n' "$good" >$conf
snap_vm start; ended "typo: start with the file as it was" 0
rm $conf
snap_vm monitor; ended "typo: monitor without the unit's file" 0
snap_vm stop; ended "typo: stop without the unit's file" 0
check "typo: ... it is off" snap_is 'shut off'
printf '%s\n' "$good" >$conf
snap_forgotten
