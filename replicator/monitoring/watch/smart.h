/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Remembers each drive's SMART verdict, in a JSON object with a key for each drive. A drive that
 * dies gives no verdict any more, so its silence has to be distinguished from that of a drive that
 * never had SMART. Pure.
 */
#ifndef VMTWIN_MONITORING_WATCH_SMART_H
#define VMTWIN_MONITORING_WATCH_SMART_H

#include "base/text/json_read.h"

/* Begins a round of questions: returns a new memory in which each drive of before is silent, apart
 * from sound ones that may be unplugged. before may be NULL. The caller frees the result. */
struct json_object *smart_begin(const struct json_object *before);
/*
 * Stores the drive's verdict in memory, if health (the output of `smartctl --json --health`) has
 * one. Set pluggable for a drive that may be unplugged, as on USB.
 */
void smart_take(struct json_object *memory, const char *drive, const struct json_object *health,
		bool pluggable);
/* Appends what is wrong to the text in out, separated by "; ". memory may be NULL. */
void smart_describe(const struct json_object *memory, char *out, size_t cap);

#endif
