// SPDX-License-Identifier: GPL-2.0-or-later
/* The credentials, session setup and handshake of TLS. GnuTLS works on memory buffers here. */
#include "protocol/link/tls.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "protocol/link/policy.h"

/* ---- credentials ---- */

int tls_creds_init(struct tls_creds *creds, bool server, const uint8_t key[32],
		   const char *identity)
{
	*creds = (struct tls_creds){.server = server};
	int rc;
	if (server)
		rc = gnutls_psk_allocate_server_credentials(&creds->server_creds);
	else
		rc = gnutls_psk_allocate_client_credentials(&creds->client_creds);
	if (rc || !tls_cipher_load())
		return -ENOMEM;
	return tls_creds_rekey(creds, key, identity);
}

int tls_creds_rekey(struct tls_creds *creds, const uint8_t key[32], const char *identity)
{
	memcpy(creds->key, key, sizeof creds->key);
	if (creds->server)
		return 0; /* give_key() reads it at each handshake */
	gnutls_datum_t datum = {.data = creds->key, .size = sizeof creds->key};
	int rc = gnutls_psk_set_client_credentials(creds->client_creds, identity, &datum,
						   GNUTLS_PSK_KEY_RAW);
	return rc ? -ENOMEM : 0;
}

void tls_creds_free(struct tls_creds *creds)
{
	if (creds->server_creds)
		gnutls_psk_free_server_credentials(creds->server_creds);
	if (creds->client_creds)
		gnutls_psk_free_client_credentials(creds->client_creds);
	explicit_bzero(creds, sizeof *creds);
}

static int give_key(gnutls_session_t gnutls, const char *identity, gnutls_datum_t *key)
{
	struct tls_session *s = gnutls_session_get_ptr(gnutls);
	if (!s->identity_ok(s->ctx, identity))
		return -1;
	key->data = gnutls_malloc(sizeof s->creds->key);
	if (!key->data)
		return -1;
	key->size = sizeof s->creds->key;
	memcpy(key->data, s->creds->key, key->size);
	return 0;
}

/* ---- memory instead of a socket ---- */

static ssize_t pull(gnutls_transport_ptr_t ptr, void *data, size_t n)
{
	struct tls_session *s = ptr;
	size_t have = s->in_len - s->in_pos;
	if (have == 0) {
		s->dry = true;
		gnutls_transport_set_errno(s->gnutls, EAGAIN);
		return -1;
	}
	if (n > have)
		n = have;
	memcpy(data, s->in + s->in_pos, n);
	s->in_pos += n;
	return (ssize_t)n;
}

static int pull_ready(gnutls_transport_ptr_t ptr, [[maybe_unused]] unsigned ms)
{
	struct tls_session *s = ptr;
	return s->in_len > s->in_pos;
}

static ssize_t push(gnutls_transport_ptr_t ptr, const void *data, size_t n)
{
	struct tls_session *s = ptr;
	int rc = tls_queue(s, data, n);
	if (rc == 0)
		return (ssize_t)n;
	gnutls_transport_set_errno(s->gnutls, -rc);
	return -1;
}

/* ---- session ---- */

static int begin_session(struct tls_session *s, const struct tls_creds *creds)
{
	unsigned flags = GNUTLS_NONBLOCK | GNUTLS_NO_TICKETS | GNUTLS_NO_AUTO_SEND_TICKET |
			 (creds->server ? GNUTLS_SERVER : GNUTLS_CLIENT);
	s->creds = creds;
	if (gnutls_init(&s->gnutls, flags))
		return -ENOMEM;
	int rc = tls_policy_apply(s->gnutls);
	if (rc < 0)
		return rc;
	if (creds->server) {
		gnutls_psk_set_server_credentials_function(creds->server_creds, give_key);
		rc = gnutls_credentials_set(s->gnutls, GNUTLS_CRD_PSK, creds->server_creds);
	} else {
		rc = gnutls_credentials_set(s->gnutls, GNUTLS_CRD_PSK, creds->client_creds);
	}
	gnutls_session_set_ptr(s->gnutls, s);
	gnutls_handshake_set_timeout(s->gnutls, GNUTLS_INDEFINITE_TIMEOUT); /* the owner's timer */
	return rc ? -ENOMEM : 0;
}

int tls_open(struct tls_session *s, const struct tls_creds *creds)
{
	s->in = malloc(TLS_IN_SIZE);
	if (!s->in)
		return -ENOMEM;
	int rc = begin_session(s, creds);
	if (rc < 0)
		return rc;
	gnutls_transport_set_ptr(s->gnutls, s);
	gnutls_transport_set_pull_function(s->gnutls, pull);
	gnutls_transport_set_pull_timeout_function(s->gnutls, pull_ready);
	gnutls_transport_set_push_function(s->gnutls, push);
	return 0;
}

void tls_close(struct tls_session *s)
{
	if (s->gnutls)
		gnutls_deinit(s->gnutls);
	tls_records_end(s);
	free(s->in);
	*s = (struct tls_session){};
}

int tls_handshake(struct tls_session *s)
{
	int rc;
	do
		rc = gnutls_handshake(s->gnutls);
	while (rc == GNUTLS_E_INTERRUPTED || rc == GNUTLS_E_WARNING_ALERT_RECEIVED);
	if (rc == GNUTLS_E_AGAIN)
		return -EAGAIN;
	if (rc == 0)
		rc = tls_records_begin(s);
	s->error = rc;
	return rc ? -EPROTO : 0;
}
