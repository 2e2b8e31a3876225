// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/renames.h"

#include <errno.h>
#include <string.h>

void renames_put(struct vt_wbuf *w, const struct rename_note *note)
{
	vt_put_u8(w, note->exchanged ? 'x' : 'r');
	vt_put_bytes(w, note->from, strlen(note->from) + 1);
	vt_put_bytes(w, note->to, strlen(note->to) + 1);
}

static const char *get_path(struct vt_rbuf *r)
{
	size_t left = vt_rbuf_left(r);
	size_t length = left ? strnlen((const char *)r->data + r->pos, left) : 0;
	return (const char *)vt_get_ref(r, length + 1);
}

int renames_get(struct rename_note *note, struct vt_rbuf *r)
{
	uint8_t letter = vt_get_u8(r);
	note->exchanged = letter == 'x';
	note->from = get_path(r);
	note->to = get_path(r);
	return !r->failed && (letter == 'r' || letter == 'x') ? 0 : -EBADMSG;
}
