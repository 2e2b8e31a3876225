/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The ciphers and groups of the link, as far as the system's crypto policy allows them. Private to
 * the link.
 */
#ifndef VMTWIN_PROTOCOL_LINK_POLICY_H
#define VMTWIN_PROTOCOL_LINK_POLICY_H

#include <gnutls/gnutls.h>

/* The advice to show if this host's policy allows no cipher, or none that the other host's does. */
#define TLS_POLICY_ADVICE                                                                    \
	"the crypto policies of both hosts must allow TLS 1.3, the same one of AES-128-GCM " \
	"and CHACHA20-POLY1305, and the same one of X25519, SECP256R1 and SECP384R1"

/*
 * Restricts the session to the link's algorithms that the system's policy allows. Returns 0,
 * -ENOTSUP if that leaves nothing to offer, or -ENOMEM.
 */
int tls_policy_apply(gnutls_session_t session);

#endif
