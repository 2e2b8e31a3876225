/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Images of the unit's directory that are based on others there (overlays), as external snapshots
 * leave them. An image that another one names as its backing file must not be written to: that
 * makes the other one worthless.
 */
#ifndef VMTWIN_VM_DISKS_OVERLAYS_H
#define VMTWIN_VM_DISKS_OVERLAYS_H

#include <time.h>

#include "vm/files/image.h"

#define VM_OVERLAYS_MAX 16384
#define VM_OVERLAYS_MANY 1024 /* from this number on, a warning mentions the limit */
/* A folder in the unit's directory for what an operator has put aside. It is not searched. */
#define VM_UNUSED_DIR "unused"
#define VM_SNAPSHOT_PREFIX "vmtwin-snapshot-" /* of the overlays that `vmtwin snapshot` makes */

struct vm_overlay {
	char path[VT_PATH_MAX], base[VT_PATH_MAX]; /* both without symbolic links */
	struct timespec written, base_written;
	uint64_t size;
	bool data_file; /* its data is in yet another file */
	/* the VM did not use it when its definition was saved, and it was written to since */
	bool doubtful;
	bool bypassed; /* a person has entered an image below it since it was last written to */
};

struct vm_images {
	unsigned count, room;
	struct vm_overlay *overlay;
};

/*
 * Writes path with its symbolic links resolved to out, or path unchanged if there is no such file
 * or its share does not answer.
 */
void vm_real_path(const char *path, char out[VT_PATH_MAX]);
/*
 * Finds all overlays in the directory and below, reading its files in the directory `at`. The
 * results have the paths in `directory`. The caller frees *out with vm_images_free. Returns 0, or a
 * negative errno with the reason in fail.
 */
int vm_images_find(const char *directory, const char *at, struct vm_images **out,
		   struct vt_fail *fail);

/* Frees a result of vm_images_find(). images may be NULL. */
void vm_images_free(struct vm_images *images);
/* Appends a zeroed overlay and returns it, or NULL if out of memory or at VM_OVERLAYS_MAX. */
struct vm_overlay *vm_images_add(struct vm_images *images);

/* Returns true if the file's name begins with VM_SNAPSHOT_PREFIX. */
bool vm_has_snapshot_name(const char *path);

/* Returns true if a is earlier than b. */
bool vm_time_before(struct timespec a, struct timespec b);
/* Returns true if image is a direct or indirect backing file of top. */
bool vm_images_is_below(const struct vm_images *all, const char *image, const char *top);

enum vm_choice {
	VM_IMAGE_FITS, /* nothing is based on it */
	/* next has the data: the last one of the only chain that begins with the image */
	VM_IMAGE_NEWER,
	VM_IMAGE_UNSURE, /* why says what is in the way, next names the overlay that it is about */
};
/*
 * Decides which image a VM must write to if its definition names `image`, a real path. Returns the
 * verdict; next gets the chosen image, or the overlay in doubt with the reason in why. Pure.
 */
enum vm_choice vm_images_choose(const struct vm_images *all, const char *image,
				char next[VT_PATH_MAX], struct vt_fail *why);

#endif
