# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# qcow2 images that grow: they stay thin and sound, also across live moves and power cuts. One cut; 20 in the soak.

# shellcheck source=SCRIPTDIR/lib/domain.sh
. "$test_home/lib/domain.sh"
readonly scattered=$vm_dir/scattered.qcow2 clusters=1500

# ---- many new clusters at once ------------------------------------------------------------------------------------------------------

# Each cluster gets 4 KiB, and QEMU zeroes the rest.
scatter() { on "$host" qemu-img bench -w -t none -i native -d 16 -c $clusters -s 4k -S 64k --pattern 7 "$scattered"; }
# One QEMU takes the clusters again that it has freed. It has punched no holes, so they still have the old data.
reuse_clusters() {
	local cluster
	{
		echo "write -q -P 7 0 $((clusters * 64))k"$'\n'"discard -q 0 1G"$'\n'flush
		for ((cluster = 0; cluster < clusters; cluster++)); do echo "write -q -P 9 $((cluster * 65536 + 4096)) 4k"; done
	} | on "$host" qemu-io --image-opts "driver=qcow2,discard=unmap,pass-discard-request=off,file.filename=$scattered" -t none >/dev/null
}
stored_has() { # HOST PATTERN OFFSET
	local cluster reads=''
	for ((cluster = 0; cluster < clusters; cluster++)); do
		reads+="read -q -P $2 $((cluster * 65536 + $3)) 4k"$'\n'"read -q -P 0 $((cluster * 65536 + 4096 - $3)) 4k"$'\n'
	done
	lacks failed on "$1" qemu-io -r -U "$store/data/${scattered##*/}" <<<"$reads"
}
is_thin() { # HOST
	local blocks bytes
	read -r blocks bytes < <(quiet_on "$1" stat -c '%b %s' "$store/data/${scattered##*/}")
	((blocks * 512 < clusters * 65536 / 2 && bytes < clusters * 65536 + (66 << 20))) || { echo "$blocks blocks, $bytes bytes"; return 1; }
}

host=$(vm_host)
need "an empty image" on "$host" qemu-img create -q -f qcow2 "$scattered" 1G
check "it is written in $clusters places" scatter
for side in host1 host2; do
	check "$side: it is thin" is_thin $side
	check "$side: it has the data, and zeroes beside it" stored_has $side 7 0
done
need "a new image" on "$host" qemu-img create -q -f qcow2 "$scattered" 1G
check "it is filled, emptied and written again" reuse_clusters
for side in host1 host2; do
	check "$side: it has the new data, and zeroes beside it" stored_has $side 9 4096
	check "$side: qemu-img finds no fault" on $side qemu-img check -U "$store/data/${scattered##*/}"
done
on "$host" rm "$scattered"

# ---- the guest's disk ---------------------------------------------------------------------------------------------------------------

has_reserve() { quiet_on "$host" bash -c '(($(stat -c "%s - %b * 512" "$1") > 1 << 20))' - "$(disk_of "$host")"; }
new_overlay() { # NAME
	virsh_on "$host" snapshot-create-as vm1 "$1" --disk-only --atomic --no-metadata && wait_for 60 has_reserve
}
# Clusters that were allocated and not yet used are leaks, for which qemu-img ends with 3.
is_sound() { # IMAGE
	local side
	for side in host1 host2; do
		on $side qemu-img check -U "$store/data/${1##*/}" || [ $? = 3 ] || return 1
	done
}

need "the guest writes to a new overlay" new_overlay moved
for way in there back; do
	check "it moves $way" says 0 "moved live" on "$host" timeout 200 vmtwin move vm1 --live
	check "$way: the guest goes on" goes_on
done

cuts=$(short_or_long 1 20)
image=$(disk_of "$host")
for ((cut = 1; ; cut++)); do
	need "overlay $cut grows" new_overlay "cut$cut"
	check "the image below it is sound on both hosts" is_sound "$image"
	((cut <= cuts)) || break
	image=$(disk_of "$host") reads=$(founds)
	random_pause 3
	need "cut $cut of $cuts: $host" lab power-cut "$lab_name" "$host"
	need "cut $cut: the VM reads back" read_back $((reads + 1))
	check "cut $cut: $(verdict)" nothing_lost
	need "cut $cut: both are green" becomes_green
	host=$(vm_host)
done
