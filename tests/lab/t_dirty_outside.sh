# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A disk is based on a template outside the unit, which was copied while its VM ran, and so is dirty. No advice ends the VM's QEMU.

# shellcheck source=SCRIPTDIR/lib/dirty.sh
. "$test_home/lib/dirty.sh"
readonly template=/srv/template.qcow2

makes_template() { # HOST
	on "$1" bash -c 'qemu-img create -q -f qcow2 -o lazy_refcounts=on "$1" 256M &&
		! qemu-io -t writeback -c "write -P 1 8M 1M" -c flush -c "sigraise 9" "$1"' - "$template"
}
advised_pull() { { job "$host" status vm1; job "$host" check vm1; } 2>&1 | grep -oPm1 '`\Kvirsh blockpull [^`]+' | head -n 1; }

host=$(vm_host)
need "a dirty template" makes_template "$host"
need "an image on it" on "$host" qemu-img create -q -f qcow2 -b "$template" -F qcow2 "$image"
need "the VM gets that disk" restarts_with "s|type='raw' cache='none'/><source file='$vm_dir/data.raw'|type='qcow2' cache='none'/><source file='$image'|"
need "status names the template" is_named "$template"
pid=$(on "$host" cat /run/libvirt/qemu/vm1.pid) pull=$(advised_pull)
[ -z "$pull" ] || check "the advice works: $pull" on "$host" bash -c "$pull"
let_run 3
check "QEMU has survived it" on "$host" kill -0 "$pid"
