/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Temporary files beside the files that they are to become. Each belongs to the process that holds
 * its lock, so any number of writers can share a directory. A file without a lock was left by a
 * crash, and the next writer in that directory removes it.
 */
#ifndef VMTWIN_BASE_OS_TEMP_FILE_H
#define VMTWIN_BASE_OS_TEMP_FILE_H

#define VT_TEMP_PREFIX ".vmtwin.new"

struct vt_temp_file {
	int dir; /* the caller's */
	int fd;	 /* open for reading and writing; it holds the lock */
	char name[sizeof VT_TEMP_PREFIX + 12];
};

/*
 * Creates an empty file with mode 0600 in the open directory dir. It never waits for another
 * writer. Returns 0, after which vt_temp_close() must be called, or a negative errno.
 */
int vt_temp_open(struct vt_temp_file *temp, int dir);
/* Closes the file, and removes its temporary name unless the caller has renamed it. */
void vt_temp_close(struct vt_temp_file *temp);

#endif
