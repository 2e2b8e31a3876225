/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Where the data of a domain's disks is: each layer of each disk, as the XML names it in any form
 * of <source>, and as the heads of qcow2 images name it where the XML is silent. Reads only.
 */
#ifndef VMTWIN_DOMAIN_LAYERS_H
#define VMTWIN_DOMAIN_LAYERS_H

#include "domain/image.h"

#define VT_CHAIN_MAX 200 /* layers of one disk, as in libvirt; the rest is not visited */

enum vt_place {
	VT_IN_UNIT,
	VT_SHARED, /* other hosts reach the same data: a network disk, a file on NFS */
	VT_LOCAL,  /* on this host alone, whatever the other one has by that name */
};

struct vt_layer {
	const struct _xmlNode *disk; /* its <disk> */
	const char *target;	     /* vda */
	const char *format;	     /* qcow2; "": not told */
	const char *pool;	     /* of libvirt, whose volume name is; "": none */
	char name[VT_PATH_MAX];	     /* as the XML or the image above calls it */
	char path[VT_PATH_MAX];	     /* without symbolic links; "": no file or device is known */
	enum vt_place place;
	unsigned depth; /* 0: the guest writes here; else it is a backing file */
	bool data_file; /* the external data file of the image of that depth */
	bool copy;	/* a block job copies the disk here, and may switch to it */
	/* The guest expects to find again what it writes to the disk: it is no CD or floppy disk,
	 * and not read-only, transient, or shared with other VMs. */
	bool lasting;
	int error; /* errno of looking at path; 0: it is there, or there is no path */
};

struct vt_disks {
	const char *directory; /* the unit's; "": none */
	/* where its files are read: the store's data, or the directory. The directory itself is not
	 * entered otherwise, so a mount that hangs holds nothing up. */
	const char *at;
	/* A volume's path, or another text if it is on the network. False: it can't be told. NULL:
	 * never. See vt_volume_path. */
	bool (*volume)(void *libvirt, const char *pool, const char *volume, char out[VT_PATH_MAX]);
	void *libvirt;
	void (*visit)(const struct vt_layer *layer, void *ctx);
	void *ctx;
};

/* Visits all layers of all disks of a <domain>, each disk from the top down. */
void vt_layers_walk(const struct vt_disks *w, const struct _xmlNode *domain);
/* The same, with this visit and ctx instead of w's. */
void vt_layers_visit(struct vt_disks w, const struct _xmlNode *domain,
		     void (*visit)(const struct vt_layer *layer, void *ctx), void *ctx);
/* The image that the disk itself names: no backing file, data file or copy. */
bool vt_layer_is_top(const struct vt_layer *layer);
/* Fills path, place and error for the file or device that layer->name names. */
void vt_layers_locate(const struct vt_disks *w, struct vt_layer *layer);

#endif
