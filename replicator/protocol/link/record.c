// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Encrypts and decrypts the data records of a TLS 1.3 session (RFC 8446, 5.2). Records are built in
 * the buffer that the socket sends from, and decrypted straight to their destination; GnuTLS would
 * copy each byte three times. GnuTLS makes the keys, and still handles everything else: alerts, key
 * updates and invalid records. Before it does so, it is given the number of the next record.
 */
#include "protocol/link/tls.h"

#include <assert.h>
#include <endian.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

enum { TYPE_HANDSHAKE = 22, TYPE_DATA = 23 };
/* A handshake message during the session: type 24, length u24, update requested u8. */
#define KEY_UPDATE 24
#define KEY_UPDATE_SIZE 5
/* The largest plaintext of a record: data, its type, and zeroes as padding. */
#define PLAIN_MAX (TLS_RECORD + 1)
/* AES-GCM may protect 2^24.5 full records with one key (RFC 8446, 5.5). */
#define KEY_RECORDS ((1u << 24) - 2)

/* ---- what waits to be sent ---- */

static struct tls_chunk *add_chunk(struct tls_session *s)
{
	struct tls_chunk *c = s->spare;
	if (c) {
		s->spare = c->next;
		s->spares--;
	} else {
		c = malloc(sizeof *c);
	}
	if (!c)
		return NULL;
	c->next = NULL;
	c->len = c->pos = 0;
	if (s->tail)
		s->tail->next = c;
	else
		s->head = c;
	s->tail = c;
	return c;
}

int tls_queue(struct tls_session *s, const void *data, size_t n)
{
	size_t done = 0;
	assert(s->staged == 0); /* it would lie where these bytes go */
	if (s->queued + n > TLS_OUT_MAX)
		return -ENOBUFS;
	while (done < n) {
		struct tls_chunk *c = s->tail;
		if (!c || c->len == TLS_CHUNK)
			c = add_chunk(s);
		if (!c)
			return -ENOMEM;
		size_t part = n - done < TLS_CHUNK - c->len ? n - done : TLS_CHUNK - c->len;
		memcpy(c->bytes + c->len, (const uint8_t *)data + done, part);
		c->len += part;
		done += part;
	}
	s->queued += n;
	return 0;
}

int tls_outgoing(struct tls_session *s, struct iovec *iov, int max)
{
	int n = 0;
	for (struct tls_chunk *c = s->head; c && n < max; c = c->next) {
		if (c->len == c->pos)
			continue;
		iov[n++] =
		    (struct iovec){.iov_base = c->bytes + c->pos, .iov_len = c->len - c->pos};
	}
	return n;
}

void tls_sent(struct tls_session *s, size_t n)
{
	s->queued -= n;
	while (n > 0) {
		struct tls_chunk *c = s->head;
		size_t part = n < c->len - c->pos ? n : c->len - c->pos;
		c->pos += part;
		n -= part;
		if (c->pos < c->len)
			return;
		if (c == s->tail) {
			if (s->staged == 0) /* empty now; used again from its start */
				c->len = c->pos = 0;
			return;
		}
		s->head = c->next;
		if (s->spares < TLS_SPARE_MAX) {
			c->next = s->spare;
			s->spare = c;
			s->spares++;
		} else {
			free(c);
		}
	}
}

static void free_chunks(struct tls_chunk *c)
{
	while (c) {
		struct tls_chunk *next = c->next;
		free(c);
		c = next;
	}
}

/* Records an error after which nothing more can be sent. */
static void fail(struct tls_session *s, int error)
{
	s->error = error;
	s->failed = true;
	s->staged = 0;
}

/* ---- keys ---- */

static int take_keys(struct tls_session *s, struct tls_keys *keys)
{
	gnutls_datum_t iv, key;
	uint64_t seq;
	int rc = gnutls_record_get_state(s->gnutls, keys == &s->incoming, NULL, &iv, &key,
					 (unsigned char *)&seq);
	if (rc == 0 && iv.size != TLS_NONCE)
		rc = GNUTLS_E_INTERNAL_ERROR;
	if (rc)
		return rc;
	memcpy(keys->iv, iv.data, TLS_NONCE);
	keys->seq = be64toh(seq);
	return tls_cipher_begin(&keys->cipher, gnutls_cipher_get(s->gnutls), &key);
}

/*
 * Gives GnuTLS the current record numbers, because it has not seen the records that were handled
 * here. A number that is used twice would give the key away.
 */
static void lend_keys(struct tls_session *s)
{
	tls_flush(s); /* the staged record takes a number too */
	uint64_t out = htobe64(s->outgoing.seq), in = htobe64(s->incoming.seq);
	int rc = gnutls_record_set_state(s->gnutls, 0, (const unsigned char *)&out);
	if (rc == 0)
		rc = gnutls_record_set_state(s->gnutls, 1, (const unsigned char *)&in);
	if (rc)
		fail(s, rc);
}

