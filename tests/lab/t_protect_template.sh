# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A linked clone names its disk as a volume of a pool. protect of its template is refused, as it is if the clone names a file: the template's
# image must be neither moved nor booted. Before that, protect --all is tried with VMs that are not booted either.

# shellcheck source=SCRIPTDIR/lib/app.sh
. "$test_home/lib/app.sh"
images=${vm_dir%/*}
# A VM of libvirt with the image NAME.qcow2, changed by sed.
plain_vm() { app_xml | sed "s|>app<|>$2<|; s|$app_dir/app|$images/$2|; ${3:-}" | on "$1" virsh -q define /dev/stdin; } # HOST NAME [SCRIPT]
on_volume="s|disk type='file'|disk type='volume'|; s|source file='[^']*'|source pool='default' volume='web.qcow2'|"

new_vm() { on host1 qemu-img create -q -f qcow2 "$images/$1.qcow2" 16M && plain_vm host1 "$1"; } # NAME
for name in one two; do need "the VM $name" new_vm $name; done
check "protect --all plans each VM" says 0 "two becomes the unit" on host1 timeout 300 vmtwin protect --all --dry-run
need "a VM that has lost its image" eval 'new_vm 3rd && on host1 rm "$images/3rd.qcow2"'
check "protect --all refuses only that one" says 1 "failed for 1 of 4 VMs" on host1 timeout 300 vmtwin protect --all --dry-run

need "a pool, an image and an overlay on it" on host1 virsh -q "pool-define-as default dir --target $images; pool-start default;
	vol-create-as default template.qcow2 16M --format qcow2;
	vol-create-as default web.qcow2 16M --format qcow2 --backing-vol template.qcow2 --backing-vol-format qcow2"
need "the template" plain_vm host1 template
need "its clone" plain_vm host1 web "$on_volume"
need "the clone starts, and is switched off" on host1 bash -c 'virsh -q start web && virsh -q destroy web'
check "protect names the clone" says 1 "also used by the VM 'web'" on host1 timeout 200 vmtwin protect template
check "the template was not booted" says 0 'shut off' on host1 virsh -q domstate template
check "the clone still starts" on host1 bash -c 'virsh -q start web && virsh -q destroy web'
need "the clone gets its own copy, as advised" on host1 qemu-img convert -O qcow2 "$images/web.qcow2" "$images/own.qcow2"
need "... and uses it" on host1 bash -c 'virsh dumpxml web | sed s/web.qcow2/own.qcow2/ | virsh -q define /dev/stdin'
check "then the template can be protected" on host1 timeout 200 vmtwin protect template --dry-run

need "the other host has a pool with an image" on host2 virsh -q "pool-define-as default dir --target $images; pool-start default;
	vol-create-as default web.qcow2 16M --format qcow2"
need "... and a VM of the template's name on it" plain_vm host2 template "$on_volume"
check "protect sees that twin" says 1 "both hosts have it" on host1 timeout 200 vmtwin protect template --dry-run
