/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A temporary file that passes XML to one of Pacemaker's tools. A CIB may hold passwords, so the
 * file is in memory and disappears with this process.
 */
#ifndef VMTWIN_CLUSTER_PACEMAKER_FILE_H
#define VMTWIN_CLUSTER_PACEMAKER_FILE_H

#include "base/log.h"
#include "base/text/xml.h"

struct pacemaker_file {
	int fd;
	char path[64];
};

/*
 * Writes doc to a new file in memory, which tools can open as file->path. Returns 0, and the caller
 * closes file->fd; or -EIO with a message in fail, also if doc is NULL.
 */
int pacemaker_file_open(struct pacemaker_file *file, const xmlDoc *doc, struct vt_fail *fail);

#endif
