# shellcheck shell=bash disable=SC2016,SC2119,SC2120,SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# A VM in a group, or tied to other resources by an administrator's constraints: what check says, what apply adds, that Pacemaker then
# keeps the VM running, and what remove leaves. Sourced by run.sh, after live.sh.

checks() { $config check --cib "$cib" --unit-dir "$units" --corosync-conf "$work/corosync" --host-conf "$work/vmtwind" 2>&1; }
is_quiet() { lacks '^(warning|error)' checks; }
# The command that the last finding about the VM's company recommends.
recommended() { eval "$(grep -m1 "^warning.*$1" <<<"$said" | sed 's/^[^`]*`pcs \([^`]*\)`.*/pcs -f "$cib" \1/')" >/dev/null; } # TEXT
places() { # RESOURCE...: the hosts that run them, or none
	local rsc
	crm_simulate --xml-file "$cib" >"$work/places"
	for rsc; do awk -v rsc="$rsc" '$2 == rsc { at = /Started host/ ? $NF : "none" } END { print at }' "$work/places"; done | sort -u | paste -sd' '
}
all_on() { # NAME HOST RESOURCE...
	local is
	is=$(places "${@:3}")
	if [ "$is" = "$2" ]; then pass; else fail "$1: ${*:3} on '$is' instead of $2"; fi
}
with() { add constraints "<rsc_colocation id=\"$1-with-$2\" rsc=\"$1\" with-rsc=\"$2\" score=\"${3:-INFINITY}\"/>"; } # RESOURCE OTHER [SCORE]
after() { add constraints "<rsc_order id=\"$1-after-$2\" first=\"$2\" then=\"$1\"/>"; }                              # RESOURCE OTHER
group() { pcs -f "$cib" resource group add "$@"; }
sets() { # ELEMENT ID SET...: each "ATTRIBUTES:RESOURCE..."
	local set text='' number=0 score=''
	for set in "${@:3}"; do
		# shellcheck disable=SC2086 # words
		text+="<resource_set id=\"$2-$((++number))\" ${set%:*}>$(printf '<resource_ref id="%s"/>' ${set#*:})</resource_set>"
	done
	[ "$1" != rsc_colocation ] || score='score="INFINITY"'
	add constraints "<$1 id=\"$2\" $score>$text</$1>"
}
tag() { # ID RESOURCE...
	sed -i "s|</configuration>|<tags><tag id=\"$1\">$(printf '<obj_ref id="%s"/>' "${@:2}")</tag></tags>&|" "$cib"
}

