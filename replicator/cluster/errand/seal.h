/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Authentication of errands. corosync lets the group haclient send and read every message. So each
 * message ends with a seal (HMAC-SHA256) that only a reader of the cluster's key can compute, and a
 * request needs a ticket that is valid once (docs/reference/SECURITY.md).
 */
#ifndef VMTWIN_CLUSTER_ERRAND_SEAL_H
#define VMTWIN_CLUSTER_ERRAND_SEAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define ERRAND_KEY_BYTES 32
#define ERRAND_SEAL_BYTES 32
#define ERRAND_TICKETS 16 /* open at once; a further one replaces the oldest */

/*
 * Appends the seal of the sending node to the len bytes of packet, which must have room for
 * ERRAND_SEAL_BYTES more. Returns false if GnuTLS fails.
 */
bool errand_seal(const uint8_t key[ERRAND_KEY_BYTES], uint32_t node, uint8_t *packet, size_t len);
/*
 * Returns true if packet ends with that node's valid seal of the bytes before it. len includes the
 * seal.
 */
bool errand_is_sealed(const uint8_t key[ERRAND_KEY_BYTES], uint32_t node, const uint8_t *packet,
		      size_t len);

struct errand_tickets {
	uint64_t open[ERRAND_TICKETS]; /* 0: none */
	unsigned next;
};
/* Creates a random ticket, records it as open, and returns it. It is never 0. */
uint64_t errand_ticket_issue(struct errand_tickets *tickets);
/* Uses up a ticket. Returns true if it was open, which holds only once for each ticket. */
bool errand_ticket_redeem(struct errand_tickets *tickets, uint64_t ticket);

#endif
