/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Redacts configuration files: prints copies without possible secrets, to be given to outsiders.
 * Does no I/O except to the output stream.
 */
#ifndef VMTWIN_BASE_CONF_BLANK_H
#define VMTWIN_BASE_CONF_BLANK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

/*
 * Returns true if a parameter with this name, of len bytes, may hold a secret. Errs towards true.
 */
bool vt_secret_name(const char *name, size_t len);
/* Copies corosync.conf without comments, and without the values of keys that hold a secret. */
void vt_redact_corosync_conf(const char *text, size_t len, FILE *out);
/*
 * Copies a unit's file to out without comments, without the values of fence agents' secrets, and
 * without words in a fence line that are no option, since they may be the rest of a password. No
 * secret should be there anyway; vmtwin-config refuses them.
 */
void vt_redact_unit(const char *text, size_t len, FILE *out);
/*
 * Copies a CIB (XML) without comments; of nvpairs whose name may be a secret's, or whose value has
 * a login in an address, the value is left out. Text that is no XML is copied or cut, never
 * overrun.
 */
void vt_redact_cib(const char *text, size_t len, FILE *out);

#endif
