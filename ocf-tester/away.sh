# shellcheck shell=bash disable=SC2034,SC2154 # variables of run and lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# ocf:vmtwin:mirror while vmtwind is away: the worker answers, Pacemaker's scores are seen to, the service is started again
# where it was only stopped.

unit u1
dir=$work/images/u1
mirror() { agent mirror "$1" unit=u1 OCF_RESKEY_CRM_meta_on_node=one "${@:2}"; }
asked() { grep -q "worker=u1 cmd=$1 " "$standin_dir/log"; }

# Pacemaker's scores: what was called is in $work/scores; $work/score-of-NODE is the score that a query finds.
program /usr/sbin/crm_attribute <<-END
	#!/bin/bash
	echo "\$*" >>"$work/scores"
	[[ "\$*" != *--query* ]] || cat "$work/score-of-\${*: -1}"
END
program /usr/sbin/attrd_updater <<-END
	#!/bin/bash
	echo "\$*" >>"$work/scores"
END
: >"$work/scores"
withdrawn() { grep -q -- '--promotion=rsc1 --lifetime=reboot --delete --node one' "$work/scores"; }
not_withdrawn() { ! withdrawn; }
not_forced() { [[ $output != *"by force"* ]]; }

# --- vmtwind hangs, the worker does not ---
standin_start
: >"$standin_dir/log"
mirror start; mirror promote
fault 'monitor hang' 'demote hang' 'stop hang'
mirror monitor timeout=6000; ended "away: monitor, vmtwind hangs, the worker answers" 8 '' 6000
mirror demote timeout=6000; ended "away: demote, vmtwind hangs" 0 '' 6000
mirror monitor timeout=6000; ended "away: monitor after it" 0 '' 6000
pid=$(worker_pid u1)
mirror stop timeout=10000; ended "away: stop, vmtwind hangs" 0 '' 10000
check "away: ... the worker was asked to stop" asked stop
check "away: ... it was not killed" not_forced
check "away: ... it is gone" gone "$pid"
no_fault

# --- vmtwind is absent ---
mirror start; mirror promote; pid=$(worker_pid u1)
fault 'monitor refuse -22 the hosts in its file are not in the cluster'
mirror monitor; ended "away: monitor, vmtwind does not take the worker back" 8
no_fault; standin_kill
mirror monitor; ended "away: monitor of a primary" 8 '' 3000
mirror monitor OCF_RESKEY_CRM_meta_interval=0; ended "away: probe of a primary" 8 '' 3000
mirror start; ended "away: start of what runs" 0 '' 3000
: >"$work/scores"
fault 'worker-monitor failed unit u1: its lease is over'
mirror monitor; ended "away: monitor, the worker has failed" 9 'its lease is over'
fault 'worker-monitor silent 119000 1'; echo 600 >"$work/score-of-two"
mirror monitor; ended "away: a primary keeps the VM for two minutes" 8
check "away: ... and its score" not_withdrawn
fault 'worker-monitor silent 121000 0'
mirror monitor; ended "away: and longer, if the other host lacks data" 191 'without vmtwind for 121 s and can.t fail over'
fault 'worker-monitor silent 121000 1'; echo -1 >"$work/score-of-two"
mirror monitor; ended "away: or if its vmtwind is away too" 191 'can.t fail over'
check "away: ... its score stays" not_withdrawn
echo 600 >"$work/score-of-two"
mirror monitor; ended "away: else the VM moves" 191 'its VM moves to two: .*systemctl start vmtwind'
check "away: ... for the lack of a score" withdrawn
fault 'worker-monitor silent 301000 1'
mirror monitor; ended "away: if it does not, the monitor fails" 9 'without vmtwind for 301 s'
no_fault
mirror demote; ended "away: demote" 0 '' 3000
check "away: ... by the worker" asked demote
: >"$work/scores"
mirror monitor; ended "away: monitor of a secondary" 0
check "away: ... keeps its score for a minute" not_withdrawn
fault 'worker-monitor silent 61000 1'
mirror monitor; ended "away: ... and goes on after it" 0
check "away: ... without one, since nobody could promote it" withdrawn
fault 'worker-monitor silent 121000 1'
mirror monitor; ended "away: after two minutes this is shown" 190 'without vmtwind for 121 s'
no_fault
umount -l "$dir"
mirror monitor; ended "away: monitor, its mount was taken away" 1 'no longer mounted'
: >"$work/scores"
mirror promote timeout=5000; ended "away: promote waits, and fails in time" 1 'systemctl start vmtwind' 5000
check "away: ... not at once" test "$took_ms" -gt 3000
check "away: ... and leaves it to the other host" withdrawn
: >"$work/scores"
: >"$standin_dir/log"
mirror stop; ended "away: stop" 0 '' 5000
check "away: ... by the worker" asked stop
check "away: ... it is gone" gone "$pid"
check "away: ... its score too" withdrawn
check "away: ... and crm_mon -A shows that" grep -q -- '--name=vmtwin-u1 --update-both=STOP red --delay=0 --node one' "$work/scores"
mirror demote; ended "away: demote of what does not run" 7 u1 5000

# --- the service ---
mkdir -p /run/systemd/system
program /usr/bin/systemctl <<-END
	#!/bin/bash
	case "\$*" in
	show*) cat "$work/service" ;;
	*"--job-mode=fail start vmtwind.service") echo started >>"$work/started"; cat "$work/start-result" 2>/dev/null && exit 1; exit 0 ;;
	esac
END
service() { printf 'LoadState=%s\nUnitFileState=%s\nActiveState=%s\n' "$@" >"$work/service"; }
service masked masked inactive
mirror start; ended "away: start, vmtwind is masked" 1 'systemctl unmask vmtwind' 3000
service loaded disabled inactive
mirror start; ended "away: start, vmtwind is not enabled" 1 'systemctl enable --now vmtwind' 3000
service not-found '' inactive
mirror start; ended "away: start, vmtwind is not installed" 1 'install vmtwin' 3000
check "away: ... none of them was started" test ! -e "$work/started"
service loaded enabled activating
mirror start timeout=4000; ended "away: start, vmtwind is on its way" 1 'systemctl status vmtwind' 4000
check "away: ... and is not started again" test ! -e "$work/started"
service loaded enabled failed
(wait_for 20 test -e "$work/started" && exec "$work/ctl-standin" "$standin_dir" >"$standin_dir/out" 2>&1) & standin_pid=$!
mirror start; ended "away: start, vmtwind had failed: it is started again" 0
check "away: ... which is logged" grep -q 'starting it' <<<"$output"
standin_kill; rm -f "$work/started"
fault 'worker-monitor silent 59000 1'
mirror monitor; ended "away: monitor leaves a stopped vmtwind alone for a minute" 0
check "away: ... it is not started" test ! -e "$work/started"
fault 'worker-monitor silent 61000 1'
mirror monitor; ended "away: then it was forgotten" 0
check "away: ... and is started" test -e "$work/started"
no_fault
mirror stop; ended "away: stop of the last one" 0
rm -r /run/systemd
rm /usr/bin/systemctl /usr/sbin/crm_attribute /usr/sbin/attrd_updater
