# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # lib/test.sh's
# An earlier release on one host. It is built from the history of this clone, once.

in_history() { git -c "safe.directory=$repo" -C "$repo" "$@"; }

release_make() { # COMMIT
	local tree=$build/tree-$1
	[ ! -d "$tree" ] || return 0
	rm -rf "$tree.source" && mkdir -p "$tree.source" && in_history archive "$1" | tar -x -C "$tree.source" &&
		make -s -j2 -C "$tree.source" install BUILD=build DESTDIR="$tree.source/tree" && mv "$tree.source/tree" "$tree" && rm -r "$tree.source"
}

# need_release COMMIT: afterwards it is installed in $build/tree-COMMIT.
need_release() {
	in_history cat-file -e "$1" 2>/dev/null || { skip "this clone has no commit $1"; exit 0; }
	need "commit $1 is built" release_make "$1"
}

# replace_programs HOST TREE: on a host in standby. No helper of the other release is left.
replace_programs() {
	lab service "$lab_name" "$1" stop vmtwind && on "$1" find /usr/libexec/vmtwin -mindepth 1 -delete &&
		tar -c -C "$2" usr/sbin usr/libexec usr/lib/ocf | on "$1" tar -x --keep-directory-symlink --no-overwrite-dir -C / &&
		lab service "$lab_name" "$1" start vmtwind && wait_for 30 shows "$1" '^vm1 '
}
