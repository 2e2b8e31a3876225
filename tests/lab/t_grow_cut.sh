# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# A disk is enlarged while its VM is off, and that is interrupted. The message is true, and the image stays sound.

# shellcheck source=SCRIPTDIR/lib/jobs.sh
. "$test_home/lib/jobs.sh"

takes_at_most() { # IMAGE MIB
	local mib
	mib=$(quiet_on "$host" du -m "$store/data/$1" | cut -f1)
	((mib <= $2)) || { echo "it takes $mib MiB"; return 1; }
}
gets_disk() { # TARGET OPTIONS
	on "$host" qemu-img create -q -f qcow2 -o "lazy_refcounts=on,preallocation=metadata$2" "$vm_dir/$1.qcow2" 64M &&
		on "$host" qemu-io -c "write -q -P 7 10M 1M" "$vm_dir/$1.qcow2" &&
		virsh_on "$host" attach-disk vm1 "$vm_dir/$1.qcow2" "$1" --subdriver qcow2 --cache none --persistent
}
has_data() { on "$1" qemu-io -r -U -c "read -q -P 7 10M 1M" "$store/data/$2"; } # HOST IMAGE
strike() { # SCRIPT: it runs once the image has some new tables. $maker is qemu-img.
	on "$host" bash -c 'exec 3< <(exec vmtwin grow-disk vm1 vdb 1T 2>&1)
		until maker=$(pgrep -f "^/usr/bin/qemu-img resize") || ((SECONDS > 60)); do sleep 0.05; done
		until (($(stat -c %b "$2") > 40000 || SECONDS > 60)); do sleep 0.05; done
		eval "$1"; cat <&3' - "$1" "$store/data/vdb.qcow2"
}

host=$(vm_host)
need "a disk as from virt-install" gets_disk vdb
need "the VM stops" job "$host" stop vm1

said=$(strike 'kill -KILL $maker')
note "$said"
[[ $said != *'nothing was changed'* ]] || check "nothing was changed, as it says" takes_at_most vdb.qcow2 3
note "$(on "$host" qemu-img info "$vm_dir/vdb.qcow2" --output=json | grep -E 'dirty|size' | xargs)"
check "a smaller growth follows" job "$host" grow-disk vm1 vdb 2G
check "the image is sound" eval 'on "$host" qemu-img check "$vm_dir/vdb.qcow2" 2>&1 | tail -n 8; ((PIPESTATUS[0] == 0))'
check "it has its data" has_data "$(other "$host")" vdb.qcow2

check "the VM starts" job "$host" start vm1
check "both are green" becomes_green
