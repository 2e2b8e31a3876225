/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Where the data of a domain's disks is: each layer of each disk, as the XML names it in any form
 * of <source>, and as the heads of qcow2 images name it where the XML is silent. Reads only.
 */
#ifndef VMTWIN_VM_DISKS_LAYERS_H
#define VMTWIN_VM_DISKS_LAYERS_H

#include "vm/definition/definition.h"
#include "vm/files/image.h"

#define VT_CHAIN_MAX 200 /* layers of one disk, as in libvirt; the rest is not visited */

enum vt_place {
	VT_IN_UNIT,
	VT_SHARED, /* other hosts reach the same data: a network disk, a file on NFS */
	VT_LOCAL,  /* on this host alone, whatever the other one has by that name */
};

struct vt_layer {
	const struct def_disk *disk; /* NULL if the file belongs to no disk */
	const char *target;	     /* vda */
	const char *format;	     /* qcow2; "": not stated */
	const char *pool;	     /* the libvirt pool in which name is a volume; "": none */
	char name[VT_PATH_MAX];	     /* as the XML or the image above calls it */
	char path[VT_PATH_MAX];	     /* without symbolic links; "": no file or device is known */
	char now[2 * VT_PATH_MAX];   /* what to open for that path */
	enum vt_place place;
	unsigned depth; /* 0: the guest writes here; else it is a backing file */
	bool data_file; /* the external data file of the image of that depth */
	bool copy;	/* a block job copies the disk here, and may switch to it */
	bool qcow2;	/* it is such an image, and `head` has its header */
	struct vt_image head;
	/*
	 * The errno of accessing path. It is 0 if the file exists or there is no path, and
	 * ETIMEDOUT if the file is on a share that does not answer.
	 */
	int error;
};

struct vt_disks {
	const char *directory; /* the unit's; "": none */
	/*
	 * Where the unit's files are read: the store's data, or the directory. The directory itself
	 * is not entered otherwise, so a mount that hangs holds nothing up.
	 */
	const char *at;
	/*
	 * Writes a volume's path to out, or another text if it is on the network. Returns false if
	 * that is unknown. If NULL, no volume is resolved. See vt_volume_path.
	 */
	bool (*volume)(void *libvirt, const char *pool, const char *volume, char out[VT_PATH_MAX]);
	void *libvirt;
};

/* A walk through all layers of a list of disks, each disk from the top down. */
struct vt_walk {
	struct vt_disks where;
	const struct def_disk *disk;
	/* The rest is private, and begins as zeros. */
	enum { VT_AT_IMAGE, VT_AT_DATA_FILE, VT_AT_COPY } stage;
	unsigned depth;
	const struct def_image *image; /* NULL: the XML does not name this layer */
	struct vt_step {
		struct vt_layer layer;
		struct vt_image_names names; /* the names in the image's header */
		char base[VT_PATH_MAX];	     /* relative names in its head are beside this */
	} step[2];
};

/* Returns an iterator over all layers of def's disks, for vt_layers_next. It needs no freeing. */
struct vt_walk vt_layers_of(const struct def_vm *def, struct vt_disks where);
/* Returns the next layer, which is valid until the next call, or NULL at the end. */
const struct vt_layer *vt_layers_next(struct vt_walk *walk);
/* Returns true for the image that the disk itself names: no backing file, data file or copy. */
bool vt_layer_is_top(const struct vt_layer *layer);
/*
 * Resolves the path of any file or device. Returns a layer without a disk, whose path and place say
 * where it is, and whose error is 0 if it exists.
 */
struct vt_layer vt_layers_locate(struct vt_disks where, const char *name);
/* Returns true if the path leads to a share that does not answer. */
bool vt_path_hangs(const char *path);
/*
 * Writes path with its symbolic links resolved to out, or path unchanged if there is no such file
 * or its share does not answer.
 */
void vm_real_path(const char *path, char out[VT_PATH_MAX]);

#endif
