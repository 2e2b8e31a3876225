// SPDX-License-Identifier: GPL-2.0-or-later
#include "protocol/wire/compare.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#define REPAIR_FORMAT 1

void compare_put_head(struct vt_wbuf *w, const struct compare_msg *m)
{
	vt_put_u64(w, m->token);
	vt_put_u32(w, (uint32_t)m->error);
	vt_put_u64(w, m->value);
}

int compare_get(struct compare_msg *m, const void *payload, size_t len)
{
	struct vt_rbuf r;
	vt_rbuf_init(&r, payload, len);
	m->token = vt_get_u64(&r);
	m->error = (int32_t)vt_get_u32(&r);
	m->value = vt_get_u64(&r);
	m->rest_len = (uint32_t)vt_rbuf_left(&r);
	m->rest = vt_get_ref(&r, m->rest_len);
	return vt_rbuf_done(&r) ? 0 : -EBADMSG;
}

void compare_put_entry(struct vt_wbuf *w, const struct compare_entry *e)
{
	vt_put_str(w, e->name);
	vt_put_u8(w, e->absent);
	vt_put_u64(w, e->file);
	vt_put_u32(w, e->mode);
	vt_put_u32(w, e->uid);
	vt_put_u32(w, e->gid);
	vt_put_u64(w, e->size);
	vt_put_u64(w, e->xattrs);
	vt_put_u64(w, e->target);
}

int compare_get_entry(struct compare_entry *e, struct vt_rbuf *r)
{
	vt_get_str(r, e->name, sizeof e->name);
	uint8_t absent = vt_get_u8(r);
	e->absent = absent != 0;
	e->file = vt_get_u64(r);
	e->mode = vt_get_u32(r);
	e->uid = vt_get_u32(r);
	e->gid = vt_get_u32(r);
	e->size = vt_get_u64(r);
	e->xattrs = vt_get_u64(r);
	e->target = vt_get_u64(r);
	if (r->failed || absent > 1 || (!metaop_name_ok(e->name) && strcmp(e->name, ".") != 0))
		return -EBADMSG;
	return 0;
}

uint8_t compare_differs(const struct compare_entry *mine, const struct compare_entry *theirs)
{
	uint8_t differs = 0;
	if (mine->file != theirs->file || (mine->mode & S_IFMT) != (theirs->mode & S_IFMT))
		return COMPARE_OTHER;
	/* A link's own mode means nothing. */
	if (!S_ISLNK(mine->mode) && mine->mode != theirs->mode)
		differs |= COMPARE_MODE;
	if (mine->uid != theirs->uid || mine->gid != theirs->gid)
		differs |= COMPARE_OWNER;
	if (mine->size != theirs->size)
		differs |= COMPARE_SIZE;
	if (mine->xattrs != theirs->xattrs)
		differs |= COMPARE_XATTRS;
	if (mine->target != theirs->target)
		differs |= COMPARE_TARGET;
	return differs;
}

int compare_get_aside(const struct compare_msg *m, char *run, char *name)
{
	struct vt_rbuf r;
	vt_rbuf_init(&r, m->rest, m->rest_len);
	vt_get_str(&r, run, METAOP_NAME_MAX + 1);
	vt_get_str(&r, name, METAOP_NAME_MAX + 1);
	bool ok = vt_rbuf_done(&r) && metaop_name_ok(run) && (!name[0] || metaop_name_ok(name));
	return ok && m->value > 0 && m->value <= UINT32_MAX ? 0 : -EBADMSG;
}

void compare_put_repair(struct vt_wbuf *w, const struct compare_repair *repair)
{
	vt_put_u8(w, REPAIR_FORMAT);
	vt_put_u64(w, repair->offset);
	vt_put_u32(w, repair->length);
	vt_put_u64(w, repair->old_sum);
	vt_put_u64(w, repair->new_sum);
	vt_put_str(w, repair->file);
}

int compare_get_repair(struct compare_repair *repair, struct vt_rbuf *r)
{
	uint8_t format = vt_get_u8(r);
	repair->offset = vt_get_u64(r);
	repair->length = vt_get_u32(r);
	repair->old_sum = vt_get_u64(r);
	repair->new_sum = vt_get_u64(r);
	vt_get_str(r, repair->file, sizeof repair->file);
	bool fits = repair->length <= COMPARE_REPAIR_LENGTH_MAX &&
		    repair->offset <= (uint64_t)INT64_MAX - repair->length;
	return !r->failed && format == REPAIR_FORMAT && fits ? 0 : -EBADMSG;
}

const uint8_t *compare_get_keep(const struct compare_msg *m, char *run,
				struct compare_repair *repair)
{
	struct vt_rbuf r;
	vt_rbuf_init(&r, m->rest, m->rest_len);
	vt_get_str(&r, run, METAOP_NAME_MAX + 1);
	if (compare_get_repair(repair, &r) < 0)
		return NULL;
	const uint8_t *bytes = vt_get_ref(&r, repair->length);
	bool ok = vt_rbuf_done(&r) && metaop_name_ok(run) && m->value > 0 && m->value <= UINT32_MAX;
	return ok ? bytes : NULL;
}
