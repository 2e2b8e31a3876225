# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced after lib/restore.sh
# Both hosts are destroyed, and another lab takes their place.

readonly first_world=$world first_lab=$lab_name
trap '[ "$lab_name" = "$first_lab" ] || lab down "$lab_name"' EXIT

site_is_lost() {
	local host
	on host1 cat /etc/vmtwin/backup.password >"$world/password"
	lab fence-mode "$lab_name" fail # it would boot the first one again
	for host in host1 host2; do
		need "$host is destroyed" eval 'lab power-cut "$lab_name" $host && truncate -s 0 "$lab_dir/hosts/$host/disk"'
	done
}

# Nothing but the repositories, their password and the guest's kernel comes from the first one.
other_site() { # NAME OPTION...
	[ "$lab_name" = "$first_lab" ] || lab down "$lab_name"
	lab_name=$first_lab-$1 lab_dir=${lab_dir%/*}/$first_lab-$1
	world=$lab_dir/world console=$lab_dir/world/console/vm1.log
	[ "$(cat "$guest/type")" = kvm ] || set -- "$@" --no-kvm
	lab up "$lab_name" --token 1000 --owner $$ "${@:2}" >/dev/null && cp -a "$first_world"/{nas,guest,password,vmtwin-*.log} "$world/" &&
		nas_begins && : >"$console"
}
new_pair_has_fencing() { on host1 timeout 300 pcs-lines < <(commands "$repo/crm-config/examples/lab-fencing.pcs"); }
