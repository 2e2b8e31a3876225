/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Bounds-checked cursors for encoding and decoding; all bytes of the wire and of the disk go
 * through them. Integers are little-endian. Errors are sticky: once a cursor has failed, writes do
 * nothing and reads return 0. So callers encode or decode a whole record and check `failed` once,
 * at the end.
 */
#ifndef VMTWIN_BASE_DATA_BUF_H
#define VMTWIN_BASE_DATA_BUF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct vt_wbuf {
	uint8_t *data; /* owned by the caller */
	size_t cap;
	size_t len;
	bool failed; /* something did not fit; data holds a useless prefix */
};

struct vt_rbuf {
	const uint8_t *data; /* owned by the caller */
	size_t len;
	size_t pos;
	bool failed; /* read past the end, or a length was out of bounds */
};

/* Initialises w to write into the cap bytes at data. */
void vt_wbuf_init(struct vt_wbuf *w, void *data, size_t cap);
/* These append an integer, or the n bytes at p. They set w->failed if that does not fit. */
void vt_put_u8(struct vt_wbuf *w, uint8_t v);
void vt_put_u16(struct vt_wbuf *w, uint16_t v);
void vt_put_u32(struct vt_wbuf *w, uint32_t v);
void vt_put_u64(struct vt_wbuf *w, uint64_t v);
void vt_put_bytes(struct vt_wbuf *w, const void *p, size_t n);
/*
 * Appends s as a u16 length and its bytes, without a terminator. Sets w->failed if it does not fit
 * or is longer than 65535 bytes.
 */
void vt_put_str(struct vt_wbuf *w, const char *s);

/* Initialises r to read the len bytes at data. */
void vt_rbuf_init(struct vt_rbuf *r, const void *data, size_t len);
/*
 * These consume an integer and return it. If too few bytes are left, they set r->failed and return
 * 0.
 */
uint8_t vt_get_u8(struct vt_rbuf *r);
uint16_t vt_get_u16(struct vt_rbuf *r);
uint32_t vt_get_u32(struct vt_rbuf *r);
uint64_t vt_get_u64(struct vt_rbuf *r);
/* Consumes n bytes and copies them to p. If fewer are left, sets r->failed and zeroes p. */
void vt_get_bytes(struct vt_rbuf *r, void *p, size_t n);
/*
 * Consumes n bytes and returns a pointer to them, valid as long as the buffer is. If fewer are
 * left, sets r->failed and returns NULL.
 */
const uint8_t *vt_get_ref(struct vt_rbuf *r, size_t n);
/*
 * Reads a string written by vt_put_str into out (always terminated). Fails if it does not fit in
 * cap with its terminator or holds a NUL byte.
 */
void vt_get_str(struct vt_rbuf *r, char *out, size_t cap);
/* Returns the number of unread bytes, or 0 if the cursor has failed. */
size_t vt_rbuf_left(const struct vt_rbuf *r);
/* Returns true if no read has failed and all bytes have been consumed. */
bool vt_rbuf_done(const struct vt_rbuf *r);

#endif
