# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash # sourced by the topics that measure, after test.sh
# Figures for PERFORMANCE.md. None is asserted.

figure() { echo "       figure: $*"; }
timed() { # WHAT COMMAND...
	local began
	began=$(now_ms)
	need "$@"
	figure "$1: $(($(now_ms) - began)) ms"
}
