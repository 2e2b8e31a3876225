# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# A VM that has an emulated TPM on one host keeps it, wherever it is started: after a move and a power cut too. The TPM's certificate
# lies in its NV memory, and names what it was made for.

# shellcheck source=SCRIPTDIR/lib/domain.sh
. "$test_home/lib/domain.sh"
command -v swtpm_setup >/dev/null || { skip "swtpm-tools is not installed"; exit 0; }
state=tpm2/tpm2-00.permall
make_tpm='install -d -o tss -m 750 /var/lib/swtpm-localca && mkdir -p -m 711 "$1" && install -d -o tss -m 700 "$1/tpm2" &&
	swtpm_setup --tpm2 --tpm-state "$1/tpm2" --vmid sealed-by-vm1 --createek --create-ek-cert --lock-nvram --runas tss'
has_its_tpm() { on "$1" grep -qa sealed-by-vm1 "$place/$state"; } # HOST: where libvirt keeps it
edit() { on "$1" env EDITOR="sed -i '$2'" timeout 30 virsh -q edit vm1; } # HOST SED
states_equal() { # both hosts have the same, while the VM runs
	local sums
	sums=$(for host in host1 host2; do on "$host" sha256sum "$vm_dir/tpm/$state"; done | sort -u)
	[ "$(wc -l <<<"$sums")" = 1 ] || { echo "$sums"; return 1; }
}
comes_back() { # WHAT HOST
	check "$1: the VM reads back" read_back $((reads + 1)) || exit
	check "$1: it runs on $2" vm_runs_on "$2"
	check "$1: it has its TPM" has_its_tpm "$2" || exit
	check "$1: $(verdict)" nothing_lost
}

host=$(vm_host)
to=$(other "$host")
place=/var/lib/libvirt/swtpm/$(quiet_on "$host" virsh -q domuuid vm1 | xargs)
need "a TPM on $host alone" on "$host" bash -c "$make_tpm" - "$place"
need "the VM gets it" edit "$host" "s|</devices>|<tpm model=\"tpm-tis\"><backend type=\"emulator\" version=\"2.0\"/></tpm></devices>|"
reads=$(founds)
check "restart" restart
comes_back "restart" "$host"
check "its state is the same on both hosts" states_equal

if [ "$VT_SOAK" = yes ]; then
	reads=$(founds)
	check "destroy and undefine" virsh_on "$host" 'destroy vm1; undefine vm1 --snapshots-metadata'
	comes_back "undefine" "$host"
	check "the log says that the state was restored" says 0 "$state was missing" on "$host" vmtwin log vm1 --local
	check "the failure is cleaned up" on "$host" timeout 60 pcs resource cleanup vm1
	check "PRIM and SECOND green" becomes_green || exit
fi

check "live move to $to" on "$host" timeout 120 vmtwin move vm1 "$to" --live
check "live move: it has its TPM" has_its_tpm "$to" || exit
check "live move: it goes on" goes_on 20
check "$host has its own place again" says 32 '' on "$host" mountpoint -q "$place"
check "PRIM and SECOND green" becomes_green || exit

reads=$(founds)
check "its state is the same on both hosts" states_equal
check "power cut of $to" lab power-cut "$lab_name" "$to"
comes_back "power cut" "$host"
check "PRIM and SECOND green" becomes_green || exit

reads=$(founds)
check "the VM gives it back" edit "$host" "/<tpm /,/<.tpm>/d"
check "restart" restart
check "the VM reads back" read_back $((reads + 1))
check "$(verdict)" nothing_lost
