/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Times as Pacemaker writes them. */
#ifndef VMTWIN_BASE_CONF_DURATION_H
#define VMTWIN_BASE_CONF_DURATION_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define VT_TIME_MAX_S 86400

/* As Pacemaker reads a time: "60", "60s", "120.5s", "500ms", "2minutes", "1h". In milliseconds.
 * False: not a time, or more than 24 h. */
bool vt_time_parse(const char *text, uint32_t *ms);
/* The same for the first len bytes. */
bool vt_time_parse_part(const char *text, size_t len, uint32_t *ms);
/* In seconds, where a longer time can't be refused: it counts as 24 h. */
unsigned vt_time_capped_s(const char *text, unsigned fallback_s);

#endif
