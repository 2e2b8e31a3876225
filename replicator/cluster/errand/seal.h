/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Who may ask for an errand. corosync lets the group haclient send and read every message, so each
 * one ends with a seal that only a reader of the cluster's key can make, and a request needs a
 * ticket that counts once (docs/reference/SECURITY.md).
 */
#ifndef VMTWIN_CLUSTER_ERRAND_SEAL_H
#define VMTWIN_CLUSTER_ERRAND_SEAL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define ERRAND_KEY_BYTES 32
#define ERRAND_SEAL_BYTES 32
#define ERRAND_TICKETS 16 /* open at once; a further one replaces the oldest */

/* Writes the seal of the node that sends it behind the len bytes of packet. False: GnuTLS failed.
 */
bool errand_seal(const uint8_t key[ERRAND_KEY_BYTES], uint32_t node, uint8_t *packet, size_t len);
/* The last bytes of the len are that node's seal of the others. */
bool errand_is_sealed(const uint8_t key[ERRAND_KEY_BYTES], uint32_t node, const uint8_t *packet,
		      size_t len);

struct errand_tickets {
	uint64_t open[ERRAND_TICKETS]; /* 0: none */
	unsigned next;
};
uint64_t errand_ticket_give(struct errand_tickets *tickets);
/* True once for each ticket that was given. */
bool errand_ticket_take(struct errand_tickets *tickets, uint64_t ticket);

#endif
