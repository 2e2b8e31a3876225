/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Self-fencing: decides when a host ends itself because it no longer has proofs of quorum
 * (self_fence and watchdog in vmtwind.conf(5)). The functions are pure, and times are
 * CLOCK_BOOTTIME in nanoseconds. docs/reference/FENCING-DETAILS.md has the reasons.
 */
#ifndef VMTWIN_PROTOCOL_CORE_GUARD_H
#define VMTWIN_PROTOCOL_CORE_GUARD_H

#include <stdbool.h>
#include <stdint.h>

struct core_guard {
	bool armed;	 /* the guard was requested, and not withdrawn since */
	bool self_fence; /* the host ends itself actively, not only by the watchdog */
	bool ending;	 /* the host is being ended already */
	/* time of the last proof; 0 if none came since arming, so that there is nothing to end */
	uint64_t proof_ns;
	uint64_t own_ns;      /* the usable part of the longest lease (vt_timing_own_ms) */
	uint64_t watchdog_ns; /* the watchdog's timeout; 0: there is no watchdog */
	/* before this time the host does not end itself, but waits for a first proof */
	uint64_t grace_ns;
};

enum core_guard_act {
	CORE_GUARD_FEED = 1,   /* feed the watchdog, if there is one */
	CORE_GUARD_STARVE = 2, /* stop feeding it, so that it fires before the lease is over */
	CORE_GUARD_END = 4     /* the host ends itself now */
};

/* Proofs come every second. While the last is younger than this, the watchdog is always fed. */
#define CORE_GUARD_FRESH_MS 2000

/*
 * Returns what the host must do now, as a bit mask of enum core_guard_act, or 0 while the host is
 * already being ended. It is called twice a second.
 */
unsigned core_guard(const struct core_guard *g, uint64_t now_ns);
/*
 * Returns true if a watchdog with this timeout can be starved early enough, that is, if the timeout
 * is at most half of own_ns, the usable part of the lease.
 */
bool core_guard_watchdog_fits(uint64_t watchdog_ns, uint64_t own_ns);
/*
 * Returns true if the lease from the last proof, which an earlier run may have received, has
 * expired, or would expire before a watchdog armed now fires. Returns false if there is no proof.
 */
bool core_guard_overdue(const struct core_guard *g, uint64_t now_ns);

/*
 * Returns the lease that other hosts must wait for: lease_ms, raised if necessary to the shortest
 * lease that fits watchdog_ms, because a watchdog keeps its timeout when the lease gets shorter.
 * Returns 0 if lease_ms is 0.
 */
uint32_t core_guard_lease_ms(uint32_t lease_ms, uint32_t watchdog_ms);

/* A host whose only disk may hang. Its Pacemaker can then neither stop a VM nor decide anything. */
struct core_stall {
	uint64_t system_wait_ns; /* for how long the system disk has not answered */
	/* The shortest disk_timeout_s that is over for a VM which the peer can take; 0: none is. */
	uint64_t expired_limit_ns;
	bool has_tied_vm; /* a VM runs here that the peer could not take with all its data */
};
/* Returns true if the host must reset itself, so that the peer takes its VMs over. */
bool core_stall_ends_host(const struct core_stall *s);

#endif
