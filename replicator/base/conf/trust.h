/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Files by which root is told what to do. */
#ifndef VMTWIN_BASE_CONF_TRUST_H
#define VMTWIN_BASE_CONF_TRUST_H

#include "base/log.h"

/*
 * Opens a regular file for reading, through no symbolic link in its name, and never waits for it.
 * The descriptor or negative errno, with fail. If anybody but root could have written it, or put it
 * there, doubt->code is -EPERM and its text says what to do; else 0.
 */
int vt_trust_open(const char *path, struct vt_fail *doubt, struct vt_fail *fail);
/* Makes an open directory root's, which others may pass but not change. What is in it keeps its
 * owners. 0 or negative errno. */
int vt_trust_take(int dir);

#endif
