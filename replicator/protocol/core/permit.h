/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Until when a host's guest may run (S16).
 *
 * The core halts a guest when nine tenths of the lease are over, but only if the worker gets to
 * run it. So the worker also gives a permit to its guard, vmtwin-vmguard, after each decision. The
 * guard halts the guest when the whole lease is over. It renews the permit with the master's proofs
 * of quorum, so a worker that is blocked costs the guest nothing while the host is in the cluster.
 *
 * These functions are pure. Times are CLOCK_BOOTTIME in nanoseconds.
 */
#ifndef VMTWIN_PROTOCOL_CORE_PERMIT_H
#define VMTWIN_PROTOCOL_CORE_PERMIT_H

#include <stdbool.h>
#include <stdint.h>

struct core_state;

/*
 * After an upgrade, a worker may start a guard of the next release. So these numbers stay, and so
 * does the layout of the permit.
 */
enum core_permit_kind {
	CORE_PERMIT_NO_GUEST, /* the VM does not run on this host */
	CORE_PERMIT_ALONE,    /* the guest needs no lease, as the peer cannot take it over */
	CORE_PERMIT_LEASED,   /* the guest is paused when the lease ends */
	CORE_PERMIT_FAILED,   /* the guest has lost its disk, and is ended with the lease */
	CORE_PERMIT_PAUSED,   /* the core has ordered its pause, and no proof renews the lease */
	CORE_PERMIT_REVOKED,  /* the core has ordered its end, and no proof renews the lease */
	CORE_PERMIT_KINDS
};

struct core_permit {
	uint32_t kind; /* enum core_permit_kind */
	uint32_t lease_ms;
	uint64_t lease_end_ns, promise_end_ns; /* as in the core: without the last tenth */
};

enum core_guest_order { CORE_GUEST_RUNS, CORE_GUEST_PAUSES, CORE_GUEST_ENDS };

#define CORE_PERMIT_FOR_EVER UINT64_MAX

/* Returns the permit that follows from the core's state. */
struct core_permit core_permit_of(const struct core_state *s);

/*
 * Replaces the guard's permit by the worker's next one. The proofs that the guard has counted stay
 * counted, because a worker that was blocked has yet to read them.
 */
void core_permit_replace(struct core_permit *permit, const struct core_permit *next);
/*
 * Counts a proof of quorum, if it was sent before the lease had ended. In a gap between two proofs,
 * the other host may have taken over.
 */
void core_permit_prove(struct core_permit *permit, uint64_t sent_ns);
/*
 * Records the end of the worker. Its guest can never write again, and the next worker does not know
 * of it. So it needs a lease from now on, even if this host was alone.
 */
void core_permit_orphan(struct core_permit *permit, uint64_t now_ns);

/* Returns the moment at which the guest must stand still, or CORE_PERMIT_FOR_EVER. */
uint64_t core_permit_deadline_ns(const struct core_permit *permit);
/* Returns what the guard must do with the guest now. is_held: the guard has paused it. */
enum core_guest_order core_permit_order(const struct core_permit *permit, bool is_held,
					uint64_t now_ns);

#endif
