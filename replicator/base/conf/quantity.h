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

/*
 * Parses a duration such as "90s", "2.5min", "1 hour", "1h 30m" or "2d" into *ms. A number without
 * a unit is multiplied by bare_ms, or refused if bare_ms is 0. Returns false if text is invalid.
 */
bool vt_duration_parse(const char *text, uint64_t bare_ms, uint64_t *ms);
/*
 * Parses a size such as "500M", "100 G" or "1.5TiB" into *mib, in powers of 1024 as in qemu-img. A
 * number without a unit is multiplied by bare_mib, or refused if bare_mib is 0. Returns false if
 * text is invalid.
 */
bool vt_size_parse(const char *text, uint64_t bare_mib, uint64_t *mib);
/*
 * Writes ms, rounded up to whole seconds, to out in a form that Pacemaker reads too: "2h", "90min"
 * or "150s". Returns out.
 */
const char *vt_duration_spell(uint64_t ms, char out[VT_QUANTITY_TEXT]);

#endif
