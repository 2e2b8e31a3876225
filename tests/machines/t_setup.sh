# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# `vmtwin setup` in a script, on new machines and in the place of t_readme.sh: what it refuses, a kill at each step, a site with a quorum
# device alone, and BMCs that are added the wrong way round.

readonly setup="vmtwin setup host1 host2 --password-file password --yes"
readonly login="--bmc-user admin --bmc-option cipher=3 --bmc-password-file bmc-password"
bmcs() { echo "--bmc host1=$(bmc_address "$1") --bmc host2=$(bmc_address "$2")"; } # HOST HOST

all_files() { host host1 'find /etc/{corosync,vmtwin,hosts,shadow} -type f | sort | xargs sha256sum; cibadmin -Q -o resources 2>&1'; }
refuses() { # WHY LINE
	local before
	before=$(all_files)
	check "refused: $1" says 1 "$1.*nothing was changed" host host1 "$2" </dev/null
	check "and nothing is changed" are_equal "$before" "$(all_files)"
}

# Each run is killed, with all that it has started, within the first step that no earlier run has begun.
killed_at_each_step() { # HOST LINE WITHIN-MS
	local begun='' line pid
	while :; do
		exec 5< <(on "$1" systemd-run --quiet --scope --collect --unit "setup-${#begun}" bash -c "$2" 2>&1 </dev/null)
		pid=$!
		while read -r -u 5 line; do
			echo "$line"
			[[ $line = "$1: "* && $begun != *"$line"* ]] || continue
			let_run "$((RANDOM % $3))e-3"
			on "$1" systemctl kill --signal KILL "setup-${#begun}.scope"
			wait "$pid"
			begun+=$line
			echo "$line" >>"$lab_dir/killed"
			continue 2
		done
		wait "$pid"
		return
	done
}

hosts_install
for host in host1 host2; do need "$host has files and a key for a script" script_prepare "$host"; done

refuses "does not resolve" "${setup/host2/hots2} --quorum-device host3"
refuses "could not be fenced" "$setup"
refuses "lost together with that host" "$setup --quorum-device host2"
refuses "nothing listens on TCP port 5403" "$setup --quorum-device $network.254"
refuses "cannot log in to host3" "$setup --quorum-device host3 --ssh-user nobody"
refuses "does not answer" "$setup --witness $network.99"
refuses "loses power together with its host" "$setup $(bmcs host1 host2) $login"
refuses "both switch the machine" "$setup $(bmcs host1 host1) $login --bmc-alone"
refuses "refuses the login" "$setup $(bmcs host1 host2) ${login% *} password --bmc-alone"
refuses "has no option .chiper" "$setup $(bmcs host1 host2) $login --bmc-alone --bmc-option chiper=3"
refuses "not confirmed" "${setup% --yes} --quorum-device host3"
check "the risk of BMCs alone is said" says 0 "RISK: a BMC loses power" host host1 "$setup $(bmcs host1 host2) $login --bmc-alone --dry-run"
check "and that of a witness" says 0 "RISK: a witness cannot choose" host host1 "$setup --witness $network.254 --dry-run"

need "Debian's cluster gets a resource" host host1 "pcs resource create mine ocf:pacemaker:Dummy"
refuses "a cluster of its own, with 1 resources" "$setup --quorum-device host3"
need "it is stopped" on host1 systemctl stop pacemaker
refuses "a cluster of its own, with 1 resources" "$setup --quorum-device host3"
need "it is started" on host1 systemctl start pacemaker
need "the resource is deleted" wait_for 60 on host1 cibadmin --delete --xpath '//primitive'

need "host2: killed at each step, and run again" killed_at_each_step host2 "$setup --quorum-device host3" 300
need "host1: the same" killed_at_each_step host1 "$setup --quorum-device host3" 3000
note "killed at: $(paste -sd ';' "$lab_dir/killed")"
check "check accepts the site before it has a VM" warns_only_of_alerts host1
need "the VM is protected" type_line host1 "vmtwin protect vm1"
need "it reads its disk" read_back 2 120
need "PRIM and SECOND green" becomes_green 300
for who in secondary primary; do VT_SOAK=no loses_power "$who" "quorum device alone"; done

scenario "swapped BMCs"
type_step "$scenario" host2 "vmtwin setup $(bmcs host2 host1) $login --yes" || exit 1
need "$scenario: their UUIDs show it" says 1 "the BMCs are swapped" host host1 "vmtwin setup $(bmcs host2 host1) $login --yes"
check "$scenario: the wrong BMC is out of use" lacks '^power-' on "$primary" stonith_admin --list "$secondary"
type_step "$scenario" both "vmtwin setup $(bmcs host1 host2) $login --yes" || exit 1
settled

scenario "swapped BMCs that tell no UUID"
for host in host1 host2; do need "$scenario: that of $host" eval 'bmc_off $host && BMC_UUID=$(printf %032d 0) bmc_on $host'; done
type_step "$scenario" both "vmtwin setup $(bmcs host2 host1) $login --yes" || exit 1
check "$scenario: the site is not green" wait_for 120 says 1 "nothing shows that the BMC at .* belongs to" on "$primary" vmtwin status
check "$scenario: no test where a VM runs" says 1 "the VM vm1 runs there" host "$secondary" "vmtwin setup --test-fencing --yes"
said=$(host "$primary" "vmtwin setup --test-fencing --yes" 2>&1)
need "$scenario: the test finds them" says 0 "the BMCs are swapped" echo "$said"
check "$scenario: apply warns of them" says 0 "has failed the test" on "$primary" vmtwin-config apply
need "$scenario: level 2 is left" says 0 "^twin$" on "$primary" stonith_admin --list "$secondary"
check "$scenario: the wrong BMC is out of use" lacks '^power-' on "$primary" stonith_admin --list "$secondary"
settled
type_step "$scenario" both "$(sed -n 's/.*run on both hosts: `\(.*\)`.*/\1/p' <<<"$said") --yes" || exit 1
need "$scenario: after its advice the test passes" says 0 "The fencing of $secondary works" host "$primary" "vmtwin setup --test-fencing --yes"
check "$scenario: that BMC is proven, and the other one is not" wait_for 200 lacks "belongs to $secondary" with_line "belongs to $primary" on "$primary" vmtwin status
need "$scenario: the other one tells its UUID again" eval 'bmc_off $primary && bmc_on $primary'
need "$scenario: ... which proves it" says 0 "The BMC of $primary has that host's UUID" host "$primary" "vmtwin setup --yes"
settled
check "$scenario: the VM never stopped" same_vm
check "$scenario: no password is in the CIB, a log or a command line" keeps_passwords host1
