/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads and prints a unit's metadata record without taking its lock. Only the worker decides
 * whether the unit's data may be used.
 */
#ifndef VMTWIN_VM_UNIT_RECORD_H
#define VMTWIN_VM_UNIT_RECORD_H

#include <stdio.h>
#include <time.h>

#include "protocol/wire/meta.h"

/*
 * Reads the store's newest valid record into *out, and the time when it was written into *when.
 * While a worker is writing, this may be the previous record. Returns 0, or a negative errno from
 * meta_decode or from the files.
 */
int record_read(const char *store, struct meta_record *out, time_t *when);
/*
 * Reads the newest valid record like record_read, but applies meta_distrust if the other slot is
 * damaged, as a worker would. Returns 0, or a negative errno.
 */
int record_read_as_worker(const char *store, struct core_durable *out, time_t *when);
/* Prints both metadata slots of the store; for an unreadable one, it prints what is wrong. */
void record_print_slots(FILE *out, const char *store);
/*
 * Prints a record as one line, such as "standing solo (it has writes that the other host lacks),
 * last era 7, recorded 2026-...".
 */
void record_print_line(FILE *out, const struct meta_record *rec, time_t when);

#endif
