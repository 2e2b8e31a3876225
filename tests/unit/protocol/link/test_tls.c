// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * TLS renews its keys every 16.7 million records, and whenever an end wants it: nothing is lost
 * then. VT_RECORDS=N sends that many records instead of the few that a check has time for; without
 * forced renewals (VT_UPDATES=0) the ends make their own. A peer whose records are all made and
 * read by GnuTLS, as those of older releases, sees no difference.
 */
#include "tests/unit/unit.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/log.h"
#include "protocol/link/tls.h"

#define RECORDS 60000
#define BATCH 64 /* records in flight at once */

struct side {
	struct tls_creds creds;
	struct tls_session tls;
	uint64_t sent, got;
	uint8_t part[64]; /* of the record that is coming in */
	size_t part_len;
	bool plain_gnutls; /* an older release */
};

static bool any_identity(void *, [[maybe_unused]] const char *identity)
{
	return true;
}

/* What one side has to send is what the other one receives, all at once as from a socket. */
static void carry(struct side *from, struct side *to)
{
	struct iovec iov[8];
	uint8_t *at;
	size_t room = tls_room(&to->tls, &at), done = 0;
	assert_int_equal(room, TLS_IN_SIZE); /* all of the last load was taken */
	int n = tls_outgoing(&from->tls, iov, 8);
	for (int i = 0; i < n; i++) {
		size_t part = iov[i].iov_len < room - done ? iov[i].iov_len : room - done;
		memcpy(at + done, iov[i].iov_base, part);
		done += part;
	}
	tls_received(&to->tls, done);
	tls_sent(&from->tls, done);
}

static void send_record(struct side *s)
{
	uint64_t words[8];
	for (unsigned i = 0; i < 8; i++)
		words[i] = s->sent * 8 + i;
	s->sent++;
	if (s->plain_gnutls) {
		assert_int_equal(gnutls_record_send(s->tls.gnutls, words, sizeof words),
				 sizeof words);
		return;
	}
	tls_write(&s->tls, words, sizeof words);
	tls_flush(&s->tls);
	assert_false(s->tls.failed);
}

static ssize_t read_part(struct side *s, void *to, size_t n)
{
	ssize_t rc;
	if (!s->plain_gnutls)
		return tls_read(&s->tls, to, n);
	do {
		s->tls.dry = false;
		rc = gnutls_record_recv(s->tls.gnutls, to, n);
	} while (rc == GNUTLS_E_AGAIN && !s->tls.dry);
	s->tls.error = rc < 0 ? (int)rc : 0;
	return rc == GNUTLS_E_AGAIN ? -EAGAIN : rc;
}

static void renew(struct side *s, unsigned whose)
{
	if (s->plain_gnutls)
		assert_int_equal(gnutls_session_key_update(s->tls.gnutls, whose), 0);
	else
		tls_renew(&s->tls, whose);
	assert_false(s->tls.failed);
}

static void receive(struct side *s)
{
	for (;;) {
		ssize_t n = read_part(s, s->part + s->part_len, sizeof s->part - s->part_len);
		if (n == -EAGAIN)
			return;
		if (n < 0)
			fail_msg("after %llu records: %s", (unsigned long long)s->got,
				 gnutls_strerror(s->tls.error));
		s->part_len += (size_t)n;
		if (s->part_len < sizeof s->part)
			continue;
		uint64_t words[8];
		memcpy(words, s->part, sizeof words);
		for (unsigned i = 0; i < 8; i++)
			if (words[i] != s->got * 8 + i)
				fail_msg("record %llu is lost or altered",
					 (unsigned long long)s->got);
		s->got++;
		s->part_len = 0;
	}
}

static int open_side(struct side *s, bool server)
{
	static const uint8_t key[32] = {9};
	memset(s, 0, sizeof *s);
	assert_int_equal(tls_creds_init(&s->creds, server, key, "vm1"), 0);
	s->tls.identity_ok = any_identity;
	return tls_open(&s->tls, &s->creds);
}

static void shake_hands(struct side side[2])
{
	int done[2] = {-EAGAIN, -EAGAIN};
	for (int i = 0; i < 20 && (done[0] || done[1]); i++) {
		int at = i % 2 == 0; /* the client begins */
		if (done[at])
			done[at] = tls_handshake(&side[at].tls);
		carry(&side[at], &side[1 - at]);
	}
	assert_int_equal(done[0] | done[1], 0);
}

static void meet(struct side side[2])
{
	for (int i = 0; i < 2; i++)
		assert_int_equal(open_side(&side[i], i == 0), 0);
	shake_hands(side);
}

static void part(struct side side[2])
{
	for (int i = 0; i < 2; i++) {
		tls_close(&side[i].tls);
		tls_creds_free(&side[i].creds);
	}
}

static long from_environment(const char *name, long otherwise)
{
	const char *text = getenv(name);
	return text ? atol(text) : otherwise;
}

/* Records in batches from each side in `both`, with new keys in the middle of some batches. GnuTLS
 * takes 8 renewals a second. */
