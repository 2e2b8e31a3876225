# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced after lib/session.sh
# After: readme
# BMCs as they really are: slow, deaf to a question for their ciphers, or with Redfish and a certificate of their own.

switched() { tail -n +$((power_line + 1)) "$world/power.log" | grep -o 'BMC: .*' | uniq | paste -sd ' '; }
# ipmitool repeats a request meanwhile, so one call takes three times as long.
answers_take() { echo "$2" >"$lab_dir/bmc/$1/slow"; } # HOST SECONDS

# The host stays on, so only its BMC can bring it back.
is_reset() { # WHAT
	local reads
	scenario "$1"
	reads=$(founds)
	need "$scenario: $primary loses its network" on "$primary" ip link set host0 down
	need "$scenario: the VM is taken over" read_back $((reads + 1)) "$settle_limit_s"
	settled
	check "$scenario: the BMC has switched it off and on" diff <(echo "BMC: off $primary BMC: on $primary") <(switched)
}

# As the device wait-power-HOST asks. The third question lasts until the agents of the others have ended.
answers_two_at_once() { # HOST
	local ask="/usr/libexec/vmtwin/vmtwin-fencewatch --monitor power-$1 30"
	host "$(other "$1")" "$ask & sleep 2; $ask && wait \$! && $ask"
}

# Dell's names. Nothing is switched, so files are enough.
redfish_start() {
	mkdir -p "$lab_dir/redfish/redfish" && cd "$lab_dir/redfish" || exit
	echo '{"Systems": {"@odata.id": "/Systems"}}' >redfish/v1
	echo '{"Members": [{"@odata.id": "/System.Embedded.1"}]}' >Systems
	echo '{"PowerState": "On"}' >System.Embedded.1
	openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=bmc -keyout server.pem -out server.pem &&
		exec openssl s_server -WWW -accept "$(bmc_address host2):443"
}

check "check says that a host would stay off after a blackout" says 0 '^warning +host2 may stay off' on host1 vmtwin check

redfish_start >/dev/null 2>&1 &
server=$!
trap 'kill $server' EXIT
need "a BMC with Redfish" wait_for 30 says 0 :443 ss -Hltn
line="vmtwin setup --dry-run --yes --bmc host1=$(bmc_address host1) --bmc host2=$(bmc_address host2) --bmc-user admin"
check "the error speaks of its certificate" says 1 'ssl_insecure=1' host host1 "$line --bmc-agent fence_redfish"
check "the manual's options work" host host1 "$line $(grep -om1 -- '--bmc-agent fence_redfish[^`]*' "$repo/docs/guide/INSTALL.md")"

type_step "no cipher is given" both "vmtwin setup --bmc-option cipher= --yes" || exit 1
check "setup has found one" on host1 grep -e '-C 3' /etc/vmtwin/bmc/host2

host=$(vm_host)
answers_take "$host" 3
check "Pacemaker's fencer survives two monitors of one BMC" answers_two_at_once "$host"
is_reset "a BMC that needs 3 s"
answers_take "$host" 0

host=$(vm_host)
answers_take "$host" 3
advice=$(on "$(other "$host")" vmtwin setup --dry-run --yes | sed -n 's/^RISK: .*Add on both hosts: //p')
need "setup has advice for it: $advice" test -n "$advice"
type_step "its advice" both "vmtwin setup --yes $advice" || exit 1
is_reset "the same with more time"
check "the BMC alone has fenced it" lacks 'using twin' on "$secondary" journalctl -t pacemaker-fenced --since "@$(date +%s -d "$scenario_began")"
answers_take "$host" 0
