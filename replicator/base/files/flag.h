/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A flag that other processes can see. It is a lock on a file, so it ends with a killed process. */
#ifndef VMTWIN_BASE_OS_FLAG_H
#define VMTWIN_BASE_OS_FLAG_H

#include <stdbool.h>

/*
 * Raises the flag, creating the file at path if necessary. Returns a descriptor, or -1 if the file
 * cannot be opened. The flag stays raised until the caller closes the descriptor.
 */
int vt_flag_raise(const char *path);
/* Returns true while any process has raised the flag. */
bool vt_flag_is_raised(const char *path);

#endif
