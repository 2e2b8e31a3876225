# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2154 # sourced by run after lib/test.sh
# Afterwards: any state
# Guest: sector
# Lab: --token 3000
# One host has release 0.4.0: the pair mirrors, moves live and runs every job.

# shellcheck source=SCRIPTDIR/lib/mixed.sh
. "$test_home/lib/mixed.sh"

works_beside 873caa7f
