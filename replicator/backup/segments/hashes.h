/* SPDX-License-Identifier: GPL-2.0-or-later */
/* This host's table of the hashes of a unit's segments, and its bytes. It is pure. */
#ifndef VMTWIN_BACKUP_SEGMENTS_HASHES_H
#define VMTWIN_BACKUP_SEGMENTS_HASHES_H

#include "backup/segments/segment.h"

#define HASHES_FILE "meta/hashes" /* in the store */

struct hashed_segment {
	struct segment segment;
	int64_t time;	  /* the moment of the view in which it was hashed last */
	bool has_strayed; /* its content has changed without a write, and was not written since */
	bool is_new;	  /* only in memory: the running hashing has read it */
};

struct hashed_file {
	uint64_t inode, birth_ns, length;
	GArray *segments; /* of struct hashed_segment, by offset. A hole has none */
};

struct hashes {
	uint64_t id;
	uint64_t former_id; /* the table that the mirror's written segments then belonged to */
	int64_t time;	    /* the moment of its view */
	int64_t saved;	    /* the moment of the last backup that this host has made; or 0 */
	int64_t doubt;	    /* the last doubt for which all was hashed again; see hashing.h */
	GPtrArray *files;   /* of struct hashed_file */
};

/* Returns an empty table. */
struct hashes *hashes_new(void);
void hashes_free(struct hashes *table);

/* Adds a file without segments, and returns it. It belongs to the table. */
struct hashed_file *hashes_add(struct hashes *table, uint64_t inode, uint64_t birth_ns,
			       uint64_t length);
/* Returns the table's file with this identity, or NULL. */
struct hashed_file *hashes_find(const struct hashes *table, uint64_t inode, uint64_t birth_ns);
/* Returns the index of the file's first segment that has this number or a higher one. */
unsigned hashed_file_seek(const struct hashed_file *file, uint64_t number);
/* Returns the file's segment with this number, or NULL if that is a hole or `file` is NULL. */
struct hashed_segment *hashed_file_find(const struct hashed_file *file, uint64_t number);
static inline struct hashed_segment *hashed_file_at(const struct hashed_file *file, unsigned index)
{
	return &g_array_index(file->segments, struct hashed_segment, index);
}

/* Returns the *len bytes of the table, for g_free(). */
uint8_t *hashes_encode(const struct hashes *table, size_t *len);
/* Returns the table that has these bytes, or NULL if they are damaged or of another format. */
struct hashes *hashes_decode(const uint8_t *bytes, size_t len);

#endif
