/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A unit's durable record looked at without its lock. Whether its data may be used is decided
 * by the worker alone. */
#ifndef VMTWIN_VM_UNIT_RECORD_H
#define VMTWIN_VM_UNIT_RECORD_H

#include <stdio.h>
#include <time.h>

#include "protocol/wire/meta.h"

/* The record that counts, and when it was written. 0 or negative errno (meta_decode's, or of the
 * files). A worker may be writing: then it may be the one before. */
int cr_read(const char *store, struct meta_record *out, time_t *when);
/* The same as a worker would take it: beside a damaged slot it is distrusted. */
int cr_read_as_worker(const char *store, struct vc_durable *out, time_t *when);
/* Both slots as text, whatever is wrong with them. */
void cr_print_slots(FILE *out, const char *store);
/* "solo (it holds writes that the other host lacks), last era 7, recorded 2026-..." in one line. */
void cr_print_line(FILE *out, const struct meta_record *rec, time_t when);

#endif
