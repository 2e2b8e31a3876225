# shellcheck shell=bash disable=SC2034,SC2154 # variables of lib.sh
# SPDX-License-Identifier: GPL-2.0-or-later
# Pairs with a worker of an earlier release, on a unit that it has made (older.sh, resync.sh). RELEASED: where its programs are;
# tests/dp/large builds them. Sourced by run.sh.

# Host b returns after a hundredth of the image was rewritten, and everything is compared. WHO: for the line that tells the time
compares_everything() {
	local began reads
	guest_rewrites "$dirty" || return
	reads=$(read_bytes a) began=$(now_ms)
	worker start b
	shown b "SECOND green" || return
	reads=$(($(read_bytes a) - reads))
	say "$1: $((dirty / 16)) MiB changed, the source read $(mib_of $reads) MiB; green after $(($(now_ms) - began)) ms"
	[ "$(mib_of $reads)" -ge "$IMAGE_MIB" ] || fail "not everything was compared" || return
	same_data
}

a_is_updated() {
	answered a demote rc=0 && answered a stop rc=0 || return
	wait "${WORKERS[a]}"
	PROGRAMS[a]=$BUILD
	worker start a
	shown a "WAIT orange" && answered a promote rc=0 && shown a "ALONE green"
}

hosts_are_updated() { # MIB
	local IMAGE_MIB=${MIB:-96} FILL=full_image dirty
	local -A PROGRAMS=([a]=$RELEASED [b]=$RELEASED)
	dirty=$(hundredth)
	on_real_disks "$IMAGE_MIB" workers_up || return
	leaves && compares_everything "both of the first release" || return
	leaves && PROGRAMS[b]=$BUILD && compares_everything "the source of the first release" || return
	leaves && PROGRAMS[b]=$RELEASED && a_is_updated || return
	guest_writes --rw=write --io_size=8M && compares_everything "the target of the first release" || return # whole batches too
	leaves && PROGRAMS[b]=$BUILD && compares_everything "both updated" || return
	leaves && guest_rewrites "$dirty" && resync_of $((dirty * 65536)) 2 && same_data
}
resync_with_the_first_release() { hosts_are_updated; workers_end; }

# The second release keeps maps of changes and an activity log, so a resync sends only what was written.
mirrors_and_resyncs() { # PROGRAMS-OF-THE-PRIMARY PROGRAMS-OF-THE-SECONDARY
	local IMAGE_MIB=${MIB:-96} FILL=full_image dirty RATIOS=()
	local -A PROGRAMS=([a]=$1 [b]=$2)
	dirty=$(hundredth)
	on_real_disks "$IMAGE_MIB" workers_up || return
	guest_rewrites "$dirty" && echo new >"$(mounted a)/made" && mv "$(mounted a)"/{made,renamed} && same_data || return
	leaves && guest_rewrites "$dirty" && resync_of $((dirty * 65536)) 2 && same_data || return
	guest_rewrites "$dirty" && same_data
}
pair_with_the_second_release() {
	mirrors_and_resyncs "$RELEASED" "$BUILD" && workers_end && mirrors_and_resyncs "$BUILD" "$RELEASED"
	workers_end
}

# It knows no mode flush, whichever host it is and whatever its own file says.
flush_stays_sync() { # HOST: the new one
	local IMAGE_MIB=16 FILL=full_image n
	local -A PROGRAMS=([a]=$RELEASED [b]=$RELEASED) mode=([a]=async [b]=async)
	PROGRAMS[$1]=$BUILD mode[$1]=flush
	on_real_disks "$IMAGE_MIB" workers_up || return
	for n in a b; do
		sed -i -e "\$a mode = ${mode[$n]}" -e '/^mode/d' "$(host $n)/units/vm1.conf" && answered $n mode rc=0 || return
	done
	guest_rewrites 64 && answered a mode mode=sync && answered b mode mode=sync && same_data
}
flush_with_the_second_release() {
	flush_stays_sync a && workers_end && flush_stays_sync b
	workers_end
}

# It repairs no sector for its peer (sectors.sh). So a primary that fails a read gives its disk up, and the secondary has all data.
bad_sectors_as_before() {
	flip_byte "$(data b)/disk" 777 && spoil b disk 1048576 && verified 'found=2 .*f0.repaired=1.*f1.repaired=1' && is_whole b || return
	spoil a disk 0 && ! is_right "$(mounted a)" disk 2>/dev/null && wait_for 30 monitor_says failed=1 || fail "the disk is not given up" || return
	is_whole b
}
sectors_with_the_fourth_release() {
	local older mkfs
	for older in a b; do
		local -A PROGRAMS=([$older]=$RELEASED)
		for mkfs in without_reflinks with_reflinks; do on_sick_disks $mkfs bad_sectors_as_before; done
	done
}
