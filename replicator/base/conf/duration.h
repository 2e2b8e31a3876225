/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Parses durations in Pacemaker's syntax. */
#ifndef VMTWIN_BASE_CONF_DURATION_H
#define VMTWIN_BASE_CONF_DURATION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define VT_TIME_MAX_S 86400

/*
 * Parses a duration as Pacemaker does ("60", "60s", "120.5s", "500ms", "2minutes", "1h") into *ms.
 * A bare number means seconds, and a fraction is dropped. Returns false, with *ms 0, if text is no
 * duration or exceeds 24 h.
 */
bool vt_time_parse(const char *text, uint32_t *ms);
/*
 * Parses the first len bytes of text into *ms, as vt_time_parse() does. Returns false if they are
 * no duration or exceed 24 h.
 */
bool vt_time_parse_part(const char *text, size_t len, uint32_t *ms);
/*
 * Returns the duration in text in whole seconds, capped at 24 h, or fallback_s if text is no
 * duration. This is for callers that cannot refuse a longer time.
 */
unsigned vt_time_capped_s(const char *text, unsigned fallback_s);

#endif
