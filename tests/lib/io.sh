# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2034 # sourced by the lab, and by tests/guest/mkxml
# Scripts of sed that give the disk of a test's VM each kind of I/O, and which one `vmtwin protect` chooses on this machine.

readonly to_default_io="s/ io='native'//; s/ iothread='[0-9]*'//; /<iothreads>/d"
readonly to_native_io="$to_default_io; s/cache='none'/& io='native'/"
readonly to_iothread="$to_native_io; s/io='native'/& iothread='1'/; s|</vcpu>|&<iothreads>1</iothreads>|"

disks_are_tuned() { (($(qemu-img --version | sed -n '1s/[^0-9]*\([0-9]*\).*/\1/p') >= 9)); }
has_chosen_io() { # COMMAND...: it prints a definition with a disk whose settings vmtwin has chosen
	if disks_are_tuned; then says 0 "cache='none' io='native'.* iothread=" "$@"; else lacks "io='native'|iothread" "$@"; fi
}
