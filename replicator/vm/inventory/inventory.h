/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The inventory records which files a VM has (S18). The running QEMU is the source of its facts
 * (follow.h), and it says on which images the VM starts (choose.h). These parts are pure;
 * records.h reads and writes a unit's inventory, and is what the rest of vmtwin calls.
 *
 * No text is NULL; "" means none. Paths have no symbolic links. All memory is the inventory's.
 */
#ifndef VMTWIN_VM_INVENTORY_INVENTORY_H
#define VMTWIN_VM_INVENTORY_INVENTORY_H

#include "vm/disks/saved.h"
#include "vm/inventory/images.h"

struct inventory_layer {
	struct inventory_layer *below;
	const char *path, *format; /* the path may also be the name of a network disk */
	unsigned made_for; /* vmtwin has made this overlay for the snapshot of this number */
	/* It has the guest's data of this snapshot. Whatever changes that data makes it 0. */
	unsigned keeps;
	bool opened; /* a block job has had this lower layer, so QEMU may write when it closes it */
	/*
	 * vmtwin commits this overlay into its base, and the guest does not write to it. That
	 * leaves the data which the guest sees through it as it is.
	 */
	bool merging;
	/*
	 * How it was last seen, if it is in the unit. It is all zero while QEMU or a merge is known
	 * to write to it.
	 */
	struct image_stamp stamp;
	/* Only for inventory_follow(): */
	bool in_unit, missing;
	const char *local; /* it, or its data file, if that is on this host alone */
};

struct inventory_disk {
	struct inventory_disk *next;
	unsigned id; /* stays when the disk gets another target or other images */
	const char *target;
	struct inventory_layer *top; /* the guest has written to this one last */
	bool attached;		     /* the VM had it when it ran last */
	bool redefined;		     /* the VM runs, and its definition does not name the top */
	const char *job;	     /* a block job copies the disk there, and may switch to it */
	bool own_job;		     /* vmtwin's merge switches there before the next sighting */
	const char *outside;	     /* has the newest data, and is only on the inventory's host */
	const char *inside, *inside_format; /* the newest image that both hosts have */
};

enum inventory_fate {
	INVENTORY_PLANNED,    /* vmtwin makes it, and the VM has not used it yet */
	INVENTORY_MERGED,     /* vmtwin has merged it into its base */
	INVENTORY_SUPERSEDED, /* another block job has copied its data */
	INVENTORY_ABANDONED,  /* it may have the only copy of what the guest wrote to it */
};

/* An image of the VM that is no layer of a disk. */
struct inventory_former {
	struct inventory_former *next;
	const char *path;
	unsigned disk, made_for;
	enum inventory_fate fate;
	struct image_stamp base; /* of its base when it was abandoned; else all zero */
};

/* An overlay on a layer, which the running VM did not use: a clone, or the file of a backup. */
struct inventory_other {
	struct inventory_other *next;
	const char *path;
	struct image_stamp stamp; /* all zero for VM_WRITER_OTHER */
	enum vm_writer writer;
};

struct inventory {
	const char *host; /* where the VM ran last */
	/* QEMU may have changed the disks since. Otherwise only a person can have done so. */
	bool running;
	/* It is only derived from other files, and may lack disks and overlays. */
	bool derived;
	unsigned last_disk, last_snapshot; /* the highest numbers that were given */
	unsigned generation; /* grows with each change of the saved definition (comment.h) */
	struct inventory_disk *disks;
	struct inventory_former *formers;
	struct inventory_other *others;
	struct vm_states states; /* the files of TPM and NVRAM that the VM has had */
	GPtrArray *memory;
};

/* A disk that a definition has the guest write to. */
struct inventory_want {
	struct inventory_want *next;
	const char *target, *path, *format;
	bool missing;
	/* The result of inventory_choose(): */
	const char *image, *image_format;
	const char *given_up; /* the newer image, if a person has gone back to an older one */
};

/* Returns an empty inventory. */
struct inventory *inventory_new(void);
void inventory_free(struct inventory *inventory);

/* These return memory that lasts as long as the inventory. It is zeroed, or a copy of text. */
void *inventory_alloc(struct inventory *inventory, size_t bytes);
const char *inventory_text(struct inventory *inventory, const char *text);
/* These return a disk without layers, and a layer, that are in no list yet. */
struct inventory_disk *inventory_new_disk(struct inventory *inventory, const char *target);
struct inventory_layer *inventory_new_layer(struct inventory *inventory, const char *path,
					    const char *format);
/* Adds an image that is no layer of a disk, or changes its entry. Returns that. */
struct inventory_former *inventory_add_former(struct inventory *inventory, const char *path,
					      unsigned made_for, enum inventory_fate fate);

/* Each of these returns NULL if there is no such entry. */
struct inventory_layer *inventory_layer_in(const struct inventory_disk *disk, const char *path);
struct inventory_layer *inventory_layer_above(const struct inventory_disk *disk,
					      const struct inventory_layer *layer);
struct inventory_disk *inventory_disk_with(const struct inventory *inventory, const char *path);
struct inventory_disk *inventory_disk_at(const struct inventory *inventory, const char *target);
struct inventory_former *inventory_former_at(const struct inventory *inventory, const char *path);
const struct inventory_other *inventory_other_at(const struct inventory *inventory,
						 const char *path);
/* Returns the first disk whose newest data is outside the unit, or NULL. */
const struct inventory_disk *inventory_outside(const struct inventory *inventory);
/* Returns true if one of the wants has this path. */
bool inventory_is_wanted(const struct inventory_want *wants, const char *path);

/* Records that vmtwin is about to commit the disk's top image into the one below it. */
void inventory_begin_merge(struct inventory_disk *disk);
/* Does the same for a layer that no guest writes to: a lower one, or any of a VM that is off. */
void inventory_begin_idle_merge(const struct inventory_disk *disk, struct inventory_layer *overlay);
/* Returns true if such a merge may write to the layer: to its base, itself, or the head above it.
 */
bool inventory_is_in_merge(const struct inventory_disk *disk, const struct inventory_layer *layer);

/* Returns true if the layer has a stamp, and its file has another one now. */
bool inventory_has_changed(const struct inventory_layer *layer, struct images *images);
/*
 * Returns true if a person has written to the layer while QEMU did not have it. A repair of an
 * image that needed one does not count.
 */
bool inventory_was_altered(const struct inventory *inventory, const struct inventory_disk *disk,
			   const struct inventory_layer *layer, struct images *images);
/* Returns true if the layer still has a snapshot's data, and those below it are unaltered too. */
bool inventory_has_snapshot(const struct inventory *inventory, const struct inventory_disk *disk,
			    const struct inventory_layer *layer, struct images *images);
/* Takes the files for unchanged, as far as copying them explains their stamps. */
void inventory_restamp(struct inventory *inventory, struct images *images);

/*
 * Returns true if vmtwin may delete the file by itself: it has made it, neither a disk nor one of
 * the definition's wants needs it, and it has merged it or the file has no data. The inventory must
 * have followed the VM just now.
 */
bool inventory_may_delete(const struct inventory *inventory, struct images *images,
			  const struct inventory_want *wants, const char *path);

#endif
