/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A VM's definition as values. This is the only reader of a domain's XML, so that all guards know
 * the same VM. It is pure: layers.h finds the files of the disks, and lacks.h what is missing.
 *
 *	DEF_AUTO struct def_vm def = def_read(xml);
 *	for (const struct def_disk *disk = def.disks; disk; disk = disk->next)
 *
 * No text is NULL: what the XML leaves out is "". Lists have the XML's order. The nodes are for
 * code that rewrites the definition; the values stay as they were read.
 */
#ifndef VMTWIN_VM_DEFINITION_DEFINITION_H
#define VMTWIN_VM_DEFINITION_DEFINITION_H

#include <libvirt/libvirt.h>
#include <stdint.h>

#include "base/text/xml.h"

#define DEF_AGENT_CHANNEL "org.qemu.guest_agent.0"
#define DEF_SECRET_DIR "/etc/libvirt/secrets"
#define DEF_NVRAM_DIR "/var/lib/libvirt/qemu/nvram" /* libvirt's default */
#define DEF_VARSTORE_DIR "/var/lib/libvirt/qemu/varstore"
/* libvirt needs it for an emulated TPM. Its package brings swtpm itself. */
#define DEF_TPM_PROGRAM "swtpm_setup"
#define DEF_PAGE_DEFAULT UINT64_MAX

/* One layer of a disk, as far as the XML names it. */
struct def_image {
	xmlNode *node;
	const char *type, *format; /* "block", "qcow2" */
	const char *name;	   /* its path or volume, or else its type; "": it has no source */
	const char *file, *device; /* the name, if it has that type */
	const char *pool;	   /* of a volume */
	bool network, remote;	   /* the image has a server; that server is not this host */
	bool encrypted, sliced;
	/* The backing file and the data file. If NULL, the image's header decides. */
	const struct def_image *below, *data;
};

struct def_disk {
	struct def_disk *next;
	struct def_image image;		       /* the top layer; its node is the <disk> */
	const char *target, *bus, *cache, *io; /* "vda", "virtio", "none", "native" */
	const char *policy;		       /* startupPolicy */
	const char *servers; /* of its top layer, as in a DEF_SERVER; "": it has none */
	bool drive;	     /* for CDs or floppy disks */
	bool cd, lun, readonly, shareable, transient, discards;
	uint64_t metadata_kib; /* of QEMU's cache for a qcow2 image; 0: its default */
	bool reports_full; /* on ENOSPC the guest gets an error, or nothing, instead of a pause */
	bool written;	   /* the guest writes to it: it is neither a drive nor read-only */
	bool own;	   /* written, and not shared with other VMs */
	bool lasting;	   /* own, and not transient: the guest expects to find its data again */
	bool no_snapshot;  /* the definition leaves it out of snapshots */
	bool optional;	   /* the VM is started without its medium */
	bool encrypted;	   /* at least one layer is encrypted */
	struct def_image mirror; /* where a block job writes; without one its node is NULL */
	bool mirror_is_copy, mirror_ready; /* the job is not a commit; the job has caught up */
};

/* A secret of libvirt. Each host keeps its own, outside of the unit. */
struct def_secret {
	struct def_secret *next;
	const char *name; /* its UUID, or else its usage */
	bool by_usage;
	bool key;	/* the secret decrypts data; otherwise it is a server's password */
	const char *of; /* for people: "disk vda", "the TPM", "the NVRAM", "a device" */
};

/* What a domain needs beside its disks, of the host or of files that may be outside the unit's
 * directory. */
enum def_need_kind {
	DEF_NVRAM,
	DEF_TEMPLATE, /* the template from which a missing NVRAM is made */
	DEF_FIRMWARE,
	DEF_KERNEL,
	DEF_INITRD,
	DEF_DTB,
	DEF_BACKING,
	DEF_DATA_FILE, /* of qcow2 */
	DEF_SHARED,    /* a directory that is shared with the guest */
	DEF_DIRECTORY, /* a directory in which QEMU creates a file or a socket */
	DEF_LINE,      /* a device behind a serial line */
	DEF_RANDOM,    /* a source of entropy */
	DEF_BRIDGE,
	DEF_LINK, /* a network interface: of macvtap, or a bridge of Open vSwitch */
	DEF_NETWORK,
	DEF_PCI,
	DEF_DEVICE, /* another device that is passed through: "USB 046d:c31c" */
	DEF_TPM_STATE,
	DEF_TPM_TOOL, /* the program that emulates a TPM */
	DEF_TPM_CHIP,
	DEF_MEMORY,
	DEF_EMULATOR,
	DEF_ROM,
	DEF_INPUT, /* a keyboard or mouse of the host's */
	DEF_FILE,  /* another file that QEMU only reads, or a socket that it connects to */
	DEF_NVDIMM,
	DEF_SECRET, /* by its UUID, or by what it is used for */
	DEF_FILTER,
	DEF_POOL,
	DEF_ADDRESS,	    /* that a console listens on */
	DEF_PORT,	    /* that a console listens on */
	DEF_LISTEN_ADDRESS, /* that another device listens on */
	DEF_LISTEN_PORT,
	DEF_PROCESSOR, /* the highest processor that something is pinned to */
	DEF_PROGRAM,   /* a program that libvirt starts beside QEMU */
	DEF_MODULE,    /* of QEMU: "block-iscsi" */
	DEF_SERVER,    /* of a network disk. One must answer: "ceph1:6789 ceph2:6789" */
	DEF_ZONE,      /* the file of the clock's time zone */
	DEF_DOUBT,     /* something that nothing can judge: "audio/@type=alsa" (kinds.h) */
	DEF_NEED_KINDS
};

