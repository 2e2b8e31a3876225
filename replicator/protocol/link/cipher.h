/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The cipher of one direction of a TLS session. A record is TL_HEAD bytes that are only
 * authenticated, its body, and TL_TAG bytes. Private to the link.
 */
#ifndef VMTWIN_PROTOCOL_LINK_CIPHER_H
#define VMTWIN_PROTOCOL_LINK_CIPHER_H

#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define TL_HEAD 5   /* of a record: type, version, length */
#define TL_TAG 16   /* bytes, of every cipher that the link offers */
#define TL_NONCE 12 /* the same */

/* Zeroed: it has no key. */
struct tl_cipher {
	gnutls_aead_cipher_hd_t aead;
};

/* Replaces its key. 0 or gnutls' code; it has none then. */
int tl_cipher_begin(struct tl_cipher *c, gnutls_cipher_algorithm_t algorithm,
		    const gnutls_datum_t *key);
void tl_cipher_end(struct tl_cipher *c);
bool tl_cipher_has_key(const struct tl_cipher *c);
/*
 * The record has its head, and gets body and tag. The plaintext is data[length] and then `last`.
 * data lies where the body goes, or outside of the record. 0 or gnutls' code.
 */
int tl_cipher_seal(const struct tl_cipher *c, const uint8_t nonce[TL_NONCE], uint8_t *record,
		   const uint8_t *data, size_t length, uint8_t last);
/* The body has `length` bytes, and so has `to`. False: it is not genuine, and `to` is not to be
 * used. */
bool tl_cipher_open(const struct tl_cipher *c, const uint8_t nonce[TL_NONCE], const uint8_t *record,
		    size_t length, uint8_t *to);

#endif
