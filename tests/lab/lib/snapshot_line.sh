# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by the topics about several snapshots, after test.sh
# Each disk of each snapshot is copied when that is made, and compared with the copy later. The NVRAM lies outside the unit.

# shellcheck source=SCRIPTDIR/jobs.sh
. "$test_home/lib/jobs.sh"
# shellcheck source=SCRIPTDIR/dirty.sh
. "$test_home/lib/dirty.sh"
readonly nvram=/var/lib/libvirt/qemu/nvram/vm1_VARS.fd

primary() { explains host1 '^state: PRIM' >/dev/null && echo host1 || echo host2; }
gets_nvram_and_lazy_disk() {
	on_both bash -c "cp /usr/share/seabios/bios-256k.bin /srv/code.fd && mkdir -p ${nvram%/*} && sync -f /srv" &&
		on "$(vm_host)" truncate -s 64k "$nvram" &&
		redefine "$(vm_host)" "s|</os>|<loader readonly='yes' type='pflash'>/srv/code.fd</loader><nvram>$nvram</nvram>&|" && gets_lazy_disk
}
# Each state has a block of its own, and overwrites that of the one before.
enters() { # NUMBER
	put "$1" && on "$(vm_host)" bash -c 'echo -n "$1" | dd of="$2" conv=notrunc,fsync status=none' - "$1" "$nvram" && set_state "$1"
}
is_in() { has_state "$1" && says 0 "^$1" on "$(vm_host)" head -c 1 "$nvram"; } # NUMBER

line_on() { job "$1" status vm1 --json | jq -r '[.units[0].snapshots[]? | .name + if .time then "" else "?" end] | join(" ")'; } # HOST
line_is() { are_equal "($1)" "($(line_on host1))" && are_equal "($1)" "($(line_on host2))"; } # NAMES

images_of() { # NAME; prints TARGET PATH
	local host number
	host=$(primary)
	number=$(on "$host" bash -c 'cat "$1"/vmtwin-snapshot*/label.json' - "$vm_dir" | jq --arg name "$1" 'select(.name == $name).number')
	on "$host" cat "$vm_dir/.inventory.json" |
		jq -r --argjson number "$number" '.disks[] | .target as $target | .layers[] | select(.keeps == $number) | "\($target) \(.path)"'
}
remembers() { # NAME
	local target path
	while read -r target path; do
		on "$(primary)" qemu-img convert -U -O qcow2 "$vm_dir/$path" "/run/world/$1-$target" </dev/null || return
	done < <(images_of "$1")
	test -e "$world/$1-vda" -a -e "$world/$1-vdb"
}
makes() { job "$1" snapshot vm1 "${@:2}" && remembers "$2"; } # HOST NAME [OPTION...]
are_intact() {                                                # NAME...
	local name host images target path
	host=$(primary)
	for name; do
		images=$(images_of "$name")
		are_equal 2 "$(grep -c . <<<"$images")" || { echo "$name lacks an image"; return 1; }
		while read -r target path; do
			on "$host" qemu-img compare -U "$vm_dir/$path" "/run/world/$name-$target" </dev/null || { echo "$name, $target"; return 1; }
		done <<<"$images"
	done
}
# In the store, only a relative name finds its base.
has_overlays() { # COUNT, of each disk
	local host
	for host in host1 host2; do
		are_equal $(($1 * 2)) "$(snapshot_files $host | grep -c qcow2)" && are_equal "$1" "$(snapshot_files $host | grep -vc qcow2)" &&
			lacks 'backing file: /' on $host bash -c 'find "$1" -name "*.qcow2" -exec qemu-img info -U {} \;' - "$store/data" || return
	done
}
