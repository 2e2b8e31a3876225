// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/errand/seal.h"

#include <gnutls/crypto.h>

#include "base/data/buf.h"
#include "base/log.h"

static bool compute(const uint8_t *key, uint32_t node, const uint8_t *packet, size_t len,
		    uint8_t *seal)
{
	gnutls_hmac_hd_t mac;
	struct vt_wbuf w;
	uint8_t sender[sizeof node];
	vt_wbuf_init(&w, sender, sizeof sender);
	vt_put_u32(&w, node);
	if (gnutls_hmac_init(&mac, GNUTLS_MAC_SHA256, key, ERRAND_KEY_BYTES) != 0)
		return false;
	bool done =
	    gnutls_hmac(mac, sender, sizeof sender) == 0 && gnutls_hmac(mac, packet, len) == 0;
	gnutls_hmac_deinit(mac, seal);
	return done;
}

bool errand_seal(const uint8_t key[ERRAND_KEY_BYTES], uint32_t node, uint8_t *packet, size_t len)
{
	return compute(key, node, packet, len, packet + len);
}

bool errand_is_sealed(const uint8_t key[ERRAND_KEY_BYTES], uint32_t node, const uint8_t *packet,
		      size_t len)
{
	uint8_t seal[ERRAND_SEAL_BYTES];
	return len >= sizeof seal && compute(key, node, packet, len - sizeof seal, seal) &&
	       gnutls_memcmp(seal, packet + len - sizeof seal, sizeof seal) == 0;
}

uint64_t errand_ticket_issue(struct errand_tickets *tickets)
{
	uint64_t ticket = vt_random_u64() | 1;
	tickets->open[tickets->next++ % ERRAND_TICKETS] = ticket;
	return ticket;
}

bool errand_ticket_redeem(struct errand_tickets *tickets, uint64_t ticket)
{
	for (unsigned i = 0; ticket && i < ERRAND_TICKETS; i++)
		if (tickets->open[i] == ticket) {
			tickets->open[i] = 0;
			return true;
		}
	return false;
}
