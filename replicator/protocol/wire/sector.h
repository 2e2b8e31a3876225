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

#define SC_SIZE 512u
#define SC_ROOM (SC_SIZE - 8u) /* bytes available before the checksum */

/* Zeroes the block out[SC_SIZE], and sets up w to write its content. */
void sc_begin(struct vt_wbuf *w, uint8_t *out);
/* Completes the block out[SC_SIZE] by storing its checksum. */
void sc_seal(uint8_t *out);
/* Sets up r to read the block in[SC_SIZE]. Returns false if its checksum is wrong. */
bool sc_open(struct vt_rbuf *r, const uint8_t *in);
/* Consumes the rest of the block. Returns true if that is all zeroes and no read has failed. */
bool sc_ends(struct vt_rbuf *r);

#endif
