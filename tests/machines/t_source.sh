# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2154 # sourced after lib/session.sh
# After: remove
# README's "Build from source", on a machine from which t_remove has taken the package. It is removed again.

source_put() { mkdir "$lab_dir/host2/root/source" && git -c "safe.directory=$repo" -C "$repo" archive HEAD | tar -x -C "$lab_dir/host2/root/source"; }

need "host2 has the source" source_put
while read -r -u 4 _ _ line; do
	type_step source host2 "cd source && MAKEFLAGS=-j2 && export MAKEFLAGS && $line" || exit 1
done 4< <(blocks "$repo/README.md" | grep "^build_from_source ")
check "vmtwind answers" wait_for 30 says 0 "no units" on host2 vmtwin status
need "it is removed" type_line host2 "systemctl disable --now vmtwind && make -C source uninstall && systemctl daemon-reload"
