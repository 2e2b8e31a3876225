// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/errand/secret.h"

#include <glib.h>
#include <gnutls/crypto.h>
#include <string.h>

#include "protocol/link/link.h"

/* An encrypted text is the base64 of a random nonce, the bytes, and their tag. */
#define NONCE_BYTES 12
#define TAG_BYTES 16

static bool open_cipher(gnutls_aead_cipher_hd_t *cipher, const char *authkey)
{
	uint8_t key[32];
	return link_derive_key(key, authkey, (const uint8_t *)"vmtwin secrets 1", NULL) == 0 &&
	       gnutls_aead_cipher_init(cipher, GNUTLS_CIPHER_AES_256_GCM,
				       &(gnutls_datum_t){key, sizeof key}) == 0;
}

char *errand_encrypt(const char *authkey, const char *plain)
{
	gnutls_aead_cipher_hd_t cipher;
	size_t length = strlen(plain) + TAG_BYTES;
	g_autofree uint8_t *bytes = g_malloc(NONCE_BYTES + length);
	if (gnutls_rnd(GNUTLS_RND_NONCE, bytes, NONCE_BYTES) != 0 || !open_cipher(&cipher, authkey))
		return NULL;
	int rc = gnutls_aead_cipher_encrypt(cipher, bytes, NONCE_BYTES, NULL, 0, TAG_BYTES, plain,
					    strlen(plain), bytes + NONCE_BYTES, &length);
	gnutls_aead_cipher_deinit(cipher);
	if (rc != 0)
		return NULL;
	return g_base64_encode(bytes, NONCE_BYTES + length);
}

char *errand_decrypt(const char *authkey, const char *encrypted)
{
	gnutls_aead_cipher_hd_t cipher;
	size_t length;
	g_autofree uint8_t *bytes = g_base64_decode(encrypted, &length);
	if (length < NONCE_BYTES + TAG_BYTES || !open_cipher(&cipher, authkey))
		return NULL;
	g_autofree char *plain = g_malloc0(length);
	int rc =
	    gnutls_aead_cipher_decrypt(cipher, bytes, NONCE_BYTES, NULL, 0, TAG_BYTES,
				       bytes + NONCE_BYTES, length - NONCE_BYTES, plain, &length);
	gnutls_aead_cipher_deinit(cipher);
	if (rc != 0)
		return NULL;
	return g_steal_pointer(&plain);
}
