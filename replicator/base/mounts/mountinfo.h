/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Parses one line of /proc/PID/mountinfo (proc(5)), for the files that the worker or vmtwind links.
 * All others use libmount (table.h). Does no I/O.
 */
#ifndef VMTWIN_BASE_MOUNTS_MOUNTINFO_H
#define VMTWIN_BASE_MOUNTS_MOUNTINFO_H

struct vt_mountinfo {
	unsigned major, minor; /* of the file system's device */
	char dir[4096];	       /* mount point, unescaped */
	char type[64];	       /* file system type with subtype */
};

/*
 * Parses line, which may end with a newline, into *mi. Returns 0, or -EBADMSG if the line is
 * malformed or a field is too long.
 */
int vt_mountinfo_parse(struct vt_mountinfo *mi, const char *line);

#endif
