/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks that only root can change the files that control what root runs. */
#ifndef VMTWIN_BASE_CONF_TRUST_H
#define VMTWIN_BASE_CONF_TRUST_H

#include "base/log.h"

/*
 * Opens the regular file at path, a full path, for reading. Never blocks on it, and refuses a
 * symbolic link as the last component. Returns a descriptor that the caller closes, or a negative
 * errno with a message in fail.
 *
 * If anybody but root could write to the file or to its directory, the file is still opened, but
 * doubt->code is -EPERM and doubt->text has the remedy. Otherwise doubt->code is 0.
 */
int vt_trust_open(const char *path, struct vt_fail *doubt, struct vt_fail *fail);
/*
 * Makes root the owner of the open directory, and lets others traverse it but not write to it. Its
 * entries keep their owners. Returns 0, or a negative errno.
 */
int vt_trust_take(int dir);

#endif
