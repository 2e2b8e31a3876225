# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Ctrl-C cancels a restore while it fetches. Nothing of it is left then: no process, no files, and no advice to finish it.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

cancel_restore() {
	on "$host" bash -c 'exec 3< <(exec env --default-signal=INT setsid vmtwin restore vm1 --from /srv/copy --yes 2>&1)
		until pgrep -x cp >/dev/null || ((SECONDS > 60)); do sleep 0.05; done
		kill -INT -- "-$!"; cat <&3'
}

host=$(vm_host)
need "a copy to restore from" eval 'job "$host" stop vm1 && on "$host" cp -a --sparse=always "$vm_dir" /srv/copy && job "$host" start vm1'
need "it is large" on "$host" bash -c 'yes | head -c 600M >/srv/copy/large.raw'
need "Ctrl-C cancels the restore" says 0 'interrupted: no VM was changed' cancel_restore
check "the copying has ended" denies on "$host" pgrep -x cp
check "no job is half done" wait_for 20 has_no_record || note "$(job "$host" status vm1; on "$host" du -sm "$vm_dir")"
