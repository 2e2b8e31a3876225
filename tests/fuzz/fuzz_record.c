// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What the socket received, as the records of the data link: lengths, types and filling. The cipher
 * is left out: a record whose first byte is odd counts as genuine, so that the plaintext is
 * anything, too.
 */
#include "tests/fuzz/fuzz.h"

#include "protocol/link/record.c" // NOLINT(bugprone-suspicious-include): GnuTLS is stood in for

static struct tls_session *session;

int gnutls_record_get_state(gnutls_session_t s, unsigned read, gnutls_datum_t *mac,
			    gnutls_datum_t *iv, gnutls_datum_t *key, unsigned char seq[8])
{
	static unsigned char zeroes[TLS_NONCE];
	(void)s, (void)read, (void)mac;
	*iv = *key = (gnutls_datum_t){.data = zeroes, .size = sizeof zeroes};
	memset(seq, 0, 8);
	return 0;
}
int gnutls_record_set_state(gnutls_session_t s, unsigned read, const unsigned char seq[8])
{
	(void)s, (void)read, (void)seq;
	return 0;
}
gnutls_cipher_algorithm_t gnutls_cipher_get([[maybe_unused]] gnutls_session_t s)
{
	return GNUTLS_CIPHER_AES_128_GCM;
}
int tls_cipher_begin(struct tls_cipher *c, gnutls_cipher_algorithm_t algorithm,
		     const gnutls_datum_t *key)
{
	(void)c, (void)algorithm, (void)key;
	return 0;
}
void tls_cipher_end(struct tls_cipher *)
{
}
bool tls_cipher_has_key(const struct tls_cipher *)
{
	return true;
}
int tls_cipher_seal(const struct tls_cipher *c, const uint8_t nonce[TLS_NONCE], uint8_t *record,
		    const uint8_t *plain, size_t length, uint8_t last)
{
	(void)c, (void)nonce, (void)record, (void)plain, (void)length, (void)last;
	return GNUTLS_E_ENCRYPTION_FAILED; /* nothing is sent here */
}
bool tls_cipher_open(const struct tls_cipher *c, const uint8_t nonce[TLS_NONCE],
		     const uint8_t *record, size_t length, uint8_t *to)
{
	(void)c, (void)nonce;
	require(length > 0 &&
		record + TLS_HEAD + length + TLS_TAG <= session->in + session->in_len);
	memcpy(to, record + TLS_HEAD, length);
	return record[TLS_HEAD] & 1;
}
int gnutls_session_key_update(gnutls_session_t s, unsigned flags)
{
	(void)s, (void)flags;
	return 0;
}
int gnutls_alert_send_appropriate(gnutls_session_t s, int err)
{
	(void)s, (void)err;
	return 0;
}
/* Takes the record, as tls.c lets it, and finds it to be new keys, or wrong. */
ssize_t gnutls_record_recv(gnutls_session_t s, void *data, size_t size)
{
	(void)s, (void)data, (void)size;
	require(session->in_pos < session->in_len);
	bool good = session->in[session->in_len - 1] & 1;
	session->in_pos = session->in_len;
	session->dry = true;
	return good ? GNUTLS_E_AGAIN : GNUTLS_E_DECRYPTION_FAILED;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static uint8_t in[TLS_IN_SIZE];
	struct tls_session s = {.in = in};
	session = &s;
	require(tls_records_begin(&s) == 0);
	while (size > 1) {
		/* The first byte has how much comes at once, and how much is read at once. */
		size_t part = (size_t)data[0] * 8 + 1,
		       want = data[0] & 3 ? (size_t)data[0] * 16 + 1 : TLS_RECORD;
		uint8_t *to, *read = malloc(want);
		size_t room = tls_room(&s, &to);
		if (part > size - 1)
			part = size - 1;
		if (part > room)
			part = room;
		memcpy(to, data + 1, part);
		tls_received(&s, part);
		data += part + 1;
		size -= part + 1;
		ssize_t got;
		while ((got = tls_read(&s, read, want)) > 0)
			require((size_t)got <= want && s.in_pos <= s.in_len);
		free(read);
		require(s.in_pos <= s.in_len && s.in_len <= TLS_IN_SIZE);
		if (got != -EAGAIN)
			break;
		require(room > 0);
	}
	tls_records_end(&s);
	session = NULL;
	return 0;
}
