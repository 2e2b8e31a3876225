// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * GnuTLS makes the keys, but OpenSSL uses them: from release 3.1 on, its AES-GCM works on vectors
 * of 512 bits, and is more than twice as fast.
 */
#include "protocol/link/cipher.h"

#include <openssl/evp.h>

bool tls_cipher_load(void)
{
	return OPENSSL_init_crypto(OPENSSL_INIT_LOAD_CONFIG, NULL);
}

int tls_cipher_begin(struct tls_cipher *c, gnutls_cipher_algorithm_t algorithm,
		     const gnutls_datum_t *key)
{
	const EVP_CIPHER *cipher = EVP_get_cipherbyname(gnutls_cipher_get_name(algorithm));
	tls_cipher_end(c);
	if (!cipher || EVP_CIPHER_key_length(cipher) != (int)key->size)
		return GNUTLS_E_UNKNOWN_CIPHER_TYPE;
	c->context = EVP_CIPHER_CTX_new();
	if (c->context && EVP_EncryptInit_ex(c->context, cipher, NULL, key->data, NULL))
		return 0;
	tls_cipher_end(c);
	return GNUTLS_E_CRYPTO_INIT_FAILED;
}

void tls_cipher_end(struct tls_cipher *c)
{
	EVP_CIPHER_CTX_free(c->context);
	*c = (struct tls_cipher){};
}

bool tls_cipher_has_key(const struct tls_cipher *c)
{
	return c->context != NULL;
}

/* Both ciphers put out each byte at once. If `to` is NULL, the bytes are only authenticated. */
static bool feed(const struct tls_cipher *c, uint8_t *to, const uint8_t *from, size_t length)
{
	return EVP_CipherUpdate(c->context, to, &(int){0}, from, (int)length);
}

static bool begin_record(const struct tls_cipher *c, bool encrypts, const uint8_t nonce[TLS_NONCE],
			 const uint8_t *record)
{
	return EVP_CipherInit_ex(c->context, NULL, NULL, NULL, nonce, encrypts) &&
	       feed(c, NULL, record, TLS_HEAD);
}

int tls_cipher_seal(const struct tls_cipher *c, const uint8_t nonce[TLS_NONCE], uint8_t *record,
		    const uint8_t *data, size_t length, uint8_t last)
{
	uint8_t *body = record + TLS_HEAD, *tag = body + length + 1;
	bool sealed = begin_record(c, true, nonce, record) && feed(c, body, data, length) &&
		      feed(c, body + length, &last, 1) &&
		      EVP_CipherFinal_ex(c->context, tag, &(int){0}) &&
		      EVP_CIPHER_CTX_ctrl(c->context, EVP_CTRL_AEAD_GET_TAG, TLS_TAG, tag) > 0;
	return sealed ? 0 : GNUTLS_E_ENCRYPTION_FAILED;
}

bool tls_cipher_open(const struct tls_cipher *c, const uint8_t nonce[TLS_NONCE],
		     const uint8_t *record, size_t length, uint8_t *to)
{
	const uint8_t *body = record + TLS_HEAD;
	void *tag = (void *)(body + length);
	return begin_record(c, false, nonce, record) && feed(c, to, body, length) &&
	       EVP_CIPHER_CTX_ctrl(c->context, EVP_CTRL_AEAD_SET_TAG, TLS_TAG, tag) > 0 &&
	       EVP_CipherFinal_ex(c->context, to + length, &(int){0}) > 0;
}
