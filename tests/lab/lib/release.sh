# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # lib/test.sh's
# An earlier release on one host.

# need_release COMMIT: afterwards it is installed in $build/tree-COMMIT.
need_release() {
	"$test_home/release" "$build" "$1"
	case $? in
	0) ;;
	75) skip "this clone has no commit $1" && exit 0 ;;
	*) fail "commit $1 is not built" || exit ;;
	esac
}

# replace_programs HOST TREE: on a host in standby. No helper of the other release is left.
replace_programs() {
	lab service "$lab_name" "$1" stop vmtwind && on "$1" find /usr/libexec/vmtwin -mindepth 1 -delete &&
		tar -c -C "$2" usr/sbin usr/libexec usr/lib/ocf | on "$1" tar -x --keep-directory-symlink --no-overwrite-dir -C / &&
		lab service "$lab_name" "$1" start vmtwind && wait_for 30 shows "$1" '^vm1 '
}
