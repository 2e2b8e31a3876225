/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Blocks of one disk sector, which the disk writes as a whole or not at all. Each ends with a
 * checksum of what comes before it; unused bytes are zero.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_SECTOR_H
#define VMTWIN_PROTOCOL_WIRE_SECTOR_H

#include <stdbool.h>
#include <stdint.h>

#include "base/data/buf.h"

#define SECTOR_SIZE 512u
#define SECTOR_ROOM (SECTOR_SIZE - 8u) /* bytes available before the checksum */

/* Zeroes the block out[SECTOR_SIZE], and sets up w to write its content. */
void sector_begin(struct vt_wbuf *w, uint8_t *out);
/* Completes the block out[SECTOR_SIZE] by storing its checksum. */
void sector_seal(uint8_t *out);
/* Sets up r to read the block in[SECTOR_SIZE]. Returns false if its checksum is wrong. */
bool sector_open(struct vt_rbuf *r, const uint8_t *in);
/* Consumes the rest of the block. Returns true if that is all zeroes and no read has failed. */
bool sector_ends(struct vt_rbuf *r);

#endif
