/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Blocks of one disk sector, which the disk writes as a whole or not at all. Each ends with a
 * checksum of what comes before it; what has no meaning there is zero.
 */
#ifndef VMTWIN_PROTOCOL_WIRE_SECTOR_H
#define VMTWIN_PROTOCOL_WIRE_SECTOR_H

#include <stdbool.h>
#include <stdint.h>

#include "base/data/buf.h"

#define SC_SIZE 512u
#define SC_ROOM (SC_SIZE - 8u) /* for what it says */

/* Begins an empty block in out[SC_SIZE]; sc_seal adds the checksum. */
void sc_begin(struct vt_wbuf *w, uint8_t *out);
void sc_seal(uint8_t *out);
/* Begins reading in[SC_SIZE]. False: it is damaged. */
bool sc_open(struct vt_rbuf *r, const uint8_t *in);
/* All has been read but zeroes, and nothing went wrong. */
bool sc_ends(struct vt_rbuf *r);

#endif
