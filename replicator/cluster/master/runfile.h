/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Small files named vmtwind.NAME in the run directory, which the next master reads. */
#ifndef VMTWIN_CLUSTER_MASTER_RUNFILE_H
#define VMTWIN_CLUSTER_MASTER_RUNFILE_H

#include <stdbool.h>
#include <stddef.h>

struct master;

/* Replaces the content of the run file `name` with text. A failure is only logged. */
void master_run_write(const struct master *m, const char *name, const char *text);
/*
 * Reads up to cap - 1 bytes of the run file into text, as a string. Returns false if the file is
 * missing, unreadable or empty.
 */
bool master_run_read(const struct master *m, const char *name, char *text, size_t cap);
/* Creates the run file. Returns true if this call created it, false if it exists or on an error. */
bool master_run_create_exclusive(const struct master *m, const char *name);
/* Removes the run file, if it exists. */
void master_run_remove(const struct master *m, const char *name);

#endif
