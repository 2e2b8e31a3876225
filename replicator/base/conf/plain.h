/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Normalises the keys and values that people type to their plain form: "freeze" and "yes" for
 * "Freeze = On". Every release reads that form, commands write it, and hosts compare it. Ambiguous
 * input is left unchanged, for its key to refuse. The parameter hosts has the file's node names,
 * separated by blanks.
 */
#ifndef VMTWIN_BASE_CONF_PLAIN_H
#define VMTWIN_BASE_CONF_PLAIN_H

#include "base/conf/key.h"

/*
 * Writes the plain form of a key to out, and returns out. Up to the first '.', letters become lower
 * case, and '-' and ' ' become '_'. A host name behind the '.' is spelled as in hosts.
 */
const char *vt_plain_key(const char *typed, const char *hosts, char out[VT_CONF_LINE_MAX]);
/* Writes the plain form of a value of this key to out, such as "yes" for "On", and returns out. */
const char *vt_plain_value(const struct vt_key *key, const char *typed, const char *hosts,
			   char out[VT_CONF_LINE_MAX]);

#endif
