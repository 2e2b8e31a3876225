# shellcheck shell=bash disable=SC2154 # variables of run.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# A unit's directory is among the rules for libvirt's virt-aa-helper, and AppArmor's parser understands them. Sourced by run.sh.

test_apparmor() {
	local rules=/etc/apparmor.d/local/usr.lib.libvirt.virt-aa-helper profile=/etc/apparmor.d/usr.lib.libvirt.virt-aa-helper
	local dir="$fs/images/a [b]{c}*?\\ \"d\"" before read
	if ! command -v apparmor_parser >/dev/null || [ ! -e "$profile" ]; then
		skip "no apparmor_parser, or libvirt has no profiles for it"
		return
	fi
	new_vm
	mv "$vm_dir" "$dir"
	cp -a /etc "$work/etc" && mount --bind "$work/etc" /etc # this machine's own stays as it is
	echo '/site/** r,' >"$rules"
	before=$(cat "$rules")
	expect 0 "was created on h1" "$vmtwin" create vm1 --directory "$dir" --hosts h2,h1 --good-host h1 --host h1
	same "the site's rule and the unit's" "2 1 1" "$(wc -l <"$rules") $(grep -c '^/site/' "$rules") $(grep -c '# vmtwin: unit vm1$' "$rules")"
	# -Q: nothing goes to the kernel, which needs no AppArmor for it
	read=$(apparmor_parser -Q -K -D rule-exprs "$profile" 2>&1) || fail "AppArmor's parser refuses the rules: $read"
	check "the rule means the directory itself" grep -qF "$fs/images/a \\[b\\]\\{c\\}\\*\\?\\\\ \"d\"/" <<<"$read"
	expect 0 "was removed from this host" "$vmtwin" destroy vm1 --keep-data
	same "the site's rules" "$before" "$(cat "$rules")"
	umount /etc
}