static int take_back(struct tls_session *s)
{
	int rc = take_keys(s, &s->outgoing);
	if (rc)
		return rc;
	return take_keys(s, &s->incoming);
}

static void make_nonce(const struct tls_keys *keys, uint8_t nonce[TLS_NONCE])
{
	uint64_t seq = htobe64(keys->seq);
	uint8_t bytes[sizeof seq];
	memcpy(bytes, &seq, sizeof seq);
	memcpy(nonce, keys->iv, TLS_NONCE);
	for (size_t i = 0; i < sizeof seq; i++)
		nonce[TLS_NONCE - sizeof seq + i] ^= bytes[i];
}

int tls_records_begin(struct tls_session *s)
{
	s->plain = malloc(PLAIN_MAX);
	if (!s->plain)
		return GNUTLS_E_MEMORY_ERROR;
	return take_back(s);
}

void tls_records_end(struct tls_session *s)
{
	tls_cipher_end(&s->outgoing.cipher);
	tls_cipher_end(&s->incoming.cipher);
	if (s->plain)
		explicit_bzero(s->plain, PLAIN_MAX);
	free(s->plain);
	free_chunks(s->head);
	free_chunks(s->spare);
}

/* ---- out ---- */

/*
 * Returns where the next bytes of the current record go, or NULL if a new record is needed and
 * there is no memory for it.
 */
static uint8_t *stage(struct tls_session *s)
{
	if (s->staged == 0 && s->renew)
		tls_renew(s, 0);
	struct tls_chunk *c = s->tail;
	if (s->staged == 0 && (!c || TLS_CHUNK - c->len < TLS_HEAD + TLS_RECORD + TLS_TAIL))
		c = add_chunk(s);
	return c ? c->bytes + c->len + TLS_HEAD + s->staged : NULL;
}

/*
 * Encrypts and completes the current record. Its data is staged in place, or is in the caller's
 * buffer.
 */
static void seal(struct tls_session *s, const uint8_t *data, size_t length, uint8_t last)
{
	uint8_t nonce[TLS_NONCE], *record = s->tail->bytes + s->tail->len;
	size_t sealed = length + TLS_TAIL;
	record[0] = TYPE_DATA;
	record[1] = record[2] = 3; /* TLS 1.2, as far as others on the way can see */
	record[3] = (uint8_t)(sealed >> 8);
	record[4] = (uint8_t)sealed;
	make_nonce(&s->outgoing, nonce);
	int rc = tls_cipher_seal(&s->outgoing.cipher, nonce, record, data, length, last);
	if (rc == 0 && s->queued > TLS_OUT_MAX)
		rc = GNUTLS_E_PUSH_ERROR;
	if (rc) {
		fail(s, rc);
		return;
	}
	s->tail->len += TLS_HEAD + sealed;
	s->queued += TLS_HEAD + sealed;
	s->staged = 0;
	if (++s->outgoing.seq >= KEY_RECORDS)
		s->renew = true;
}

/* Makes a record of the staged bytes and their type, with `size` - s->staged zeroes as padding. */
static void flush(struct tls_session *s, size_t size)
{
	if (s->staged == 0 || s->failed)
		return;
	uint8_t *plain = s->tail->bytes + s->tail->len + TLS_HEAD;
	plain[s->staged] = TYPE_DATA;
	memset(plain + s->staged + 1, 0, size - s->staged);
	seal(s, plain, size, plain[size]);
}

void tls_flush(struct tls_session *s)
{
	flush(s, s->staged);
}

void tls_flush_full(struct tls_session *s)
{
	flush(s, TLS_RECORD);
}

void tls_write(struct tls_session *s, const void *data, size_t n)
{
	const uint8_t *from = data;
	while (n > 0 && !s->failed) {
		size_t part = n < TLS_RECORD - s->staged ? n : TLS_RECORD - s->staged;
		uint8_t *to = stage(s);
		if (s->failed)
			return;
		if (!to) {
			fail(s, GNUTLS_E_MEMORY_ERROR);
			return;
		}
		if (part == TLS_RECORD) {
			seal(s, from, TLS_RECORD, TYPE_DATA);
		} else {
			memcpy(to, from, part);
			s->staged += part;
		}
		from += part;
		n -= part;
		if (s->staged == TLS_RECORD)
			tls_flush(s);
	}
}

void tls_renew(struct tls_session *s, unsigned whose)
{
	s->renew = false;
	lend_keys(s);
	if (s->failed)
		return;
	int rc = gnutls_session_key_update(s->gnutls, whose);
	if (rc == 0)
		rc = take_back(s);
	if (rc)
		fail(s, rc);
}