two_units() { unit_files two-units && sed -i '/^lease_ms/d; /^start_after/d; /^start_delay/d; s/fence_ipmilan/fence_apc_snmp/' "$units"/*.conf; }
two_units
live
apply >/dev/null
dummy vip
dummy app
pcs -f "$cib" resource defaults update resource-stickiness=1 >/dev/null # as pcs sets up a cluster
cp "$cib" "$work/company.xml"
afresh() { cp "$work/company.xml" "$cib"; }
both_score() { scores "$1" "$2" && scores "$1" "$2" mail; }

# ---- the VM runs, and its company goes where it goes -------------------------------------------------------------------------
arrange() { # NAME: prints who belongs together
	case $1 in
	group) group svc vip vm1 app && echo vip app ;;
	colocation) with vm1 vip && after vm1 vip && echo vip ;;
	chain) with vm1 app && with app vip && echo vip app ;;
	other-group) group net vip app && with vm1 net && echo vip app ;;
	set) sets rsc_colocation together ":vip vm1 app" && sets rsc_order one-by-one ":vip vm1 app" && echo vip app ;;
	two-sets) sets rsc_colocation together ":vm1" 'sequential="false":vip app' && echo vip app ;;
	tag) tag net vip app && with vm1 net && echo vip app ;;
	both-ways) group svc vip vm1 && with vip vm1 && echo vip ;;
	two-vms) group svc vip vm1 mail && echo vip mail ;;
	shared) with vm1 vip && with mail vip && echo vip mail ;;
	esac
}
arrangements="group set two-vms"
[ -n "${VMTWIN_PLAN_SHORT:-}" ] || arrangements+=" colocation chain other-group two-sets tag both-ways shared"
# shellcheck disable=SC2086 # company: words
for name in $arrangements; do
	afresh
	company="vm1 $(arrange $name)"
	$normal "$cib" >"$work/theirs"
	says "$name: check" 0 "the VM stays off when" checks
	says "$name: apply" 0 "Done." apply
	check "$name: there was something before" test -s "$work/theirs"
	check "$name: apply takes nothing away" says_nothing comm -13 <($normal "$cib" | sort) <(sort "$work/theirs")
	check "$name: nor does it warn" not said_line warning
	says "$name: apply again" 0 "Nothing to change." apply
	cp "$cib" "$work/applied.xml"
	for host in 1 2; do # the only copy that may be used
		cp "$work/applied.xml" "$cib"
		tells host$host master-vm1-mirror 500 && tells host$host master-mail-mirror 500
		settle
		all_on "$name: first start" host$host $company
	done
	both_score 600 1000
	tells host2 "fail-count-vm1#start_0" INFINITY
	settle
	all_on "$name: the VM does not start on host2" host1 $company
done

afresh
group svc vip vm1 app
says "by hand: check" 0 "pcs constraint colocation add svc with Promoted vm1-mirror-clone" checks
check "by hand: its command" recommended "stays off when"
check "by hand: check is content" is_quiet
says "by hand: so is apply" 0 "Nothing to change." apply

afresh
group svc vip vm1 app
apply >/dev/null
both_score 1000 600
settle
all_on "a group runs" host1 vip vm1 app
cp "$cib" "$work/running.xml"
running_group() { cp "$work/running.xml" "$cib"; }
settle --node-fail host1
all_on "a group, its host is lost" host2 vip vm1 app
running_group
tells host1 "fail-count-vip#start_0" INFINITY
settle
all_on "a group, its address fails" host2 vip vm1 app
running_group
set_key vm1 prefer host2
set_key vm1 restarts 7
says "a group, other keys" 0 "+ primitive vm1: meta migration-threshold=8" apply
settle
all_on "a group, a preferred host" host2 vip vm1 app
two_units
running_group
pcs -f "$cib" resource group remove svc vm1
says "the VM has left the group" 0 "- colocation svc as Started with vm1-mirror-clone as Promoted" apply
running_group
check "the group can be dissolved" pcs -f "$cib" resource ungroup svc

afresh
group svc vm1 app
with vip vm1
check "what follows the VM: check" is_quiet
says "what follows the VM needs nothing" 0 "Nothing to change." apply

# ---- what only the administrator can decide ----------------------------------------------------------------------------------
leaves_off() { # NAME TEXT: on host2, until the command of check is typed
	cp "$cib" "$work/snag.xml"
	settle --node-fail host1
	all_on "$1" none vm1
	cp "$work/snag.xml" "$cib"
	says "$1: check" 0 "$2" checks
	check "$1: its command" recommended "$2"
	check "$1: check is content" is_quiet
	settle --node-fail host1
	all_on "$1: corrected" host2 vm1
}
running_group
add constraints '<rsc_location id="not-there" rsc="vip" node="host2" score="-INFINITY"/>'
leaves_off "the address is banned" "constraint not-there keeps vip off host2"
running_group
pcs -f "$cib" resource disable vip
leaves_off "the address is disabled" "vip is disabled"
running_group
with vm1 mail -INFINITY
leaves_off "two VMs are kept apart" "constraint vm1-with-mail keeps vm1 apart from mail"
running_group
after vip vm1
says "a circle: check" 0 "constraint vip-after-vm1 closes a circle" checks
check "a circle: its command" recommended "closes a circle"
check "a circle: check is content" is_quiet

# ---- remove ------------------------------------------------------------------------------------------------------------------
# Nothing runs in a file; the real stop: tests/lab/t_config.sh.
cat >"$work/bin-resource" <<'X'
#!/bin/sh
case "$*" in *--wait*) exit 0 ;; esac
exec /usr/sbin/crm_resource.real "$@"
X
mv /usr/sbin/crm_resource /usr/sbin/crm_resource.real && install -m 755 "$work/bin-resource" /usr/sbin/crm_resource
removed() { # NAME LINE...: of what is left
	local line
	says "remove, $1" 0 "has been removed" removes vm1
	check "remove, $1: no reference is left" denies grep -q vm1 "$cib"
	check "remove, $1: Pacemaker is content" crm_verify --xml-file "$cib"
	$normal "$cib" >"$work/left"
	for line in "primitive vip: ocf" "primitive app: ocf" "primitive mail: ocf" "${@:2}"; do
		check "remove, $1: $line" grep -qF "$line" "$work/left"
	done
}
afresh
group svc vip vm1 app
apply >/dev/null
add constraints '<rsc_location id="there" rsc="svc" node="host2" score="10"/>'
removed group "group svc: of vip" "group svc: of app" "location svc as Started: 10 on host2"
afresh
group svc vm1
with vip svc
tag all svc
after app all
removed "alone in a group"
afresh
arrange set >/dev/null
sets rsc_order pair ":vip" ":vm1"
tag all vip vm1
apply >/dev/null
removed "sets and a tag" "with resource_set together-1 (vip app)" "with resource_set one-by-one-1 (vip app)" "tag all: of vip"
check "remove, sets and a tag: shown" said_line "- tag all: of vm1"
check "remove, sets and a tag: an order of one is none" denies grep -q '"pair"' "$cib"
mv /usr/sbin/crm_resource.real /usr/sbin/crm_resource
