# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# A pair with one worker of the previous release (older.sh, resync.sh). RELEASED: where its programs are; tests/dp/large builds them.
# Sourced by run.sh.

# Each release understands the other one's map of changes, so a resync sends only what was written.
mirrors_and_resyncs() { # PROGRAMS-OF-THE-PRIMARY PROGRAMS-OF-THE-SECONDARY
	local IMAGE_MIB=${MIB:-96} FILL=full_image dirty RATIOS=()
	local -A PROGRAMS=([a]=$1 [b]=$2)
	dirty=$(hundredth)
	on_real_disks "$IMAGE_MIB" workers_up || return
	guest_rewrites "$dirty" && echo new >"$(mounted a)/made" && mv "$(mounted a)"/{made,renamed} && same_data || return
	leaves && guest_rewrites "$dirty" && resync_of $((dirty * 65536)) 2 && same_data || return
	guest_rewrites "$dirty" && same_data
}
pair_with_the_previous_release() {
	mirrors_and_resyncs "$RELEASED" "$BUILD" && workers_end && mirrors_and_resyncs "$BUILD" "$RELEASED"
	workers_end
}