void tls_alert(struct tls_session *s)
{
	if (!s->error || s->failed)
		return;
	int error = s->error;
	if (tls_cipher_has_key(&s->outgoing.cipher))
		lend_keys(s);
	if (!s->failed)
		gnutls_alert_send_appropriate(s->gnutls, error);
	s->error = error;
	s->failed = true; /* nothing may follow it */
}

/* ---- in ---- */

size_t tls_room(struct tls_session *s, uint8_t **at)
{
	size_t rest = s->in_len - s->in_pos;
	memmove(s->in, s->in + s->in_pos, rest);
	s->in_pos = 0;
	s->in_len = rest;
	*at = s->in + rest;
	return TLS_IN_SIZE - rest;
}

void tls_received(struct tls_session *s, size_t n)
{
	s->in_len += n;
}

/*
 * Returns the size of the first received record, -EAGAIN if it is incomplete, or -EPROTO if it is
 * too long.
 */
static ssize_t next_record(const struct tls_session *s)
{
	const uint8_t *in = s->in + s->in_pos;
	size_t have = s->in_len - s->in_pos;
	if (have < TLS_HEAD)
		return -EAGAIN;
	size_t size = TLS_HEAD + ((size_t)in[3] << 8 | in[4]);
	if (size > TLS_HEAD + PLAIN_MAX + TLS_TAG)
		return -EPROTO;
	return have < size ? -EAGAIN : (ssize_t)size;
}

/*
 * Decrypts the first received record into `to`. Returns the length of its data, or -1 if GnuTLS
 * must handle the record.
 */
static ssize_t open_record(struct tls_session *s, size_t size, uint8_t *to)
{
	struct tls_keys *keys = &s->incoming;
	const uint8_t *record = s->in + s->in_pos;
	uint8_t nonce[TLS_NONCE];
	if (record[0] != TYPE_DATA || size <= TLS_HEAD + TLS_TAG)
		return -1;
	size_t length = size - TLS_HEAD - TLS_TAG;
	make_nonce(keys, nonce);
	if (!tls_cipher_open(&keys->cipher, nonce, record, length, to))
		return -1;
	while (length > 0 && to[length - 1] == 0) /* skip the padding */
		length--;
	if (length == 0 || to[length - 1] != TYPE_DATA) {
		bool message = length == KEY_UPDATE_SIZE + 1 && to[length - 1] == TYPE_HANDSHAKE;
		if (message && to[0] == KEY_UPDATE && to[KEY_UPDATE_SIZE - 1] == 1)
			s->renew = true;
		return -1;
	}
	keys->seq++;
	s->in_pos += size;
	return (ssize_t)length - 1;
}

/*
 * Passes this record, and nothing behind it, to GnuTLS. Returns 0 if it held no data and was
 * handled, -EPIPE if the peer has ended the session, or -EPROTO.
 */
static int hand_over(struct tls_session *s, size_t size)
{
	size_t in_len = s->in_len, end = s->in_pos + size;
	uint8_t byte;
	ssize_t rc;
	lend_keys(s);
	s->in_len = end;
	do {
		s->dry = false;
		rc = gnutls_record_recv(s->gnutls, &byte, sizeof byte);
	} while (rc == GNUTLS_E_INTERRUPTED || rc == GNUTLS_E_WARNING_ALERT_RECEIVED ||
		 (rc == GNUTLS_E_AGAIN && !s->dry));
	s->in_len = in_len;
	if (rc == 0)
		return -EPIPE;
	if (rc == GNUTLS_E_AGAIN && s->in_pos == end)
		rc = take_back(s);
	else if (rc > 0 || rc == GNUTLS_E_AGAIN)
		rc = GNUTLS_E_UNEXPECTED_PACKET; /* data that could not be opened here */
	s->error = (int)rc;
	return rc ? -EPROTO : 0;
}

static ssize_t read_plain(struct tls_session *s, void *data, size_t n)
{
	size_t have = s->plain_len - s->plain_pos;
	if (n > have)
		n = have;
	memcpy(data, s->plain + s->plain_pos, n);
	s->plain_pos += n;
	return (ssize_t)n;
}

ssize_t tls_read(struct tls_session *s, void *data, size_t n)
{
	while (s->plain_pos == s->plain_len) {
		ssize_t size = next_record(s);
		if (size == -EPROTO)
			s->error = GNUTLS_E_RECORD_OVERFLOW;
		if (size < 0)
			return size;
		/* The plaintext is longer than the data, by its type and its padding. */
		bool fits = (size_t)size <= TLS_HEAD + TLS_TAG + n;
		ssize_t got = open_record(s, (size_t)size, fits ? data : s->plain);
		if (got > 0 && fits)
			return got;
		if (got < 0) {
			int rc = hand_over(s, (size_t)size);
			if (rc < 0)
				return rc;
		}
		s->plain_pos = 0;
		s->plain_len = got > 0 ? (size_t)got : 0;
	}
	return read_plain(s, data, n);
}
