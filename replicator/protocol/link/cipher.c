// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/link/cipher.h"

int tl_cipher_begin(struct tl_cipher *c, gnutls_cipher_algorithm_t algorithm,
		    const gnutls_datum_t *key)
{
	tl_cipher_end(c);
	return gnutls_aead_cipher_init(&c->aead, algorithm, key);
}

void tl_cipher_end(struct tl_cipher *c)
{
	if (c->aead)
		gnutls_aead_cipher_deinit(c->aead);
	*c = (struct tl_cipher){0};
}

bool tl_cipher_has_key(const struct tl_cipher *c)
{
	return c->aead != NULL;
}

int tl_cipher_seal(const struct tl_cipher *c, const uint8_t nonce[TL_NONCE], uint8_t *record,
		   const uint8_t *data, size_t length, uint8_t last)
{
	uint8_t *body = record + TL_HEAD;
	size_t sealed = length + 1 + TL_TAG;
	if (data == body) {
		body[length] = last;
		return gnutls_aead_cipher_encrypt(c->aead, nonce, TL_NONCE, record, TL_HEAD, TL_TAG,
						  body, length + 1, body, &sealed);
	}
	/* With the plaintext in two parts GnuTLS goes over it twice, but in pieces that stay in the
	 * cache: that costs less than copying it first. */
	const giovec_t head = {.iov_base = record, .iov_len = TL_HEAD};
	const giovec_t plain[] = {{.iov_base = (void *)data, .iov_len = length},
				  {.iov_base = &last, .iov_len = 1}};
	return gnutls_aead_cipher_encryptv(c->aead, nonce, TL_NONCE, &head, 1, TL_TAG, plain, 2,
					   body, &sealed);
}

bool tl_cipher_open(const struct tl_cipher *c, const uint8_t nonce[TL_NONCE], const uint8_t *record,
		    size_t length, uint8_t *to)
{
	return gnutls_aead_cipher_decrypt(c->aead, nonce, TL_NONCE, record, TL_HEAD, TL_TAG,
					  record + TL_HEAD, length + TL_TAG, to, &length) == 0;
}
