/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What the image files themselves say, against which the inventory is checked. Each file is read
 * once, when it is first asked for. Paths are those that the VM uses, without symbolic links.
 */
#ifndef VMTWIN_VM_INVENTORY_IMAGES_H
#define VMTWIN_VM_INVENTORY_IMAGES_H

#include <glib.h>

#include "vm/disks/layers.h"

#define IMAGES_OVERLAYS_MAX 16384
#define IMAGES_OVERLAYS_MANY 1024 /* from this number on, a warning mentions the limit */

/* If a file still has the same stamp, nobody has written to it. */
struct image_stamp {
	uint64_t bytes;
	int64_t written_ns; /* its modification time */
	bool damaged;	    /* it is marked as dirty or corrupt, so a repair will write to it */
};

struct image {
	char *path;
	/* The backing file in its head, or NULL. A guest can write any head into a raw image. */
	char *base, *base_format;
	struct image_stamp stamp;
	bool empty;	/* an overlay that has no data of its own */
	bool data_file; /* its data is in yet another file */
	bool closed;	/* QEMU has closed it since images_watch() */
};

struct images {
	const struct vt_disks *where; /* NULL: only those of images_add() exist */
	GHashTable *by_path;
	GPtrArray *overlays; /* all of the unit, after a scan; else NULL */
};

/* Returns a set that has read nothing yet. `where` must outlive it. */
struct images *images_new(const struct vt_disks *where);
void images_free(struct images *images);

/* Returns the file with this path, or NULL if there is none. */
const struct image *images_get(struct images *images, const char *path);
/*
 * Lists all overlays in the unit's directory and below, except in VM_UNUSED_DIR, sorted by path.
 * Returns 0, or a negative errno with the reason in fail.
 */
int images_scan(struct images *images, struct vt_fail *fail);
/* Adds an image as if it had been read, and returns it. base may be NULL. */
struct image *images_add(struct images *images, const char *path, const char *base);

/* Has the mount record when QEMU closes this image. The other host then knows that too. */
void images_watch(const struct images *images, const char *path);

/* Gives the other host's copy the time of this stamp, if the image still has that stamp here. */
void images_share_stamp(const struct images *images, const char *path, struct image_stamp stamp);

/* Returns true if `lower` is a direct or indirect backing file of `upper`. */
bool images_is_below(struct images *images, const char *lower, const char *upper);
/* Returns the stamp of a sound file with this size and time. */
struct image_stamp images_stamp(uint64_t bytes, struct timespec written);
/* Returns true if both stamps have the same size and time. */
bool images_same_stamp(struct image_stamp a, struct image_stamp b);

#endif
