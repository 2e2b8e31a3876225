// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/link/cipher.h"

int tls_cipher_begin(struct tls_cipher *c, gnutls_cipher_algorithm_t algorithm,
		     const gnutls_datum_t *key)
{
	tls_cipher_end(c);
	return gnutls_aead_cipher_init(&c->aead, algorithm, key);
}

void tls_cipher_end(struct tls_cipher *c)
{
	if (c->aead)
		gnutls_aead_cipher_deinit(c->aead);
	*c = (struct tls_cipher){};
}

bool tls_cipher_has_key(const struct tls_cipher *c)
{
	return c->aead != NULL;
}

int tls_cipher_seal(const struct tls_cipher *c, const uint8_t nonce[TLS_NONCE], uint8_t *record,
		    const uint8_t *data, size_t length, uint8_t last)
{
	uint8_t *body = record + TLS_HEAD;
	size_t sealed = length + 1 + TLS_TAG;
	if (data == body) {
		body[length] = last;
		return gnutls_aead_cipher_encrypt(c->aead, nonce, TLS_NONCE, record, TLS_HEAD,
						  TLS_TAG, body, length + 1, body, &sealed);
	}
	/*
	 * With the plaintext in two parts, GnuTLS makes two passes over it, but in pieces that stay
	 * in the cache. That costs less than copying it first.
	 */
	const giovec_t head = {.iov_base = record, .iov_len = TLS_HEAD};
	const giovec_t plain[] = {{.iov_base = (void *)data, .iov_len = length},
				  {.iov_base = &last, .iov_len = 1}};
	return gnutls_aead_cipher_encryptv(c->aead, nonce, TLS_NONCE, &head, 1, TLS_TAG, plain, 2,
					   body, &sealed);
}

bool tls_cipher_open(const struct tls_cipher *c, const uint8_t nonce[TLS_NONCE],
		     const uint8_t *record, size_t length, uint8_t *to)
{
	return gnutls_aead_cipher_decrypt(c->aead, nonce, TLS_NONCE, record, TLS_HEAD, TLS_TAG,
					  record + TLS_HEAD, length + TLS_TAG, to, &length) == 0;
}
