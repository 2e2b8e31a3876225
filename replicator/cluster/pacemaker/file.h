/* SPDX-License-Identifier: GPL-2.0-or-later */
/* XML for one of Pacemaker's tools to read. A CIB may hold passwords, so the file is in memory and
 * ends with this process. */
#ifndef VMTWIN_CLUSTER_PACEMAKER_FILE_H
#define VMTWIN_CLUSTER_PACEMAKER_FILE_H

#include "base/log.h"
#include "base/text/xml.h"

struct pacemaker_file {
	int fd;
	char path[64];
};

/* 0, and the caller closes fd; or negative errno. */
int pacemaker_file_open(struct pacemaker_file *file, const xmlDoc *doc, struct vt_fail *fail);

#endif
