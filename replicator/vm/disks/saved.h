/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The saved definition as a text: libvirt's XML in its portable form (portable.h), then a comment
 * that records which host saved it, its checksum, and the main facts of the inventory
 * (vm/inventory/comment.h). A file that a person wrote or changed has no such comment, or another
 * checksum.
 */
#ifndef VMTWIN_VM_DISKS_SAVED_H
#define VMTWIN_VM_DISKS_SAVED_H

#include <time.h>

#include "vm/files/image.h"

/* No host has this name. So each takes such a file for newer than what its own libvirt has. */
#define VM_SAVED_BY_NO_HOST "(restore)"

enum vm_writer {
	VM_WRITER_NONE,	   /* nobody has written to it since it was seen first */
	VM_WRITER_UNKNOWN, /* somebody has: the VM, if it began to use it at that moment */
	VM_WRITER_OTHER,   /* a backup job, or another VM */
};

/*
 * An overlay that was not in use. Whoever writes to it afterwards changes its time, or its size;
 * then it may be a snapshot that was taken a moment before the VM ended. What others write to is
 * never the VM's, whatever its time and size (which are 0).
 */
struct vm_unused {
	char path[VT_PATH_MAX];
	struct timespec written;
	uint64_t size;
	enum vm_writer writer;
};

/* A disk that the VM wrote to. */
struct vm_disk {
	char target[64];		     /* vda */
	char image[VT_PATH_MAX], format[32]; /* the newest one that the unit has; "": none */
	char outside[VT_PATH_MAX]; /* has newer data, on the saving host alone; "": nothing has */
	bool undefined; /* the definition was changed while the VM ran, and does not name it */
};

#define VM_STATES_MAX 4

/* Files with the state of the VM's TPM, and its NVRAM. */
struct vm_states {
	unsigned count;
	char path[VM_STATES_MAX][VT_PATH_MAX];
};

struct vm_saved {
	size_t xml_len;			 /* how much of the text is libvirt's */
	bool intact;			 /* exactly as vmtwin saved it */
	char host[VT_HOST_NAME_MAX + 1]; /* the host that saved it; "" if written by hand */
	uint64_t sum;			 /* of libvirt's XML on that host */
	/* the host that saved it before that one, and the sum of what libvirt had there */
	char former[VT_HOST_NAME_MAX + 1];
	uint64_t former_sum;
	unsigned generation;	 /* of the inventory that was saved with it; 0: none was */
	bool off;		 /* the cluster had just stopped the VM */
	struct vm_states states; /* the state files that the VM has had */
	unsigned disk_count, unused_count, unused_room;
	struct vm_disk *disk;
	struct vm_unused *unused;
};

/* Appends a zeroed entry to the unused overlays and returns it. */
struct vm_unused *vm_saved_add(struct vm_saved *saved);
/*
 * Returns the entry of the disk with this target, adding an empty one if needed. Returns NULL if
 * there are too many disks.
 */
struct vm_disk *vm_saved_add_disk(struct vm_saved *saved, const char *target);
/* Returns the entry of the disk with this target, or NULL. */
const struct vm_disk *vm_saved_disk(const struct vm_saved *saved, const char *target);

/* Returns true if the set contains path. */
bool vm_states_have(const struct vm_states *states, const char *path);
/* Adds path to the set, unless it is there already, relative or too long, or the set is full. */
void vm_states_add(struct vm_states *states, const char *path);
/* Frees the lists that saved points to, but not saved itself. */
void vm_saved_free(struct vm_saved *saved);

/* Writes this host's name, as saved definitions record it, to out. */
void vm_saved_host(char out[VT_HOST_NAME_MAX + 1]);
/* Returns the checksum of xml, as saved definitions record it. */
uint64_t vm_saved_sum(const char *xml);
/* Returns the checksum of xml's portable form. */
uint64_t vm_saved_portable_sum(const char *xml);
/*
 * Returns true if sum is the checksum of xml's portable form, or of xml itself, as old units have
 * it stored.
 */
bool vm_saved_had_sum(const char *xml, uint64_t sum);
/*
 * Parses the trailing comment of a saved definition into *out. Accepts any text, and ignores what
 * it cannot read. The caller frees *out with vm_saved_free.
 */
void vm_saved_parse(const char *text, struct vm_saved *out);
/*
 * Returns the text to save: xml in its portable form, then a comment with the record `saved`. The
 * caller frees it. Returns NULL if out of memory.
 */
char *vm_saved_format(const char *xml, const struct vm_saved *saved);

#endif
