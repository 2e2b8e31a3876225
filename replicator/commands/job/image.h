/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The images that jobs make. */
#ifndef VMTWIN_COMMANDS_JOB_IMAGE_H
#define VMTWIN_COMMANDS_JOB_IMAGE_H

#include "commands/job/job.h"

#define QEMU_IMG "/usr/bin/qemu-img"
#define IMAGE_CLUSTER 65536u /* bytes, by default */

/*
 * Returns qemu-img's preallocation for an image of this format and size of a cluster (0 for the
 * default), whose file would be file_bytes long when it is full. A qcow2 image gets all its tables
 * at once, as from virt-install, because the guest's first write to each cluster is then twice as
 * fast. Its data remains a hole. The tables of smaller clusters would take minutes.
 */
const char *image_preallocation(const char *format, uint64_t cluster, uint64_t file_bytes);
/* Returns the most space that the tables for disk_bytes take in clusters of the default size. */
uint64_t image_tables_bytes(uint64_t disk_bytes);
/* Returns true if it is certain that the image itself, without its backing files, reads as zeroes.
 */
bool image_has_no_data(const char *path);
/* Returns how much of the disk has clusters in its chain, even unused ones; 0 if it is unknown. */
uint64_t image_stored_bytes(const char *path);
/* Makes a qcow2 image read as zeroes from this offset on, and leaves its holes as they are. */
enum exit_code image_zero_from(struct job *job, const char *path, uint64_t from);
/*
 * Returns true if the file system of `path` is nearly full. The guests write to it too, so the room
 * that a job has found at first may vanish.
 */
bool image_lacks_room(const char *path);
/*
 * Runs a program that adds about `bytes` to the space of the file `path`, and shows its progress. A
 * new file can be read only by root. The program is ended if the job is cancelled, or if the
 * running VMs need the rest of the free space. Returns an exit code, and has printed the error.
 */
enum exit_code image_write(struct job *job, const char *path, uint64_t bytes,
			   const char *const argv[]);
/* Makes an empty qcow2 image in that way. */
enum exit_code image_create(struct job *job, const char *path, uint64_t disk_bytes);

#endif
