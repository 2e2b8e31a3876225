# SPDX-License-Identifier: GPL-2.0-or-later
# shellcheck shell=bash disable=SC2016,SC2034,SC2154 # sourced by run after lib/test.sh
# Guest: sector
# Afterwards: any state
# Lab: --witness --token 3000
# Fencing: vmtwin
# From the default times to timing = fast, with a witness.

# shellcheck source=SCRIPTDIR/lib/faster.sh
. "$test_home/lib/faster.sh"

need "both get a witness" witness_is_configured
starts=$(boots)
check "the key is refused at first" says 1 'pcs cluster config update totem token=1000' on host1 timeout 120 vmtwin set vm1 timing=fast
goes_faster witness
