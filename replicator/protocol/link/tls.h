/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * TLS 1.3 with a pre-shared key and (EC)DHE, over memory buffers. The caller puts in the bytes that
 * the socket has received, and takes out those that it must send; nothing here touches a socket.
 * Kernel TLS is never used. tls.c has keys, sessions and the handshake, record.c the data records,
 * and cipher.c their encryption. Private to the link.
 */
#ifndef VMTWIN_PROTOCOL_LINK_TLS_H
#define VMTWIN_PROTOCOL_LINK_TLS_H

#include <gnutls/gnutls.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>
#include <sys/uio.h>

#include "protocol/link/cipher.h"

#define TLS_RECORD 16384	 /* plaintext of one full record */
#define TLS_TAIL (1 + TLS_TAG)	 /* after it: the type of the plaintext, and the tag */
#define TLS_IN_SIZE (256u << 10) /* ciphertext of one receive */
/* Ciphertext waiting to be sent is kept in chunks of some full records. */
#define TLS_CHUNK ((size_t)16 * (TLS_HEAD + TLS_RECORD + TLS_TAIL))
#define TLS_SPARE_MAX 16	      /* empty chunks kept for the next burst */
#define TLS_OUT_MAX ((size_t)1 << 30) /* ciphertext waiting; more: the session fails (-ENOBUFS) */
#define TLS_IDENTITY_MAX 128

struct tls_chunk {
	struct tls_chunk *next;
	size_t len, pos; /* filled, sent */
	uint8_t bytes[TLS_CHUNK];
};

/* What protects the records of one direction. */
struct tls_keys {
	struct tls_cipher cipher;
	uint8_t iv[TLS_NONCE];
	uint64_t seq; /* of the next record */
};

/* Key and identity of one link, both roles; outlives its sessions. */
struct tls_creds {
	bool server;
	gnutls_psk_server_credentials_t server_creds;
	gnutls_psk_client_credentials_t client_creds;
	uint8_t key[32];
};

struct tls_session {
	gnutls_session_t gnutls;
	const struct tls_creds *creds;
	/* On the server: returns true to admit this identity, which is not authenticated yet. */
	bool (*identity_ok)(void *ctx, const char *identity);
	void *ctx;
	/* TLS_IN_SIZE bytes. The received ciphertext is in[in_pos..in_len); see tls_room(). */
	uint8_t *in;
	size_t in_pos, in_len;
	struct tls_chunk *head, *tail, *spare;
	unsigned spares;
	size_t queued; /* ciphertext bytes in chunks */
	size_t staged; /* plaintext bytes in the last chunk, behind its len: not yet a record */
	struct tls_keys outgoing, incoming;
	bool renew;	/* the peer wants new keys for what we send */
	uint8_t *plain; /* a record that was opened: plain[plain_pos..plain_len) is not read yet */
	size_t plain_pos, plain_len;
	int error;   /* gnutls' code of what went wrong, 0: none */
	bool failed; /* nothing more can be sent */
	bool dry;    /* GnuTLS has asked for more input than there is */
};

/*
 * Initializes the credentials of a server or a client with a copy of key. identity is what a client
 * presents, in clear on the wire. Returns 0 or -ENOMEM.
 */
int tls_creds_init(struct tls_creds *creds, bool server, const uint8_t key[32],
		   const char *identity);
/* Replaces the key and identity for future sessions. Returns 0 or -ENOMEM. */
int tls_creds_rekey(struct tls_creds *creds, const uint8_t key[32], const char *identity);
/* Frees the credentials, and wipes the key. */
void tls_creds_free(struct tls_creds *creds);

/*
 * Starts a session in s, which must be zeroed except for identity_ok and ctx. Returns 0, -ENOMEM,
 * or -ENOTSUP as tls_policy_apply() does. Call tls_close() in any case.
 */
int tls_open(struct tls_session *s, const struct tls_creds *creds);
/* Frees the session's buffers and keys, and zeroes s. Nothing is sent. */
void tls_close(struct tls_session *s);
/*
 * Advances the handshake. Returns 0 when it is complete, -EAGAIN if it needs more from the peer, or
 * -EPROTO with the cause in s->error.
 */
int tls_handshake(struct tls_session *s);
/*
 * Sets *at to where received ciphertext must be stored, and returns how many bytes fit. It moves
 * unread input, so only one receive may be in flight.
 */
size_t tls_room(struct tls_session *s, uint8_t **at);
/* Adds the n bytes that were stored at the place from tls_room() to the input. */
void tls_received(struct tls_session *s, size_t n);
/*
 * Decrypts up to n bytes into data. Returns their number (> 0), -EAGAIN if more input is needed,
 * -EPIPE if the peer has ended the session, or -EPROTO with the cause in s->error. All of data[n]
 * may be overwritten, also beyond the bytes returned.
 */
ssize_t tls_read(struct tls_session *s, void *data, size_t n);
/*
 * Queues n bytes: full records are encrypted at once, and the rest is staged until tls_flush(). An
 * error sets s->failed.
 */
void tls_write(struct tls_session *s, const void *data, size_t n);
/* Encrypts the staged bytes, if there are any, into a record. */
void tls_flush(struct tls_session *s);
/*
 * Encrypts the staged bytes into a record that is padded to full size. The reader does not see the
 * padding.
 */
void tls_flush_full(struct tls_session *s);
/*
 * Switches to new keys for sending. This happens automatically before a key reaches its limit.
 * whose is 0; tests pass GNUTLS_KU_PEER to ask the peer for new keys too, which ends the session if
 * both do it at once.
 */
void tls_renew(struct tls_session *s, unsigned whose);
/* Queues the alert that matches s->error, if there is one. Nothing can be written after it. */
void tls_alert(struct tls_session *s);
/* Points up to max entries of iov at the ciphertext to be sent. Returns how many it has filled. */
int tls_outgoing(struct tls_session *s, struct iovec *iov, int max);
/* Removes n bytes, which the socket has taken, from the front of the queue. */
void tls_sent(struct tls_session *s, size_t n);

/* record.c, for tls.c: */
/* Queues bytes for the socket as they are. Returns 0, -ENOBUFS beyond TLS_OUT_MAX, or -ENOMEM. */
int tls_queue(struct tls_session *s, const void *data, size_t n);
/* Takes over the keys from GnuTLS after the handshake. Returns 0, or a GnuTLS error code. */
int tls_records_begin(struct tls_session *s);
/* Frees the ciphers, the plaintext buffer and the queued output. */
void tls_records_end(struct tls_session *s);

#endif
