/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The record format of undo files (store/undo.h), and a set of the grains that are kept. */
#ifndef VMTWIN_MIRROR_STORE_UNDO_RECORD_H
#define VMTWIN_MIRROR_STORE_UNDO_RECORD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/data/hash.h"

#define UNDO_HEAD 40u
#define UNDO_MAGIC "vmwtwold"
#define UNDO_NAME "before/old.%u"
#define UNDO_FILES_MAX 100000u

/*
 * Writes a record's header to out; its `length` bytes of content must already be at out +
 * UNDO_HEAD. Content that is all zero is left out. Returns the record's size in bytes.
 */
size_t undo_encode(uint8_t *out, uint64_t inode, uint64_t offset, uint32_t length);

struct undo_head {
	uint64_t inode, offset, checksum;
	uint32_t length; /* of the file's bytes */
	uint32_t stored; /* bytes in the record: length, or 0 if all are zero */
};
/* Decodes the UNDO_HEAD bytes at head into *out. Returns false if they are no valid header. */
bool undo_decode(struct undo_head *out, const uint8_t *head);
/*
 * Returns true if the record's checksum is right. The encoded header must be in memory directly
 * before content.
 */
bool undo_intact(const struct undo_head *head, const uint8_t *content);

/*
 * Encodes a mark of UNDO_HEAD bytes for the file offset `at`. A mark states that everything before
 * it was durable when it was written. An older release takes it for the record of a file that it
 * does not have.
 */
void undo_encode_mark(uint8_t *out, uint64_t at);
/* Returns true if head, read at the file offset `at`, is a mark. */
bool undo_is_mark(const struct undo_head *head, uint64_t at);

/* A set of grains. Zeroed: empty. */
struct undo_table {
	struct vt_hash groups;
	struct undo_block *newest; /* the memory of the groups */
};
/* Returns true if the set has this grain, given as offset / STORE_UNDO_GRAIN. */
bool undo_table_has(const struct undo_table *t, uint64_t inode, uint64_t grain);
/* Adds a grain, given as offset / STORE_UNDO_GRAIN, to the set. Returns 0 or -ENOMEM. */
int undo_table_add(struct undo_table *t, uint64_t inode, uint64_t grain);
/* Frees the memory of the set. */
void undo_table_free(struct undo_table *t);

#endif