struct def_usb {
	enum { DEF_NO_USB, DEF_USB_BY_ID, DEF_USB_BY_PLACE } by;
	unsigned number[2]; /* vendor and product, or bus and device */
};

struct def_need {
	struct def_need *next;
	enum def_need_kind kind;
	const char *name;	 /* never "" */
	const char *uuid;	 /* of a mediated device */
	const char *reason;	 /* of a doubt; a literal */
	bool readonly, virtiofs; /* of a shared directory */
	struct def_usb usb;
};

struct def_vm {
	/*
	 * False if the text is no domain's XML, or memory ran out. All other fields are then empty.
	 */
	bool valid;
	bool live; /* the XML describes a running domain */
	const char *name, *uuid;
	const char *type, *emulator, *arch, *machine;
	const char *user; /* QEMU's, as in a label: "+107:+107" */
	/* The most that it can have while it runs, and what it has, or is started with. */
	uint64_t memory_kib, current_memory_kib;
	unsigned processors, current_processors;
	uint64_t page_kib; /* of its huge pages, or DEF_PAGE_DEFAULT; 0: it has none */
	struct {
		const xmlNode *node; /* for questions to libvirt */
		const char *mode;
		bool checked;	  /* libvirt compares its model with the host before a start */
		bool bare_invtsc; /* the CPU has invtsc, but its timer has no frequency */
		bool bare_reenlightenment; /* reenlightenment is on, without a timer frequency */
		bool unmigratable;	   /* the CPU also has features that QEMU cannot migrate */
		bool hyperv_passed;	   /* the guest has all enlightenments of its host */
	} cpu;
	bool efi;		    /* libvirt is to choose a firmware for UEFI */
	const char *written_loader; /* a firmware's file that keeps the variables itself */
	struct {
		const char *type, *file; /* as the XML names them */
		const char *place;    /* that file, a device, or the file that libvirt will make */
		const char *template; /* from which libvirt makes a missing one */
		bool is_varstore; /* the element is <varstore>: a file of JSON, and no flash chip */
	} nvram;
	struct {
		bool emulated, passed, old; /* by swtpm; the host's chip; version 1.2 */
		const char *state;	    /* of an emulated one; "": libvirt keeps it */
		bool state_is_directory;
	} tpm;
	bool has_agent, agent_connected; /* the channel of the guest agent */
	struct {
		const char *type; /* of the first one that a viewer can show: vnc, spice, or NULL */
		unsigned index;	  /* among the <graphics> */
	} screen;
	bool has_console; /* its first console is a terminal, which `virsh console` can open */
	bool has_hostdev, has_filesystem, has_shmem;
	struct def_disk *disks;
	struct def_secret *secrets; /* one entry for each use */
	struct def_need *needs, *last_need;
	bool preserves_crash; /* libvirt leaves a guest that has crashed as it is */
	bool local_time;      /* the guest's clock begins with the host's local time */
	/* These come from the document around the domain. */
	bool wrapped, backup_runs, block_job_runs;
	const char *memory_file; /* of a snapshot */

	xmlDoc *doc; /* NULL if the text is not XML */
	xmlNode *node, *devices;
	struct def_block *blocks;
};

/*
 * Parses a domain's XML; xml may be any text, or NULL. Returns its values, with `valid` false if it
 * is no domain or memory ran out. The caller frees the result with def_free in any case.
 */
struct def_vm def_read(const char *xml);
/*
 * Parses XML like def_read, but also accepts a <domain> one level below the root, as in libvirt's
 * status file; then `wrapped` is set. The caller frees the result with def_free.
 */
struct def_vm def_read_wrapped(const char *xml);
/*
 * Parses a snapshot's XML. Returns all disks that it names, and its memory_file, to be freed with
 * def_free. The disks have no recorded backing files, because a chain may have been shortened
 * since.
 */
struct def_vm def_read_snapshot(const char *xml);
/*
 * Fetches a domain's XML from libvirt, with flags as for virDomainGetXMLDesc(), and parses it.
 * `valid` is false on failure. The caller frees the result with def_free.
 */
struct def_vm def_query(virDomainPtr dom, unsigned flags);
/*
 * Returns the values of a <domain> element, or an invalid result for NULL, to be freed with
 * def_free. The document stays the caller's.
 */
struct def_vm def_of(xmlNode *domain);
/* Frees a result of any function above, valid or not. Also accepts one that is all zeros. */
void def_free(struct def_vm *def);
#define DEF_AUTO __attribute__((cleanup(def_free)))

/* Returns def's disk with that target, such as "vda", or NULL if there is none. */
struct def_disk *def_disk(const struct def_vm *def, const char *target);
/*
 * Returns true if a and b have equally many network cards, screens, devices of the host and so on.
 * It ignores disks, and the kinds of device that libvirt adds to a running VM by itself.
 */
bool def_has_same_devices(const struct def_vm *a, const struct def_vm *b);
/*
 * Returns zeroed memory that is freed with def. If out of memory, it returns NULL and makes def
 * invalid.
 */
void *def_alloc(struct def_vm *def, size_t bytes);
/*
 * Returns a copy of text that is freed with def. If out of memory, it returns "" and makes def
 * invalid.
 */
const char *def_strdup(struct def_vm *def, const char *text);

#endif
