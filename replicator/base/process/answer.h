/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Checks whether a share, a file or a server responds. Each check runs in a child with a deadline,
 * because an access to a network file system whose server is off never returns. A process remembers
 * for some seconds what has timed out, so many files on one share cost one wait. Not thread-safe.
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
/*
 * Returns true if statfs() of path, which is on the share at mount_point, ends within VT_ANSWER_S
 * seconds, even with an error.
 */
bool vt_share_answers(const char *mount_point, const char *path);
/*
 * Returns true if a read of the file's beginning ends within VT_ANSWER_S seconds, even with an
 * error.
 */
bool vt_file_answers(const char *path);
/* Returns true if one of the servers, "NAME:PORT NAME:PORT", accepts a TCP connection in time. */
bool vt_server_answers(const char *servers);

#endif
