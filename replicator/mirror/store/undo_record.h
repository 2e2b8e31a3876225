/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The records of old bytes in a file, and which grains there are already (store/undo.h). */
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

/* Completes the record in out, whose length bytes of content lie at out + UNDO_HEAD. If all are
 * zero they are left out. Returns its size. */
size_t undo_encode(uint8_t *out, uint64_t inode, uint64_t offset, uint32_t length);

struct undo_head {
	uint64_t inode, offset, checksum;
	uint32_t length; /* of the file's bytes */
	uint32_t stored; /* 0: they are zero */
};
/* False: it is none, or damaged. */
bool undo_decode(struct undo_head *out, const uint8_t *head);
bool undo_intact(const struct undo_head *head, const uint8_t *content);

/* A mark, UNDO_HEAD bytes that are to lie at `at` in the file, says that all before it was durable
 * when it was written. An older release takes it for the record of a file that it has not. */
void undo_encode_mark(uint8_t *out, uint64_t at);
bool undo_is_mark(const struct undo_head *head, uint64_t at);

/* A set of grains. Zeroed: empty. */
struct undo_table {
	struct vt_hash groups;
	struct undo_block *newest; /* the memory of the groups */
};
bool undo_table_has(const struct undo_table *t, uint64_t inode, uint64_t grain);
int undo_table_add(struct undo_table *t, uint64_t inode, uint64_t grain); /* 0 or -ENOMEM */
void undo_table_free(struct undo_table *t);

#endif
