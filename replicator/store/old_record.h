/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The records of old bytes in a file, and which grains there are already (store/old.h). */
#ifndef VMTWIN_STORE_OLD_RECORD_H
#define VMTWIN_STORE_OLD_RECORD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/hash.h"

#define OR_HEAD 40u
#define OR_MAGIC "vmwtwold"
#define OR_NAME "before/old.%u"
#define OR_FILES_MAX 100000u

/* Completes the record in out, whose length bytes of content lie at out + OR_HEAD. If all are zero
 * they are left out. Returns its size. */
size_t or_encode(uint8_t *out, uint64_t inode, uint64_t offset, uint32_t length);

struct or_head {
	uint64_t inode, offset, checksum;
	uint32_t length; /* of the file's bytes */
	uint32_t stored; /* 0: they are zero */
};
/* False: it is none, or damaged. */
bool or_decode(struct or_head *out, const uint8_t *head);
bool or_intact(const struct or_head *head, const uint8_t *content);

/* A mark, OR_HEAD bytes that are to lie at `at` in the file, says that all before it was durable
 * when it was written. An older release takes it for the record of a file that it has not. */
void or_encode_mark(uint8_t *out, uint64_t at);
bool or_is_mark(const struct or_head *head, uint64_t at);

/* A set of grains. Zeroed: empty. */
struct or_table {
	struct vt_hash groups;
	struct or_block *newest; /* the memory of the groups */
};
bool or_table_has(const struct or_table *t, uint64_t inode, uint64_t grain);
int or_table_add(struct or_table *t, uint64_t inode, uint64_t grain); /* 0 or -ENOMEM */
void or_table_free(struct or_table *t);

#endif
