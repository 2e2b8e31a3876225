/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Disk images as files: paths, and the image that another one is based on (its backing file). */
#ifndef VMTWIN_VM_DOMAIN_IMAGE_H
#define VMTWIN_VM_DOMAIN_IMAGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/conf/unitconf.h"

#define VT_IMAGE_HEAD 80 /* bytes of a file that are looked at */

/* It is a path below dir. */
bool vt_path_inside(const char *path, const char *dir);
/*
 * The path that a backing file's name means in the image at path: itself, or beside that; "." and
 * ".." resolved by their letters. False: none, a protocol's, or too long. Of "json:{...}" it is the
 * absolute file name in it.
 */
bool vt_path_beside(const char *path, const char *name, char out[VT_PATH_MAX]);

struct vt_image {
	uint64_t offset;       /* of the backing file's name in the file */
	uint32_t len;	       /* of that name; 0: it has none */
	bool data_file;	       /* its data is in yet another file */
	uint64_t disk_bytes;   /* as the guest sees it */
	uint64_t cluster, map; /* bytes of one, and of its L2 tables; 0: the head is damaged */
};

/* An image of qcow2 by the beginning of its file, short ones filled up with zeros. False: it is
 * none. */
bool vt_image_parse(const uint8_t head[VT_IMAGE_HEAD], struct vt_image *out);
/*
 * Reads that, and the backing file's name as it stands there; "": none, or not readable. 1: an
 * image of qcow2; 0: another file; negative errno.
 */
int vt_image_read(int fd, struct vt_image *out, char name[VT_PATH_MAX]);

/* Finds the size of the disk in an image of the format "qcow2", "raw" or "" (raw). Returns 0, or
 * negative errno. */
int vt_image_disk_bytes(const char *path, const char *format, uint64_t *bytes);

/* The other files that an image's head names, as they stand there; "": none. */
struct vt_image_names {
	char backing[VT_PATH_MAX], backing_format[16];
	char data_file[VT_PATH_MAX];
};
/* 0, also for a file that is no image of qcow2; or negative errno. */
int vt_image_names(int fd, struct vt_image_names *out);

#endif
