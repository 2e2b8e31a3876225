/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The cipher of one direction of a TLS session. A record is TLS_HEAD bytes that are only
 * authenticated, its body, and TLS_TAG bytes. Private to the link.
 */
#ifndef VMTWIN_PROTOCOL_LINK_CIPHER_H
#define VMTWIN_PROTOCOL_LINK_CIPHER_H

#include <gnutls/gnutls.h>
#include <openssl/ossl_typ.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define TLS_HEAD 5   /* of a record: type, version, length */
#define TLS_TAG 16   /* bytes, of every cipher that the link offers */
#define TLS_NONCE 12 /* bytes, also of every cipher */

/* An AEAD cipher. One that is all zero has no key. */
struct tls_cipher {
	EVP_CIPHER_CTX *context;
};

/* Lets the library read its configuration now, so that no handshake waits for a disk. */
bool tls_cipher_load(void);
/*
 * Sets the algorithm and key, replacing earlier ones. Returns 0, or a GnuTLS error code, and the
 * cipher then has no key.
 */
int tls_cipher_begin(struct tls_cipher *c, gnutls_cipher_algorithm_t algorithm,
		     const gnutls_datum_t *key);
/* Frees the cipher's key, if it has one. */
void tls_cipher_end(struct tls_cipher *c);
/* Returns true if the cipher has a key from tls_cipher_begin(). */
bool tls_cipher_has_key(const struct tls_cipher *c);
/*
 * Encrypts data[length], followed by the byte `last`, into the record's body, and appends the tag.
 * The record's head must be filled in already. data lies either exactly where the body goes, or
 * outside the record. Returns 0, or a GnuTLS error code.
 */
int tls_cipher_seal(const struct tls_cipher *c, const uint8_t nonce[TLS_NONCE], uint8_t *record,
		    const uint8_t *data, size_t length, uint8_t last);
/*
 * Decrypts the record's body of `length` bytes into to[length]. Returns false if authentication
 * fails; `to` must then not be used.
 */
bool tls_cipher_open(const struct tls_cipher *c, const uint8_t nonce[TLS_NONCE],
		     const uint8_t *record, size_t length, uint8_t *to);

#endif
