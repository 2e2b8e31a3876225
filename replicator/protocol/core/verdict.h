/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decides whether fence_vmtwin may report that another host has ended its VMs. The verdict is a
 * pure function of what this host's master has observed.
 *
 * A host that still answers is ordered to end itself. A silent host counts as fenced when its
 * leases must have expired while this host had the vote without a break.
 * docs/reference/FENCING-DETAILS.md and TRAPS 16 have the rules and their reasons. Times are
 * CLOCK_BOOTTIME in nanoseconds; a time of 0 means that the condition does not hold.
 */
#ifndef VMTWIN_PROTOCOL_CORE_VERDICT_H
#define VMTWIN_PROTOCOL_CORE_VERDICT_H

#include <stdbool.h>
#include <stdint.h>

/* For this long after its return a host is not ended, because the request may be older. */
#define CORE_RETURN_GRACE_MS 20000
/* The two hosts notice a return at most this far apart. */
#define CORE_RETURN_APART_MS 5000
/* A host that returns within this time after it was missed is not switched off. */
#define CORE_BRIEF_ABSENCE_MS 10000
/* The other host's time to return after an outage, as a switch's ports come back one by one. */
#define CORE_OUTAGE_GRACE_MS 60000
/* An order that was obeyed must take effect within this time. */
#define CORE_ORDER_LIMIT_MS 30000

/* The progress of the order to end itself, which goes to a member whose vmtwind is alive. */
enum core_order { CORE_ORDER_NONE, CORE_ORDER_SENT, CORE_ORDER_OBEYED, CORE_ORDER_FAILED };

struct core_fence_facts {
	/* The set-up. */
	bool third_vote;     /* quorum distinguishes the two sides of a split */
	bool witness;	     /* this host has witnesses: they are needed too */
	bool allow_unfenced; /* every unit accepts a fork rather than a stop */
	bool lease_known;    /* the lease of every unit is known */
	uint32_t wait_ms;    /* vt_timing_fence_ms() of the longest lease */

	/* Since when this host has had quorum, and has reached its witnesses, without a break. */
	uint64_t quorate_ns, witness_ns;

	/* The other host. */
	bool is_self, is_node;
	bool member; /* of the cluster's membership */
	/* its vmtwind is in the group, although it may hang and count as silent */
	bool daemon;
	uint64_t member_ns; /* since when it has been a member */
	uint64_t ended_ns;  /* when it left the membership after it had obeyed an order */
	/* since when its vmtwind has been silent, and its membership unchanged */
	uint64_t silent_ns;

	/* when an outage of this host ended, if the other host has been missing since */
	uint64_t outage_ns;

	/* This request. */
	uint64_t begun_ns;
	bool away; /* at some time since it began the other host was no member */
	enum core_order order;
	uint64_t order_ns;
};

/* The longest lease of another host's units, as reported in its proofs. */
struct core_reported_lease {
	uint32_t ms;
	uint64_t reported_ns; /* when it was last reported; 0: never */
};

/*
 * Records a lease that the other host has reported, capped at CORE_LEASE_MAX_MS. A shorter lease is
 * ignored until the previous one has certainly expired, after twice its length.
 */
void core_lease_on_report(struct core_reported_lease *l, uint32_t lease_ms, uint64_t now_ns);

/* What this host has observed of another host's membership and vmtwind. */
struct core_seen {
	uint64_t member_ns; /* since when it has been a member; 0: it is none */
	uint64_t left_ns;   /* when it left the membership last */
	/* since when its vmtwind has been out of the group; restarts when the host leaves */
	uint64_t silent_ns;
};

/* Records whether the quorum service reports the other host as a member at now_ns. */
void core_seen_member(struct core_seen *s, bool member, uint64_t now_ns);
/*
 * Records that the other host has left the membership, and restarts the count of its silence. CPG
 * reports that earlier than the quorum service, which may wait for its device.
 */
void core_seen_left(struct core_seen *s, uint64_t now_ns);
/*
 * Records that the other host's vmtwind has joined the group (`there`) or left it. Call it at
 * startup too, if that vmtwind is absent.
 */
void core_seen_daemon(struct core_seen *s, bool there, uint64_t now_ns);
/*
 * Tracks since when a condition has held without a break. Sets *since_ns to 0 if `so` is false, and
 * to now_ns if `so` is true and *since_ns was 0.
 */
void core_seen_since(uint64_t *since_ns, bool so, uint64_t now_ns);

/* A gap this long between proofs counts as a break in quorum. Proofs come every second. */
#define CORE_PROOF_GAP_MS 3000
/* A vmtwind in the group that is silent this long counts as hung. It sends every second. */
#define CORE_HEARD_GAP_MS 5000
/* Nothing is confirmed if corosync's votes and timeouts were last read this long ago. */
#define CORE_VOTES_STALE_MS 15000

/* What this host knows of its own side having the vote. */
struct core_vote {
	uint64_t reported_ns; /* since when corosync has reported quorum without a break */
	/* the last own proof; and since when they have come without a gap */
	uint64_t proof_ns, proof_since_ns;
	uint64_t votes_ns; /* when votes and times were read last */
};

