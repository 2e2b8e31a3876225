// SPDX-License-Identifier: GPL-2.0-or-later
#include "mirror/store/written.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "base/data/buf.h"
#include "base/data/hash.h"
#include "mirror/store/map.h"

#define MAGIC "vmtwwrit"
#define FORMAT 1
#define HEAD_BYTES (8 + 4 + 6 * 8 + 1 + 4)
#define FILE_BYTES (8 + 8 + 4)
#define SUM_BYTES 8
#define FILES_MAX 4096u
#define BITMAPS_MAX (STORE_WRITTEN_MAX - HEAD_BYTES - FILES_MAX * FILE_BYTES - SUM_BYTES)
#define BITMAP_STEP 256u /* bytes by which a bitmap grows: 8 GiB of its file */
#define TABLE_BITS 8

struct file {
	struct vt_hash_link link;
	struct file *next;
	uint64_t inode;
	uint64_t tail; /* all segments from this one on are in the set */
	uint32_t bytes;
	uint8_t *bitmap;
};

struct store_written {
	bool all;
	struct file *files;
	struct vt_hash by_inode;
	size_t bitmap_bytes; /* of all files */
};

struct store_written *store_written_new(void)
{
	struct store_written *set = calloc(1, sizeof *set);
	if (set && vt_hash_init(&set->by_inode, TABLE_BITS, NULL) == 0)
		return set;
	free(set);
	return NULL;
}

void store_written_free(struct store_written *set)
{
	if (!set)
		return;
	for (struct file *next, *f = set->files; f; f = next) {
		next = f->next;
		free(f->bitmap);
		free(f);
	}
	vt_hash_free(&set->by_inode);
	free(set);
}

static struct file *find(const struct store_written *set, uint64_t inode)
{
	VT_HASH_EACH (struct file, f, link, &set->by_inode, inode)
		if (f->inode == inode)
			return f;
	return NULL;
}

static struct file *find_or_add(struct store_written *set, uint64_t inode)
{
	struct file *f = find(set, inode);
	if (f || set->by_inode.count == FILES_MAX)
		return f;
	f = malloc(sizeof *f);
	if (!f)
		return NULL;
	*f = (struct file){.next = set->files, .inode = inode, .tail = UINT64_MAX};
	set->files = f;
	vt_hash_add(&set->by_inode, &f->link, inode);
	return f;
}

/* Returns true if the bitmap now has at least that many bytes. */
static bool grow(struct store_written *set, struct file *f, uint64_t bytes)
{
	if (bytes <= f->bytes)
		return true;
	if (bytes - f->bytes > BITMAPS_MAX - set->bitmap_bytes)
		return false;
	uint8_t *bitmap = realloc(f->bitmap, bytes);
	if (!bitmap)
		return false;
	memset(bitmap + f->bytes, 0, bytes - f->bytes);
	set->bitmap_bytes += bytes - f->bytes;
	f->bitmap = bitmap;
	f->bytes = (uint32_t)bytes;
	return true;
}

void store_written_add(void *ctx, uint64_t file, uint64_t start, uint64_t end)
{
	struct store_written *set = ctx;
	if (set->all || start >= end)
		return;
	struct file *f = NULL;
	if (file != 0)
		f = find_or_add(set, file);
	if (!f) {
		set->all = true;
		return;
	}
	uint64_t first = start / STORE_SEGMENT, last = (end - 1) / STORE_SEGMENT;
	if (end == STORE_MAP_TO_END || !grow(set, f, (last / 8 / BITMAP_STEP + 1) * BITMAP_STEP)) {
		f->tail = MIN(f->tail, first);
		return;
	}
	for (uint64_t segment = first; segment <= last; segment++)
		f->bitmap[segment / 8] |= (uint8_t)(1u << segment % 8);
}

bool store_written_has(const struct store_written *set, uint64_t file, uint64_t segment)
{
	const struct file *f = find(set, file);
	if (set->all || !f)
		return set->all;
	return segment >= f->tail ||
	       (segment / 8 < f->bytes && f->bitmap[segment / 8] & 1u << segment % 8);
}

uint8_t *store_written_encode(const struct store_written *set,
			      const struct store_written_head *head, size_t *len)
{
	struct vt_wbuf w;
	*len = HEAD_BYTES + set->by_inode.count * FILE_BYTES + set->bitmap_bytes + SUM_BYTES;
	uint8_t *bytes = malloc(*len);
	if (!bytes)
		return NULL;
	vt_wbuf_init(&w, bytes, *len);
	vt_put_bytes(&w, MAGIC, strlen(MAGIC));
	vt_put_u32(&w, FORMAT);
	vt_put_u64(&w, head->table);
	vt_put_u64(&w, head->next_table);
	vt_put_u64(&w, head->place);
	vt_put_u64(&w, head->map_base);
	vt_put_u64(&w, head->log[0]);
	vt_put_u64(&w, head->log[1]);
	vt_put_u8(&w, set->all);
	vt_put_u32(&w, (uint32_t)set->by_inode.count);
	for (const struct file *f = set->files; f; f = f->next) {
		vt_put_u64(&w, f->inode);
		vt_put_u64(&w, f->tail);
		vt_put_u32(&w, f->bytes);
		if (f->bytes > 0)
			vt_put_bytes(&w, f->bitmap, f->bytes);
	}
	vt_put_u64(&w, XXH3_64bits(bytes, w.len));
	return bytes;
}

static bool decode_file(struct store_written *set, struct vt_rbuf *r)
{
	uint64_t inode = vt_get_u64(r), tail = vt_get_u64(r);
	uint32_t bytes = vt_get_u32(r);
	if (r->failed || bytes > vt_rbuf_left(r) || find(set, inode))
		return false;
	struct file *f = find_or_add(set, inode);
	if (!f || !grow(set, f, bytes))
		return false;
	f->tail = tail;
	if (bytes > 0)
		vt_get_bytes(r, f->bitmap, bytes);
	return true;
}

struct store_written *store_written_decode(struct store_written_head *head, const uint8_t *bytes,
					   size_t len)
{
	struct vt_rbuf r;
	vt_rbuf_init(&r, bytes, len);
	const uint8_t *magic = vt_get_ref(&r, strlen(MAGIC));
	if (!magic || memcmp(magic, MAGIC, strlen(MAGIC)) != 0 || vt_get_u32(&r) != FORMAT)
		return NULL;
	struct store_written *set = store_written_new();
	if (!set)
		return NULL;
	head->table = vt_get_u64(&r);
	head->next_table = vt_get_u64(&r);
	head->place = vt_get_u64(&r);
	head->map_base = vt_get_u64(&r);
	head->log[0] = vt_get_u64(&r);
	head->log[1] = vt_get_u64(&r);
	set->all = vt_get_u8(&r) != 0;
	bool sound = true;
	for (uint32_t left = vt_get_u32(&r); sound && left > 0; left--)
		sound = decode_file(set, &r);
	uint64_t sum = XXH3_64bits(bytes, r.pos);
	if (sound && vt_get_u64(&r) == sum && !r.failed)
		return set;
	store_written_free(set);
	return NULL;
}
