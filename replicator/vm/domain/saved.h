/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The saved definition as a text: libvirt's XML in its portable form (portable.h), then a comment
 * that tells which host saved it, its checksum, where the VM's data was, and which overlays it had
 * done with at that time. A file that a person wrote or changed has no such comment, or another
 * checksum.
 */
#ifndef VMTWIN_VM_DOMAIN_SAVED_H
#define VMTWIN_VM_DOMAIN_SAVED_H

#include "vm/domain/overlays.h"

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
	/* The definition was changed while the VM wrote to the image, and does not name it. It is
	 * given up only by an orderly stop. */
	bool undefined;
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
	char host[VT_HOST_NAME_MAX + 1]; /* that saved it; "": nobody, it was written by hand */
	uint64_t sum;			 /* of libvirt's XML on that host */
	/* the host that saved it before that one, and the sum of what libvirt had there */
	char former[VT_HOST_NAME_MAX + 1];
	uint64_t former_sum;
	bool off;		 /* the cluster had just stopped the VM */
	struct vm_states states; /* that the VM has had */
	unsigned disk_count, unused_count, unused_room;
	struct vm_disk *disk;
	struct vm_unused *unused;
	/* Not in the text: when a person wrote the XML that is to be started; 0: nobody did. */
	struct timespec entered;
};

/* A new entry at the end, all zeros. NULL: no memory. */
struct vm_unused *vm_saved_add(struct vm_saved *saved);
/* The entry of this path, or NULL. */
const struct vm_unused *vm_saved_find(const struct vm_saved *saved, const char *path);
/* The disk's entry, which is added if there is none. NULL: no memory. */
struct vm_disk *vm_saved_add_disk(struct vm_saved *saved, const char *target);
const struct vm_disk *vm_saved_disk(const struct vm_saved *saved, const char *target); /* or NULL */
/* The first disk with newer data than the unit has, or NULL. */
const struct vm_disk *vm_saved_outside(const struct vm_saved *saved);
bool vm_states_have(const struct vm_states *states, const char *path);
void vm_states_add(struct vm_states *states, const char *path);
void vm_saved_free(struct vm_saved *saved); /* what it points to */

/* This host's name as saved has it. */
void vm_saved_host(char out[VT_HOST_NAME_MAX + 1]);
uint64_t vm_saved_sum(const char *xml);
/* libvirt's XML was saved with this sum: in its portable form, or as it is by an older release. */
bool vm_saved_had_sum(const char *xml, uint64_t sum);
/* Any text; what can't be read counts as not there. To be freed by vm_saved_free. */
void vm_saved_parse(const char *text, struct vm_saved *out);
/* The text for XML and what saved tells besides; to be freed. NULL: no memory. */
char *vm_saved_print(const char *xml, const struct vm_saved *saved);
/* host saved the text from libvirt's definition there, which is another one now (xml): that is the
 * newer one. */
bool vm_saved_is_older(const struct vm_saved *saved, const char *text, const char *host,
		       const char *xml);
/* The VM had done with this overlay, and nobody has written to it since, or only others. */
bool vm_saved_unused(const struct vm_saved *saved, const struct vm_overlay *overlay);

#endif