static void exchange(bool both, unsigned whose, int old)
{
	struct side side[2];
	uint64_t records = (uint64_t)from_environment("VT_RECORDS", RECORDS);
	uint64_t updates = (uint64_t)from_environment("VT_UPDATES", 3), updated = 0;
	meet(side);
	if (old >= 0)
		side[old].plain_gnutls = true;
	while (side[0].sent < records) {
		for (int i = 0; i < BATCH; i++) {
			send_record(&side[0]);
			if (both)
				send_record(&side[1]);
			if (updated < updates &&
			    side[0].sent > (updated + 1) * records / (updates + 1)) {
				renew(&side[updated % 2 && both], whose);
				updated++;
			}
		}
		for (int i = 0; i < 2; i++) {
			carry(&side[i], &side[1 - i]);
			receive(&side[1 - i]);
		}
	}
	for (int i = 0; i < 4; i++) { /* answers to the last renewal */
		carry(&side[i % 2], &side[1 - i % 2]);
		receive(&side[1 - i % 2]);
	}
	assert_int_equal(side[1].got, side[0].sent);
	assert_int_equal(side[0].got, side[1].sent);
	assert_int_equal(updated, updates);
	part(side);
}

static void one_direction(void **)
{
	exchange(false, 0, -1);
}

static void both_directions(void **)
{
	exchange(true, 0, -1);
}

static void the_other_end_renews_too(void **)
{
	exchange(true, GNUTLS_KU_PEER, -1);
}

static void with_an_older_release(void **)
{
	for (int old = 0; old < 2; old++) {
		exchange(true, 0, old);
		exchange(true, GNUTLS_KU_PEER, old);
	}
}

/* Sizes around those of a record, written and read in pieces that are others. */
static void any_size(void **)
{
	static const size_t sizes[] = {1, 16383, 16384, 16385, 32768, 100000};
	static uint8_t out[100000], in[100000];
	struct side side[2];
	for (size_t i = 0; i < sizeof out; i++)
		out[i] = (uint8_t)(i * 2654435761u >> 11);
	for (unsigned at = 0; at < 6 * 6; at++) {
		size_t write = sizes[at % 6], read = sizes[at / 6], got = 0;
		meet(side);
		side[1].plain_gnutls = at % 2;
		for (size_t done = 0, n; done < sizeof out; done += n) {
			n = sizeof out - done < write ? sizeof out - done : write;
			if (write > 1 || done < 20000)
				tls_write(&side[0].tls, out + done, n);
			else
				tls_write(&side[0].tls, out + done, n = sizeof out - done);
		}
		tls_flush_full(&side[0].tls);
		carry(&side[0], &side[1]);
		memset(in, 0, sizeof in);
		while (got < sizeof in) {
			size_t n = sizeof in - got < read ? sizeof in - got : read;
			ssize_t rc = read_part(&side[1], in + got, n);
			assert_true(rc > 0 && (size_t)rc <= n);
			got += (size_t)rc;
		}
		assert_memory_equal(in, out, sizeof in);
		assert_int_equal(read_part(&side[1], in, 1), -EAGAIN);
		part(side);
	}
}

/* Any bit of a record, of its length and of its tag counts, and so does its place. */
static void altered_records(void **)
{
	static const size_t bytes[] = {0, 1, 3, 4, 5, 40, 69, 70, 85};
	uint8_t words[64] = {1}, got[64];
	struct side side[2];
	for (unsigned i = 0; i < sizeof bytes / sizeof bytes[0]; i++) {
		meet(side);
		tls_write(&side[0].tls, words, sizeof words);
		tls_flush(&side[0].tls);
		assert_int_equal(side[0].tls.queued, 86);
		side[0].tls.tail->bytes[side[0].tls.tail->len - 86 + bytes[i]] ^= 1;
		for (int more = 0; more < 10; more++) /* than a longer record could ask for */
			send_record(&side[0]);
		carry(&side[0], &side[1]);
		ssize_t rc = tls_read(&side[1].tls, got, sizeof got);
		if (rc != -EPROTO || side[1].tls.error == 0)
			fail_msg("byte %zu altered: %zd", bytes[i], rc);
		part(side);
	}
	for (int again = 0; again < 2; again++) {
		meet(side);
		tls_write(&side[0].tls, words, sizeof words);
		tls_flush(&side[0].tls);
		if (!again) /* the record before it is lost */
			tls_sent(&side[0].tls, 86);
		else /* it comes twice */
			assert_int_equal(tls_queue(&side[0].tls, side[0].tls.tail->bytes, 86), 0);
		send_record(&side[0]);
		carry(&side[0], &side[1]);
		if (again)
			assert_int_equal(tls_read(&side[1].tls, got, sizeof got), 64);
		assert_int_equal(tls_read(&side[1].tls, got, sizeof got), -EPROTO);
		part(side);
	}
}

