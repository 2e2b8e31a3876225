// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/segments/hashes.h"

#include <string.h>
#include <xxhash.h>

#include "base/data/buf.h"

#define MAGIC "vmtwhash"
#define FORMAT 1
#define HEAD_BYTES (8 + 4 + 5 * 8 + 4)
#define FILE_BYTES (3 * 8 + 4)
#define SEGMENT_BYTES (8 + 4 + SEGMENT_HASH_BYTES + 8 + 1)
#define SUM_BYTES 8

static void free_file(void *file)
{
	g_array_unref(((struct hashed_file *)file)->segments);
	g_free(file);
}

struct hashes *hashes_new(void)
{
	struct hashes *table = g_new0(struct hashes, 1);
	table->files = g_ptr_array_new_with_free_func(free_file);
	return table;
}

void hashes_free(struct hashes *table)
{
	if (table)
		g_ptr_array_unref(table->files);
	g_free(table);
}

struct hashed_file *hashes_add(struct hashes *table, uint64_t inode, uint64_t birth_ns,
			       uint64_t length)
{
	struct hashed_file *file = g_new(struct hashed_file, 1);
	*file = (struct hashed_file){inode, birth_ns, length,
				     g_array_new(false, false, sizeof(struct hashed_segment))};
	g_ptr_array_add(table->files, file);
	return file;
}

struct hashed_file *hashes_find(const struct hashes *table, uint64_t inode, uint64_t birth_ns)
{
	for (unsigned i = 0; i < table->files->len; i++) {
		struct hashed_file *file = table->files->pdata[i];
		if (file->inode == inode && file->birth_ns == birth_ns)
			return file;
	}
	return NULL;
}

unsigned hashed_file_seek(const struct hashed_file *file, uint64_t number)
{
	unsigned low = 0, high = file->segments->len;
	while (low < high) {
		unsigned middle = low + (high - low) / 2;
		if (hashed_file_at(file, middle)->segment.offset / STORE_SEGMENT < number)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

struct hashed_segment *hashed_file_find(const struct hashed_file *file, uint64_t number)
{
	if (!file)
		return NULL;
	unsigned index = hashed_file_seek(file, number);
	if (index == file->segments->len ||
	    hashed_file_at(file, index)->segment.offset / STORE_SEGMENT != number)
		return NULL;
	return hashed_file_at(file, index);
}

static void encode_file(struct vt_wbuf *w, const struct hashed_file *file)
{
	vt_put_u64(w, file->inode);
	vt_put_u64(w, file->birth_ns);
	vt_put_u64(w, file->length);
	vt_put_u32(w, file->segments->len);
	for (unsigned i = 0; i < file->segments->len; i++) {
		const struct hashed_segment *s = hashed_file_at(file, i);
		vt_put_u64(w, s->segment.offset);
		vt_put_u32(w, s->segment.length);
		vt_put_bytes(w, s->segment.hash, sizeof s->segment.hash);
		vt_put_u64(w, (uint64_t)s->time);
		vt_put_u8(w, s->has_strayed);
	}
}

uint8_t *hashes_encode(const struct hashes *table, size_t *len)
{
	struct vt_wbuf w;
	*len = HEAD_BYTES + SUM_BYTES;
	for (unsigned i = 0; i < table->files->len; i++) {
		const struct hashed_file *file = table->files->pdata[i];
		*len += FILE_BYTES + (size_t)file->segments->len * SEGMENT_BYTES;
	}
	uint8_t *bytes = g_malloc(*len);
	vt_wbuf_init(&w, bytes, *len);
	vt_put_bytes(&w, MAGIC, strlen(MAGIC));
	vt_put_u32(&w, FORMAT);
	vt_put_u64(&w, table->id);
	vt_put_u64(&w, table->former_id);
	vt_put_u64(&w, (uint64_t)table->time);
	vt_put_u64(&w, (uint64_t)table->saved);
	vt_put_u64(&w, (uint64_t)table->doubt);
	vt_put_u32(&w, table->files->len);
	for (unsigned i = 0; i < table->files->len; i++)
		encode_file(&w, table->files->pdata[i]);
	vt_put_u64(&w, XXH3_64bits(bytes, w.len));
	return bytes;
}

static bool decode_segment(struct vt_rbuf *r, struct hashed_file *file)
{
	struct hashed_segment s = {};
	s.segment.offset = vt_get_u64(r);
	s.segment.length = vt_get_u32(r);
	vt_get_bytes(r, s.segment.hash, sizeof s.segment.hash);
	s.time = (int64_t)vt_get_u64(r);
	s.has_strayed = vt_get_u8(r) != 0;
	if (r->failed || s.segment.offset >= file->length ||
	    s.segment.length > STORE_SEGMENT - s.segment.offset % STORE_SEGMENT ||
	    hashed_file_seek(file, s.segment.offset / STORE_SEGMENT) != file->segments->len)
		return false;
	g_array_append_val(file->segments, s);
	return true;
}

static bool decode_file(struct vt_rbuf *r, struct hashes *table)
{
	uint64_t inode = vt_get_u64(r), birth_ns = vt_get_u64(r), length = vt_get_u64(r);
	struct hashed_file *file = hashes_add(table, inode, birth_ns, length);
	for (uint32_t left = vt_get_u32(r); left > 0; left--)
		if (!decode_segment(r, file))
			return false;
	return !r->failed;
}

struct hashes *hashes_decode(const uint8_t *bytes, size_t len)
{
	struct vt_rbuf r;
	vt_rbuf_init(&r, bytes, len);
	const uint8_t *magic = vt_get_ref(&r, strlen(MAGIC));
	if (!magic || memcmp(magic, MAGIC, strlen(MAGIC)) != 0 || vt_get_u32(&r) != FORMAT)
		return NULL;
	struct hashes *table = hashes_new();
	table->id = vt_get_u64(&r);
	table->former_id = vt_get_u64(&r);
	table->time = (int64_t)vt_get_u64(&r);
	table->saved = (int64_t)vt_get_u64(&r);
	table->doubt = (int64_t)vt_get_u64(&r);
	bool sound = true;
	for (uint32_t left = vt_get_u32(&r); sound && left > 0; left--)
		sound = decode_file(&r, table);
	uint64_t sum = XXH3_64bits(bytes, r.pos);
	if (sound && vt_get_u64(&r) == sum && vt_rbuf_done(&r))
		return table;
	hashes_free(table);
	return NULL;
}
