/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether a share, a file or a server answers. Each question is asked by a child with a deadline,
 * because a look at a network file system whose server is off never returns. A process remembers
 * for some seconds what has not answered, so many files on one share cost one wait. Not for
 * threads.
 */
#ifndef VMTWIN_BASE_OS_ANSWER_H
#define VMTWIN_BASE_OS_ANSWER_H

#include <stdbool.h>

#define VT_ANSWER_S 3 /* docs/reference/READINESS.md states it */

/*
 * Returns the type of the share that is mounted exactly at dir, or NULL. A share is a file system
 * that another machine or another program serves, but not a unit's own. Only the kernel's list of
 * mounts is read. The result is valid until the next call.
 */
const char *vt_share_at(const char *dir);
/* Returns true if any share is mounted. */
bool vt_has_shares(void);
/* Returns false if a look at path, which is on the share at mount_point, does not end in time. */
bool vt_share_answers(const char *mount_point, const char *path);
/* Returns false if reading the beginning of a file does not end in time. An error is an answer. */
bool vt_file_answers(const char *path);
/* Returns true if one of the servers, "NAME:PORT NAME:PORT", accepts a TCP connection in time. */
bool vt_server_answers(const char *servers);

#endif
