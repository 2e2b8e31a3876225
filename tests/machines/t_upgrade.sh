# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# A pair as users of the first release have it, set up by its README from its `make install`: its unit file, store and cluster's
# configuration stay as they are. Today's package is installed on one host, then on the other, while the VM runs.

readonly old_readme=$lab_dir/README.released
needs=$(product_names "$VT_RELEASE" Depends)

address_of() { on host1 getent ahostsv4 "$1" | awk '{ print $1; exit }'; } # HOST: t_address has changed it

# What its user had to know: vmtwind starts corosync again, and the data link takes addresses only.
old_words() {
	sed -e "s|^1 both packaging/deps build.*|1 both apt-get install $needs \&\& tar -x --keep-directory-symlink -C / -f /root/released.tar|" \
		-e 's|^1 both \(.*\)enable --now vmtwind|1 both \1enable vmtwind|' \
		-e "s|^2 host1 \(pcs cluster setup twin\) host1 host2|2 host1 \1 host1 addr=$(address_of host1) host2 addr=$(address_of host2)|"
}

released_put() {
	local host
	for host in host1 host2; do
		tar -c -C "$(released_dir "$VT_RELEASE")" . >"$lab_dir/$host/root/released.tar" || return 1
	done
}

# A pair that t_remove left has files of the VM on host2, which create refuses to write over.
host2_empty() { on host2 rm -rf "$vm_dir"; }

# What an upgrade must leave alone.
kept() {
	local host
	for host in host1 host2; do on "$host" sha256sum /etc/vmtwin/units/vm1.conf /etc/corosync/corosync.conf || return 1; done
	on host1 cibadmin -Q -o resources && on host1 cibadmin -Q -o constraints
}

upgraded() { # HOST WHO
	scenario "upgrade of the released commit: $2"
	need "$scenario: apt-get ends well" type_line "$1" "apt-get install ./vmtwin_*.deb"
	settled
	check "$scenario: the VM never stopped" same_vm
	check "$scenario: nobody was fenced" nobody_fenced
}

# vmtwin-config check has the command that gives a unit new workers.
told_to_restart() { host "$1" "vmtwin-config check vm1" | grep -o 'pcs resource restart vm1-mirror-clone'; } # HOST

# The released workers can't mount with libfuse 3.17 and later (Debian 13). Their users there have a unit that never ran.
never_ran() { on host1 journalctl -u vmtwind --no-pager | grep -q "can't mount .*: No child processes"; }
runs_or_never_ran() { is_green || never_ran; }
starts_at_last() {
	local host
	for host in host1 host2; do need "$host: apt-get ends well" type_line "$host" "apt-get install ./vmtwin_*.deb"; done
	# Pacemaker forgets the failed starts after the resource's failure-timeout, and tries again.
	need "the unit that never ran starts: PRIM and SECOND green" becomes_green 900
	need "its VM writes" goes_on 20 120
	check "unit files and the cluster's configuration are as they were" are_equal "$before" "$(kept)"
}

if [ ! -d "$(released_dir "$VT_RELEASE")" ]; then
	skip "there is no build of the released commit for $VT_RELEASE"
	exit 0
fi
git -c "safe.directory=$repo" -C "$repo" show "$released:README.md" >"$old_readme" || exit 1
need "the released programs are on both" released_put
need "host2 has no files of the VM" host2_empty
while read -r -u 4 step where command; do
	if [ "$step" = 4 ] && ! quiet_on host1 virsh domstate vm1 >/dev/null; then
		need "the VM runs on host1" vm_put
	fi
	type_step "$step" "$where" "$command" || exit 1
	[[ $command != "pcs cluster setup"* ]] || for host in host1 host2; do need "vmtwind runs on $host" type_line "$host" "systemctl start vmtwind"; done
	[[ $command != "virsh shutdown"* ]] || need "the VM shuts down" wait_for 60 vm_is_off host1
done 4< <(readme_steps "$old_readme" | old_words | own_words)
need "PRIM and SECOND are green, or the workers can't mount" wait_for 300 runs_or_never_ran
before=$(kept)
if never_ran; then
	starts_at_last
	exit
fi
need "the VM that the cluster started writes" goes_on 20 120

upgraded "$(other "$(vm_host)")" secondary
upgraded "$(vm_host)" primary
check "unit files and the cluster's configuration are as they were" are_equal "$before" "$(kept)"

scenario "upgrade of the released commit: new workers"
need "$scenario: check names the command" told_to_restart "$primary"
need "$scenario: it ends well" type_line "$primary" "$(told_to_restart "$primary")"
settled
check "$scenario: the guest shut down in order, and was started once" orderly_move
check "$scenario: check has nothing to say of it any more" \
	lacks 'pcs resource restart vm1-mirror-clone' with_line '[0-9]+ errors, ' host "$primary" "vmtwin-config check vm1"
