# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by the topics about restores, after test.sh
# Backups to restore from, the commands of the guide, and restores that are interrupted.

# shellcheck source=SCRIPTDIR/backup.sh
. "$test_home/lib/backup.sh"
# shellcheck source=SCRIPTDIR/domain.sh
. "$test_home/lib/domain.sh"
point='' kept=''

job() { on "$1" timeout 900 vmtwin "${@:2}" </dev/null; } # HOST WORD...
make_repository() { nas_begins && configure "$1 = $repository" && job host1 backup --init && copy_settings host1; } # ENGINE
use_engine() { # ENGINE
	repository=$nas/$1
	need "a $1 repository" make_repository "$1"
}
# The guest has acknowledged all that is in $world/POINT.log before that point's moment.
back_up() {
	cp "$console" "$world/before.log"
	need "a backup" job "$(second)" backup vm1
	point=$(points | tail -n 1)
	mv "$world/before.log" "$world/$point.log"
}
can_fetch() { # POINT, of $engine
	by_hand "$(second)" "$([ "$engine" = borg ] && echo "borg extract --dry-run ::$1" || echo "restic dump --tag good,$1 latest /") >/dev/null"
}
has_point() { follows "$world/$point.log"; }
has_gone_back() { not nothing_lost; }

# The commands of a block of the guide, with this site's names.
block() { # SECTION NUMBER
	guide_block "$1" "$2" |
		sed -E "s#(ssh://|sftp:)vms@nas.*#$repository#; s/POINT/$point/; s/20260131T010000Z/${point##*-}/; s/before-restore-TIME/${kept##*/}/"
}
# On a terminal, by somebody who confirms, and who knows the repository's password.
type_on() { # HOST LINES
	[ -n "$2" ] || { echo "the guide has no such block"; return 1; }
	echo vm1 | on "$1" env SHELL=/bin/bash RESTIC_PASSWORD_FILE=/run/world/password BORG_PASSCOMMAND='cat /run/world/password' \
		timeout 900 script -qec "set -e; $2" /dev/null >"$world/said" 2>&1 || { cat "$world/said"; return 1; }
}
find_kept() { kept=$(grep -om1 "$vm_dir/unused/before-restore-[0-9TZ]*" "$world/said"); }

# Pacemaker does not ask whether a job is under way.
cluster_moves_vm() { # TO
	on "$1" crm_resource --resource vm1 --move --node "$1" && wait_for 120 vm_runs_on "$1" && on "$1" crm_resource --resource vm1 --clear
}
interrupt() { interrupt_job "${@:1:3}" restore "${@:4}"; } # ON WITH kill|move|HOST WORD...
# Runs the command up to its first step that no earlier call has reached and that has the text WITH. There it is killed, the cluster
# moves the VM away, or HOST loses its power. Sets step. Fails if there was no such step.
interrupt_job() { # ON WITH kill|move|HOST WORD...
	local pid kill=''
	[ "$3" != kill ] || kill=VT_STEP_KILL=1
	rm -f "$world/step"
	cp "$build/lab-tools/step.so" "$world/"
	on "$1" timeout 900 env LD_PRELOAD=/run/world/step.so VT_STEP=1 VT_STEP_FILE=/run/world/step VT_STEP_SEEN=/run/world/steps \
		"VT_STEP_WITH=$2" $kill ${VT_STEP_FINE:+VT_STEP_FINE=1} ${VT_STEP_AFTER:+"VT_STEP_AFTER=$VT_STEP_AFTER"} \
		${VT_STEP_PHASE:+"VT_STEP_PHASE=$VT_STEP_PHASE"} vmtwin "${@:4}" >"$world/said" 2>&1 </dev/null &
	pid=$!
	wait_for 900 eval "[ -s '$world/step' ] || ! kill -0 $pid 2>/dev/null"
	step=$(sed "s|/var/lib/libvirt/images/||g; s|/usr/s\?bin/||" "$world/step" 2>/dev/null | cut -c1-90)
	case ${step:+$3} in
	'' | kill) ;;
	move) cluster_moves_vm "$(other "$1")" >/dev/null ;;
	*) lab power-cut "$lab_name" "$3" ;;
	esac
	rm -f "$world/step"
	wait $pid 2>/dev/null
	code=$?
	[ -n "$step" ] || { cat "$world/said"; return 1; }
}
is_in_phase() { quiet_on "$1" grep -q "\"phase\": \"$2\"" "$store/data/.job.json"; } # HOST PHASE
status_says_why() { says fail 'restore of domain vm1 was interrupted.*vmtwin restore vm1' job "$1" status vm1; } # HOST
