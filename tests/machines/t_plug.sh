# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash # sourced after lib/session.sh
# After: readme
# README's own test: the plug of either host is pulled.

loses_power secondary
loses_power primary
