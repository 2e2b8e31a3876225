/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Disk images as files: paths, and the image that another one is based on (its backing file). */
#ifndef VMTWIN_VM_FILES_IMAGE_H
#define VMTWIN_VM_FILES_IMAGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/conf/unitconf.h"

#define VT_IMAGE_HEAD 80 /* bytes of a file's header that are read */
#define VT_IMAGE_SECTOR 512

/* Returns true if path begins with dir and a '/', and has no "/../" after dir. Reads no file. */
bool vt_path_inside(const char *path, const char *dir);
/*
 * Resolves a backing file's name, found in the image at path, into out. A relative name is taken
 * from the image's directory; "." and ".." are resolved textually. For "json:{...}" it takes the
 * absolute file name in it. Returns false if the name is empty, names a protocol, or is too long.
 */
bool vt_path_resolve_backing(const char *path, const char *name, char out[VT_PATH_MAX]);

struct vt_image {
	uint64_t offset; /* of the backing file's name in the file */
	uint32_t len;	 /* of that name; 0: it has none */
	bool data_file;	 /* its data is in yet another file */
	bool dirty;	 /* its reference counts may be wrong: see vm/disks/dirty.h */
	bool corrupt;	 /* QEMU has found damage, and opens it only for reading */
	bool encrypted;
	uint64_t disk_bytes;   /* as the guest sees it */
	uint64_t cluster, map; /* bytes of one, and of its L2 tables; 0: the head is damaged */
};

/*
 * Parses the header of a qcow2 image into *out; pad a shorter file with zeros. Returns false if it
 * is no qcow2 image.
 */
bool vt_image_parse(const uint8_t head[VT_IMAGE_HEAD], struct vt_image *out);
/*
 * Reads the qcow2 header of fd into *out, and the backing file's name as stored into name ("" if
 * there is none, or it is unreadable). Returns 1 for a qcow2 image, 0 for another file, or a
 * negative errno.
 */
int vt_image_read(int fd, struct vt_image *out, char name[VT_PATH_MAX]);

/* Returns true if fd is a qcow2 image that certainly has no cluster of its own. */
bool vt_image_is_empty(int fd);

/*
 * Turns the first sector of a qcow2 image into that of an empty image with the same size and
 * features. That one is clean and not encrypted, and names no snapshot or other file.
 */
void vt_image_blank(uint8_t head[VT_IMAGE_SECTOR]);

/* Finds the size of the disk in an image of the format "qcow2", "raw" or "" (raw). Returns 0, or
 * negative errno. */
int vt_image_disk_bytes(const char *path, const char *format, uint64_t *bytes);

/* The other files that an image's head names, as they stand there; "": none. */
struct vt_image_names {
	char backing[VT_PATH_MAX], backing_format[16];
	char data_file[VT_PATH_MAX];
};
/* Works like vt_image_read, but reads all names. */
int vt_image_names(int fd, struct vt_image *image, struct vt_image_names *out);

#endif
