# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # the tests'
# A site whose guests are paused when their host is cut off.

# What `vmtwin setup` configures for that.
pauses_are_configured() {
	on host1 crm_attribute --name no-quorum-policy --update freeze &&
		on host1 crm_resource --resource vm1 --meta --set-parameter multiple-active --parameter-value stop_unexpected &&
		wait_for 60 explains "$(vm_host)" 'lease: the VM is paused' && becomes_green
}

is_held() { grep -qs '^State:.T' /proc/"$(qemu_of "$1")"/task/*/status; } # HOST
switch_goes() { lab cut "$lab_name" all both && wait_for $((lease_ms / 1000 + 10)) is_held "$1"; } # THE-VM'S-HOST
switch_returns() { lab mend "$lab_name" all && becomes_green 180 && goes_on 10 120; }

# Says who has ended the guest if not.
goes_on_as() { # BOOTS HOST
	[ "$(boots) $(vm_host)" != "$1 $2" ] || return 0
	echo "boot $(boots) runs on $(vm_host)"
	grep -hE 'Actions:|Scheduling node .* for fencing|Unexpected result' "$lab_dir"/hosts/host?/log/pacemaker/pacemaker.log | sort | tail -n 20
	quiet_on "$2" vmtwin log vm1 | tail -n 50
	return 1
}

outlasts_ten_minutes() {
	local starts lines
	starts=$(boots) lines=$(wc -l <"$console")
	need "the switch goes" switch_goes "$(vm_host)"
	let_run 600
	need "it returns, and the guest writes" switch_returns
	check "and still does after a while" goes_on 200
	check "it is the same boot" test "$(boots)" = "$starts"
	check "its kernel and systemd have noticed nothing" lacks 'rror|read-only|lockup|stall|blocked for|atchdog' tail -n +"$lines" "$console"
}