/* Records whether corosync reports quorum at now_ns. */
void core_vote_on_quorum(struct core_vote *v, bool quorate, uint64_t now_ns);
/* Records a proof of quorum, which this host sent through the cluster at sent_ns while quorate. */
void core_vote_proof(struct core_vote *v, uint64_t sent_ns);
/*
 * Records that corosync's votes and timeouts were read at now_ns. If they have changed, the time
 * with quorum starts again, because waiting under other values counts for nothing.
 */
void core_vote_read(struct core_vote *v, bool changed, uint64_t now_ns);
/*
 * Returns true if the last proof is younger than CORE_PROOF_GAP_MS, so nothing hangs on this host.
 */
bool core_vote_proved(const struct core_vote *v, uint64_t now_ns);
/*
 * Returns the time since which this side has had the vote without a break, both reported by
 * corosync and proved. The report alone is not enough, because a host that hung may have missed a
 * change. Returns 0 if it does not have the vote, or if the votes are unknown or stale.
 */
uint64_t core_vote_since(const struct core_vote *v, uint64_t now_ns);

/* The times in which this host itself was cut off. */
struct core_outage {
	uint64_t proof_ns; /* the last proof of quorum that the witnesses cover too */
	uint64_t ended_ns;
};

/*
 * Records a proof of quorum at proof_ns. If it comes gap_ms (vt_timing_outage_ms()) or more after
 * the previous one, it marks the end of an outage of this host.
 */
void core_outage_proof(struct core_outage *o, uint64_t proof_ns, uint32_t gap_ms);
/*
 * Returns when this host's last outage ended, if the other host `s` left before then and is still
 * missing, and 0 otherwise. That is the value of core_fence_facts.outage_ns.
 */
uint64_t core_outage_of(const struct core_outage *o, const struct core_seen *s);

/*
 * Returns the time since which the other host has been silent, because its vmtwind is out of the
 * group or hangs, or 0 if it is not silent. heard_ns is the time of its last message.
 */
uint64_t core_silent_since(const struct core_seen *s, uint64_t heard_ns, uint64_t now_ns);

/*
 * Returns true if an order to end a node, which has just arrived, is stale: it was given before the
 * two hosts were apart, and corosync has kept it over the break. `s` describes the other host,
 * which has given the order or is its target. The test relies on no order being given for
 * CORE_RETURN_GRACE_MS after a return.
 */
bool core_order_is_late(const struct core_seen *s, uint64_t now_ns);

/*
 * Returns true if the other host has obeyed the order, left the membership for that at ended_ns,
 * and has not been back since.
 */
bool core_seen_stays_ended(const struct core_seen *s, enum core_order order, uint64_t ended_ns);

enum core_fence_state {
	CORE_FENCE_WAITING,
	CORE_FENCE_ORDER, /* send the order to end itself, then ask again */
	CORE_FENCE_DONE,
	CORE_FENCE_REFUSED, /* final for this request; only a new one can succeed */
};

enum core_fence_why {
	CORE_WHY_SELF, /* refused */
	CORE_WHY_UNKNOWN_NODE,
	CORE_WHY_NO_WITNESS,
	CORE_WHY_LEASE_UNKNOWN,
	CORE_WHY_CAME_BACK,
	CORE_WHY_JUST_BACK,
	CORE_WHY_ORDER_FAILED,
	CORE_WHY_NO_QUORUM, /* waiting */
	CORE_WHY_NOT_REACHED,
	CORE_WHY_SILENCE,
	CORE_WHY_GRACE_PERIOD,
	CORE_WHY_HANGS,
	CORE_WHY_ORDERED,
	CORE_WHY_LEAVING,
	CORE_WHY_SILENT, /* done */
	CORE_WHY_OBEYED,
	CORE_WHY_STAYS_AWAY, /* done, of core_power_verdict */
	CORE_WHY_NO_GRACE_NEEDED,
	CORE_WHYS
};

struct core_fence_verdict {
	enum core_fence_state state;
	enum core_fence_why why;
	uint64_t left_ns; /* while waiting: the least time left, if nothing breaks */
};

#define CORE_LEASE_MAX_MS 600000    /* as vmtwin-unit(5) */
#define CORE_LEASE_DEFAULT_MS 30000 /* by which a host without units arms its watchdog */
/*
 * Returns how long another host's leases may last, in ms. That is longest_ms, the longest lease
 * that this host has or any node has reported. If longest_ms is 0, it is CORE_LEASE_DEFAULT_MS if
 * `reported` (that host has reported, even without units), and CORE_LEASE_MAX_MS otherwise.
 */
uint32_t core_fence_lease_ms(uint32_t longest_ms, bool reported);

/*
 * Returns the verdict on a fencing request at now_ns, with its reason: keep waiting, send the
 * order, done (the other host has certainly ended its VMs), or refused.
 */
struct core_fence_verdict core_fence_verdict(const struct core_fence_facts *f, uint64_t now_ns);
/*
 * Returns whether a power device may be used against the other host now: CORE_FENCE_DONE if it may,
 * and otherwise CORE_FENCE_WAITING or CORE_FENCE_REFUSED. Here "done" does not mean that anything
 * has ended.
 */
struct core_fence_verdict core_power_verdict(const struct core_fence_facts *f, uint64_t now_ns);
/*
 * Checks only the set-up. Returns CORE_WHYS if fencing can work, and otherwise the reason why no
 * request could succeed: CORE_WHY_NO_WITNESS or CORE_WHY_LEASE_UNKNOWN.
 */
enum core_fence_why core_fence_setup(const struct core_fence_facts *f);

#endif
