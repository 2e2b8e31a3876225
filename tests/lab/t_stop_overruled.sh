# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A person stops the VM while a restore fetches its backup. "It stays off until you start it", so the restore must not start it.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

host=$(vm_host)
need "a copy to restore from" eval 'job "$host" stop vm1 && on "$host" cp -a --sparse=always "$vm_dir" /srv/copy && job "$host" start vm1'
cp "$build/lab-tools/step.so" "$world/"
on "$host" timeout 300 env LD_PRELOAD=/run/world/step.so VT_STEP=1 VT_STEP_FILE=/run/world/step VT_STEP_PHASE=fetching \
	vmtwin restore vm1 --from /srv/copy --yes >"$world/said" 2>&1 </dev/null &
restore=$!
need "the restore fetches" wait_for 60 test -s "$world/step"
need "the VM is stopped" job "$(other "$host")" stop vm1
rm "$world/step"
wait $restore
check "it stays off" domain_is_off || note "$(cat "$world/said")"
