# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib/test.sh and of the topics
# The previous release on one host.

readonly previous=$build/tree-previous

# Afterwards it is installed in $previous.
need_previous_release() {
	"$test_home/release" "$build"
	case $? in
	0) ;;
	75) skip "this clone does not have the previous release" && exit 0 ;;
	*) fail "the previous release is not built" || exit ;;
	esac
}

# replace_programs HOST TREE: on a host in standby. No helper of the other release is left.
replace_programs() {
	lab service "$lab_name" "$1" stop vmtwind && on "$1" find /usr/libexec/vmtwin -mindepth 1 -delete &&
		tar -c -C "$2" usr/sbin usr/libexec usr/lib/ocf | on "$1" tar -x --keep-directory-symlink --no-overwrite-dir -C / &&
		lab service "$lab_name" "$1" start vmtwind && wait_for 30 shows "$1" '^vm1 '
}
gets_release() { # HOST TREE [OPTION], in a standby
	job "$(other "$1")" standby "$1" "${@:3}" && replace_programs "$1" "$2" && on "$1" sync -f /usr/libexec/vmtwin && job "$(other "$1")" unstandby "$1"
}
