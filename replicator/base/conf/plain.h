/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The plain form of what people type: "freeze" and "yes" for "Freeze = On". Every release reads it,
 * commands write it, and hosts compare it. What has no single meaning stays as it is, for its key
 * to refuse. hosts: the file's node names, with blanks between them. Both functions return out.
 */
#ifndef VMTWIN_BASE_CONF_PLAIN_H
#define VMTWIN_BASE_CONF_PLAIN_H

#include "base/conf/key.h"

const char *vt_plain_key(const char *typed, const char *hosts, char out[VT_CONF_LINE_MAX]);
const char *vt_plain_value(const struct vt_key *key, const char *typed, const char *hosts,
			   char out[VT_CONF_LINE_MAX]);

#endif
