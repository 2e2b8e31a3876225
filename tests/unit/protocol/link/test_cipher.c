// SPDX-License-Identifier: GPL-2.0-or-later
/* Sealed in place or from another buffer, a record has the bytes of one plain call of GnuTLS. */
#include "tests/unit/unit.h"

#include <gnutls/crypto.h>

#include "protocol/link/tls.h"

#define RECORD_MOST (TLS_HEAD + TLS_RECORD + TLS_TAIL)
#define GUARD 64 /* bytes behind a record or a plaintext: no sanitizer sees into the library */
/* Up to here each length is tried: it has code for up to 64 blocks at once. */
#define SMALL 1100

static const gnutls_cipher_algorithm_t algorithms[] = {GNUTLS_CIPHER_AES_128_GCM,
						       GNUTLS_CIPHER_CHACHA20_POLY1305};
static const uint8_t nonce[TLS_NONCE] = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12};
static uint8_t secret[32] = {7, 6, 5};
static uint8_t plain[TLS_RECORD + 1];

static gnutls_datum_t key_of(gnutls_cipher_algorithm_t algorithm)
{
	return (gnutls_datum_t){secret, (unsigned)gnutls_cipher_get_key_size(algorithm)};
}

static int fill(void **)
{
	for (size_t i = 0; i < sizeof plain; i++)
		plain[i] = (uint8_t)(i * 2654435761u >> 11);
	return 0;
}

static void blank(uint8_t record[RECORD_MOST + GUARD])
{
	static const uint8_t head[TLS_HEAD] = {23, 3, 3, 0x40, 0x11};
	memset(record, 0xa5, RECORD_MOST + GUARD);
	memcpy(record, head, sizeof head);
}

static void of_length(const struct tls_cipher *c, gnutls_aead_cipher_hd_t judge, size_t length)
{
	static uint8_t right[RECORD_MOST + GUARD], made[RECORD_MOST + GUARD];
	size_t sealed = length + TLS_TAIL;
	blank(right);
	assert_int_equal(gnutls_aead_cipher_encrypt(judge, nonce, TLS_NONCE, right, TLS_HEAD,
						    TLS_TAG, plain, length + 1, right + TLS_HEAD,
						    &sealed),
			 0);
	for (int in_place = 0; in_place < 2; in_place++) {
		blank(made);
		const uint8_t *data = plain;
		if (in_place)
			data = memcpy(made + TLS_HEAD, plain, length);
		assert_int_equal(tls_cipher_seal(c, nonce, made, data, length, plain[length]), 0);
		assert_memory_equal(made, right, TLS_HEAD + sealed + GUARD);
	}
	memset(made, 0xa5, sizeof made);
	assert_true(tls_cipher_open(c, nonce, right, length + 1, made));
	assert_memory_equal(made, plain, length + 1);
	assert_memory_equal(made + length + 1, right + TLS_HEAD + sealed, GUARD);
}

static void the_bytes_of_gnutls(void **)
{
	struct tls_cipher c = {};
	gnutls_aead_cipher_hd_t judge;
	for (size_t i = 0; i < sizeof algorithms / sizeof algorithms[0]; i++) {
		gnutls_datum_t key = key_of(algorithms[i]);
		assert_int_equal(tls_cipher_begin(&c, algorithms[i], &key), 0);
		assert_int_equal(gnutls_aead_cipher_init(&judge, algorithms[i], &key), 0);
		for (size_t length = 1; length < TLS_RECORD; length += length < SMALL ? 1 : 61)
			of_length(&c, judge, length);
		of_length(&c, judge, TLS_RECORD);
		gnutls_aead_cipher_deinit(judge);
	}
	assert_true(tls_cipher_has_key(&c));
	tls_cipher_end(&c);
	assert_false(tls_cipher_has_key(&c));
}

static void each_bit_counts(void **)
{
	enum { LENGTH = 300, SIZE = TLS_HEAD + LENGTH + TLS_TAIL };
	uint8_t record[SIZE] = {}, to[LENGTH + 1], other[TLS_NONCE] = {};
	struct tls_cipher c = {};
	for (size_t i = 0; i < sizeof algorithms / sizeof algorithms[0]; i++) {
		gnutls_datum_t key = key_of(algorithms[i]);
		assert_int_equal(tls_cipher_begin(&c, algorithms[i], &key), 0);
		assert_int_equal(tls_cipher_seal(&c, nonce, record, plain, LENGTH, 23), 0);
		for (unsigned bit = 0; bit < SIZE * 8; bit++) {
			record[bit / 8] ^= 1 << bit % 8;
			if (tls_cipher_open(&c, nonce, record, sizeof to, to))
				fail_msg("bit %u was altered, and it is not noticed", bit);
			record[bit / 8] ^= 1 << bit % 8;
		}
		assert_false(tls_cipher_open(&c, other, record, sizeof to, to));
		assert_true(tls_cipher_open(&c, nonce, record, sizeof to, to));
	}
	tls_cipher_end(&c);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(the_bytes_of_gnutls),
	    cmocka_unit_test(each_bit_counts),
	};
	return cmocka_run_group_tests(tests, fill, NULL);
}