/* The peer hears why a session ends. */
static void alerts(void **)
{
	uint8_t words[64] = {1}, got[64];
	struct side side[2];
	for (int old = 0; old < 2; old++) {
		meet(side);
		tls_write(&side[0].tls, words, sizeof words);
		tls_flush(&side[0].tls);
		side[0].tls.tail->bytes[side[0].tls.tail->len - 1] ^= 1;
		carry(&side[0], &side[1]);
		assert_int_equal(tls_read(&side[1].tls, got, sizeof got), -EPROTO);
		tls_write(&side[1].tls, words, sizeof words);
		tls_alert(&side[1].tls);
		carry(&side[1], &side[0]);
		side[0].plain_gnutls = old;
		assert_int_equal(read_part(&side[0], got, sizeof got), 64);
		assert_true(read_part(&side[0], got, sizeof got) < 0);
		assert_int_equal(side[0].tls.error, GNUTLS_E_FATAL_ALERT_RECEIVED);
		assert_int_equal(gnutls_alert_get(side[0].tls.gnutls), GNUTLS_A_BAD_RECORD_MAC);
		part(side);
	}
}

/* GnuTLS reads its file when it is initialised. */
static void set_policy(const char *text)
{
	char path[] = "/tmp/vmtwin-policy-XXXXXX";
	static char kept[sizeof path];
	if (kept[0])
		unlink(kept);
	kept[0] = '\0';
	unsetenv("GNUTLS_SYSTEM_PRIORITY_FILE");
	if (text) {
		int fd = mkstemp(path);
		assert_int_equal(write(fd, text, strlen(text)), strlen(text));
		close(fd);
		memcpy(kept, path, sizeof path);
		setenv("GNUTLS_SYSTEM_PRIORITY_FILE", kept, 1);
	}
	gnutls_global_deinit();
	assert_int_equal(gnutls_global_init(), 0);
}

/* With a release before 0.3.0 at either end, which offers this whatever the policy says. */
static void agrees_on(gnutls_cipher_algorithm_t cipher, gnutls_group_t group)
{
	static const char older[] =
	    "NONE:+VERS-TLS1.3:+ECDHE-PSK:+DHE-PSK:+AES-128-GCM:+CHACHA20-POLY1305:+AEAD:+SHA256:"
	    "+GROUP-X25519:+GROUP-SECP256R1:+SIGN-ALL:+COMP-NULL";
	for (int old = 0; old < 2; old++) {
		struct side side[2];
		for (int i = 0; i < 2; i++)
			assert_int_equal(open_side(&side[i], i == 0), 0);
		assert_int_equal(gnutls_priority_set_direct(side[old].tls.gnutls, older, NULL), 0);
		shake_hands(side);
		assert_int_equal(gnutls_cipher_get(side[0].tls.gnutls), cipher);
		assert_int_equal(gnutls_group_get(side[0].tls.gnutls), group);
		send_record(&side[0]);
		carry(&side[0], &side[1]);
		receive(&side[1]);
		assert_int_equal(side[1].got, 1);
		part(side);
	}
}

static void is_forbidden(void)
{
	struct side s;
	assert_int_equal(open_side(&s, true), -ENOTSUP);
	tls_close(&s.tls);
	tls_creds_free(&s.creds);
}

static void the_systems_policy_is_followed(void **)
{
	set_policy("");
	agrees_on(GNUTLS_CIPHER_AES_128_GCM, GNUTLS_GROUP_X25519);
	set_policy("[priorities]\nSYSTEM=NORMAL:-AES-128-GCM\n");
	agrees_on(GNUTLS_CIPHER_CHACHA20_POLY1305, GNUTLS_GROUP_X25519);
	set_policy(
	    "[overrides]\ndefault-priority-string=NORMAL:-CHACHA20-POLY1305:-GROUP-X25519\n");
	agrees_on(GNUTLS_CIPHER_AES_128_GCM, GNUTLS_GROUP_SECP256R1);
	set_policy("[priorities]\nSYSTEM=NORMAL:-CIPHER-ALL:+AES-256-GCM\n");
	is_forbidden();
	set_policy("[priorities]\nSYSTEM=NORMAL:-VERS-TLS1.3\n");
	is_forbidden();
	/* The form that RHEL 9 has, with the ciphers of FUTURE. The last one: it outlasts its file.
	 */
	set_policy("[global]\noverride-mode=allowlist\n[overrides]\nsecure-hash=SHA256\n"
		   "secure-sig=RSA-PSS-SHA256\ntls-enabled-mac=AEAD\ntls-enabled-kx=ECDHE-RSA\n"
		   "enabled-version=TLS1.3\nenabled-curve=X25519\ntls-enabled-group=GROUP-X25519\n"
		   "tls-enabled-cipher=AES-256-GCM\ntls-enabled-cipher=CHACHA20-POLY1305\n"
		   "[priorities]\nSYSTEM=NONE\n");
	agrees_on(GNUTLS_CIPHER_CHACHA20_POLY1305, GNUTLS_GROUP_X25519);
	set_policy(NULL);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
	    cmocka_unit_test(one_direction),
	    cmocka_unit_test(both_directions),
	    cmocka_unit_test(the_other_end_renews_too),
	    cmocka_unit_test(with_an_older_release),
	    cmocka_unit_test(any_size),
	    cmocka_unit_test(altered_records),
	    cmocka_unit_test(alerts),
	    cmocka_unit_test(the_systems_policy_is_followed),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
