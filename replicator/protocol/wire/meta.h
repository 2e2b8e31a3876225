/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The on-disk format of a unit's metadata: one slot file of META_SLOT_SIZE bytes. Two slots (slot0
 * and slot1 in the store's meta directory) are written in turn, so that a torn write leaves the
 * older one intact. Layout: docs/internals/DISK-FORMAT.md.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_META_H
#define VMTWIN_PROTOCOL_WIRE_META_H

#include <stddef.h>
#include <stdint.h>

#include "protocol/core/types.h"

#define META_SLOT_SIZE 4096
#define META_FORMAT 2

struct meta_record {
	uint64_t generation; /* the higher valid one of two slots counts */
	struct core_durable durable;
};

/* Encodes rec, with its checksum, into out[META_SLOT_SIZE], padding with zeroes. */
void meta_encode(const struct meta_record *rec, uint8_t *out);
/*
 * Decodes the slot in[META_SLOT_SIZE] into rec. Returns 0, -ENODATA if it is all zero (never
 * written), -EBADMSG if it is damaged (checksum, bounds), or -EPROTONOSUPPORT if it has another
 * version's format.
 */
int meta_decode(struct meta_record *rec, const uint8_t *in);

/*
 * Chooses the current one of the two slots. res[i] is the result of reading and decoding slot i,
 * and rec[i] its record if that is 0. Returns the slot's index, -EBADMSG if neither is valid, or
 * -EPROTONOSUPPORT if one is of another version. Sets *damaged if exactly one slot is unreadable,
 * or their generations are not consecutive (a lost write). The next record goes into the other
 * slot, with the next generation.
 */
int meta_choose(const struct meta_record rec[2], const int res[2], int *damaged);
/*
 * Weakens a record whose other slot was damaged: solo becomes outdated, and map_base is cleared.
 * The damaged slot may have been the newer one, and have recorded that the peer continued. So
 * nothing may start alone on the older one (S8), nor rely on it for what has changed since.
 */
void meta_distrust(struct core_durable *durable);

#endif
