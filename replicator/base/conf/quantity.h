/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Durations and sizes as people write them, in options and in keys. Nothing is rounded: a value
 * that is no whole number of the result's unit is refused. Times in the CIB: duration.h.
 */
#ifndef VMTWIN_BASE_CONF_QUANTITY_H
#define VMTWIN_BASE_CONF_QUANTITY_H

#include <stdbool.h>
#include <stdint.h>

#define VT_QUANTITY_TEXT 32

/* "90s", "2.5min", "1 hour", "1h 30m", "2d". A bare number counts in bare_ms; 0: it is refused. */
bool vt_duration_parse(const char *text, uint64_t bare_ms, uint64_t *ms);
/* "500M", "100 G", "1.5TiB", in powers of 1024 as in qemu-img. bare_mib: as above. */
bool vt_size_parse(const char *text, uint64_t bare_mib, uint64_t *mib);
/* "2h", "90min", "150s", in whole seconds upwards. Pacemaker reads that too. */
const char *vt_duration_spell(uint64_t ms, char out[VT_QUANTITY_TEXT]);

#endif
