# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash # sourced after lib/session.sh
# README's own test: the plug of the VM's host is pulled, and in the soak that of the other host too.

[ "$VT_SOAK" = no ] || loses_power secondary
loses_power primary
