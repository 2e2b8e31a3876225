/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The host check: the facts about this host and its network paths to the other one, and their
 * evaluation. gather*.c fill in the structures, and check*.c evaluate them. The evaluation looks up
 * nothing but the names in its advice (base/os/distribution.h). Throughout, zero means "unknown".
 * Unknown facts are not evaluated, but a part that timed out is reported.
 */
#ifndef VMTWIN_CRM_CONFIG_SITE_HOST_HOST_H
#define VMTWIN_CRM_CONFIG_SITE_HOST_HOST_H

#include "vm/disks/layers.h"
#include "vm/running/only_copy.h"
#include "base/ready/ready.h"
#include "base/ready/versions.h"
#include "base/text/domain.h"
#include "crm-config/plan/cluster/check.h"
#include "crm-config/site/host/facts.h"
#include "crm-config/site/host/updates.h"

#define HOST_PATHS_MAX 16
#define HOST_NAMES_MAX 8
#define HOST_DISKS_MAX 64
#define HOST_NEEDS_MAX 64
#define HOST_PAGE_SIZES 4 /* of huge pages */
#define HOST_ADDR_MAX 64
#define HOST_DEVICE_MAX 16
#define HOST_TYPE_MAX 32
#define HOST_UUID_MAX 40
#define HOST_PINGS 20
#define HOST_FLUSHES 20
#define HOST_RESOURCES_MAX 64
#define HOST_STATE_MAX 32
#define HOST_META_BYTES 4096

/* The state of one part of the gathering: not started, timed out, or finished. */
enum host_progress { HOST_NOT_STARTED, HOST_TIMED_OUT, HOST_FINISHED };
enum tristate { TRISTATE_UNKNOWN, TRISTATE_NO, TRISTATE_YES };

/* A systemd unit at boot. */
enum host_boot { HOST_BOOT_UNKNOWN, HOST_BOOT_ABSENT, HOST_BOOT_OFF, HOST_BOOT_ON };
enum host_service {
	HOST_S_COROSYNC,
	HOST_S_PACEMAKER,
	HOST_S_VMTWIND,
	HOST_S_GUESTS,
	HOST_S_DRBD,
	HOST_SERVICES
};

struct host_system {
	enum host_progress progress;
	bool root;		    /* the check runs as root; otherwise it finds out little */
	enum tristate fuse_known;   /* the kernel lists the file system */
	int fuse_error;		    /* errno of opening /dev/fuse; 0: it opens */
	int uring_error;	    /* errno of io_uring_setup; 0: it works */
	enum tristate synchronised; /* the kernel reports the clock as synchronised */
	enum host_boot boot[HOST_SERVICES];
	bool guests_only_stop; /* libvirt-guests neither saves nor starts VMs, as on Debian */
	/* The errno of stat() on the configured watchdog; ENODEV if it is no character device. */
	int watchdog_error;
	/* Whether SELinux is enforcing, and whether it lets VMs use FUSE. */
	enum tristate selinux, selinux_fuse;
	/* Whether AppArmor is enabled. */
	enum tristate apparmor;
	char apparmor_local[4096]; /* what the site added to virt-aa-helper's profile */
	/* Whether alert.conf has a target, sendmail exists if needed, and vmtwin-watch runs. */
	enum tristate alerts, sendmail, watched;
	char alert_error[512];
	char backup_error[512];	 /* why no backup could be made */
	bool account_is_open;	 /* hacluster's password is not locked */
	enum tristate firewalld; /* firewalld is running */
	/* nftables' rules for incoming packets may drop or reject something */
	bool nft_filters;
};

/* The running cluster, asked through its sockets. */
struct host_cluster {
	enum host_progress progress;
	enum tristate corosync, vmtwind; /* they answer */
	char vmtwind_error[256];	 /* why vmtwind doesn't */
	char node[VT_HOST_NAME_MAX + 1]; /* own name by vmtwind; "": unknown */
	/* The longest delays that vmtwind saw in the last delays_within_s seconds (0: unknown). */
	long host_delay_ms, ring_delay_ms, delays_within_s;
	/* The other host's time zone, as its readiness reports it. */
	struct vt_zone peer_zone;
	/* How often vmtwind has lost a node since it started. */
	long nodes_lost;
	uint32_t lease_ms[VT_UNITS_MAX]; /* in force; 0: the unit does not run here */
	uint8_t link_up[VT_UNITS_MAX];	 /* enum tristate: the unit's data link is up */
	/* What vmtwind knows of both hosts' versions. */
	char peer[VT_HOST_NAME_MAX + 1];
	struct vt_versions versions, peer_versions;
	/* The version of vmtwin's package if that was built for another release, else "". */
	char foreign_package[HOST_VERSION_MAX];
};

struct host_name {
	char host[VT_HOST_NAME_MAX + 1];
	int error; /* of getaddrinfo; 0: it resolves */
	/* Whether the name resolves to a loopback address, and to one in corosync's nodelist. */
	bool loopback, listed;
	char addr[HOST_ADDR_MAX]; /* the first address, or the loopback one */
};

enum host_port { HOST_PORT_UNASKED, HOST_PORT_OPEN, HOST_PORT_REFUSED, HOST_PORT_SILENT };

/* The network path from one of this host's ring addresses to the other host's in that ring. */
struct host_path_facts {
	enum host_progress progress;
	char peer[VT_HOST_NAME_MAX + 1];
	unsigned ring;
	char own[HOST_ADDR_MAX], other[HOST_ADDR_MAX]; /* as corosync.conf has them */
	bool unresolved; /* one of them is a name that does not resolve */
	bool own_here;	 /* own is configured on device */
	char device[HOST_DEVICE_MAX];
	enum tristate carrier;
	int mtu;
	long speed_mbit;	 /* 0: the device doesn't say */
	int route_error;	 /* errno; 0: there is a route */
	char via[HOST_ADDR_MAX]; /* the address that packets leave with, if it isn't own; else "" */
	int ping_error;		 /* errno: could not be asked */
	unsigned sent, answered;
	uint32_t median_us;
	/*
	 * The largest packet size, in bytes, that got through unfragmented; 0: none, or not tried.
	 */
	int mtu_passed;
	enum tristate link;	    /* corosync reports the link as connected */
	uint8_t port[VT_UNITS_MAX]; /* enum host_port, of the unit's data port there */
};

enum host_cache { HOST_CACHE_UNKNOWN, HOST_CACHE_NONE, HOST_CACHE_VOLATILE };

/* The file system that holds a unit's store, or will hold it. */
struct host_disk {
	enum host_progress progress;
	int error;		  /* errno if it could not be inspected */
	char path[VT_PATH_MAX];	  /* the deepest directory that is there already */
	char type[HOST_TYPE_MAX]; /* of the file system: "ext4" */
	bool no_barrier;	  /* a mount option says that flushes may be lost */
	uint64_t total, free_bytes;
	bool has_data;
	uint64_t data_bytes;	   /* of the unit's files in the store */
	int write_error;	   /* errno of making a file there */
	int direct_error;	   /* errno of opening it with O_DIRECT, or of writing so */
	int xattr_error;	   /* errno of setting an extended attribute */
	enum tristate entry_types; /* readdir() reports the entries' types */
	uint32_t flush_us;	   /* median of a 4 KiB write and its flush; 0: not measured */
	struct vt_fail link;	   /* vt_mount_check_path() of the unit's directory */
	enum host_cache cache;	   /* the device's write cache, as the kernel reports it */
};

/* A virtual disk of a domain. */
struct host_vdisk {
	char target[HOST_TYPE_MAX], cache[HOST_TYPE_MAX]; /* "vda"; "": the default */
	char source[VT_PATH_MAX];			  /* the file, device or volume; "": none */
	char format[HOST_TYPE_MAX];		    /* the driver's type; "": the default, raw */
	char bus[HOST_TYPE_MAX], io[HOST_TYPE_MAX]; /* "sata", "native"; "": the default */
	bool file, writable;
	bool lasting;		    /* as in struct def_disk, or a shareable file */
	bool untuned, has_iothread; /* as in vm/definition/tuning.h */
	bool in_use;		    /* the VM runs here, with this source */
	bool only_live; /* the definition has neither its image nor a disk of that target */
	bool redefined; /* the definition has another image for that target */
	enum vt_place place;
	enum tristate here;	 /* this host has the source, or the VM starts without it */
	char spare[VT_PATH_MAX]; /* a name in the unit that no file has, for a copy */
};

enum host_uplink {
	HOST_UPLINK_OTHER, /* it is not known, or it is no network card and works */
	HOST_UPLINK_WIRED, /* a network card with a carrier */
	HOST_UPLINK_DEAD,
	HOST_UPLINK_NONE,
};

/* Something that a domain needs from its host, such as a file, a device or a network. */
struct host_need {
	enum def_need_kind kind;
	enum tristate here; /* this host has it */
	/* of a network or a pool; a secret is active if it has a value */
	enum tristate active, at_boot;
	enum vt_place place;	  /* of a file */
	bool passing;		  /* nothing that the guest writes is kept there */
	bool only_live;		  /* the running VM writes there; by its definition it would not */
	bool directory;		  /* a pool that is only that: building it formats nothing */
	bool own_network;	  /* libvirt routes or isolates it, so each host has another one */
	bool spanning_tree;	  /* of a bridge */
	enum host_uplink uplink;  /* of a bridge or an interface */
	bool no_iommu;		  /* a PCI device that cannot be passed through for that reason */
	bool is_private;	  /* of a secret */
	bool virtiofs;		  /* of a shared directory */
	bool tried;		  /* a doubt that an administrator has settled */
	const char *reason;	  /* of a doubt */
	char of[HOST_TYPE_MAX];	  /* the target of the disk that it belongs to, or "" */
	char uuid[HOST_UUID_MAX]; /* of a secret that this host has, or of a mediated device */
	struct def_usb usb;
	char name[VT_PATH_MAX];
};

enum host_source { HOST_S_NONE, HOST_S_LIBVIRT, HOST_S_FILE }; /* where the domain's XML is from */

struct host_domain {
	enum host_source source;
	char uuid[VT_UUID_TEXT];	 /* in that XML, or else libvirt_uuid; "": not known */
	char libvirt_uuid[VT_UUID_TEXT]; /* of the domain that has its name on this host */
	enum tristate autostart;
	char problem[256]; /* why the file that the VM is started from can't be read */
	/* The definition is missing, and libvirt does not know the VM: it has never been here. */
	bool unfilled;
	bool spoilt;  /* that file exists, but is not a definition */
	bool doubted; /* others than root can change the file that the VM is started from */
	char machine[HOST_MACHINE_MAX], cpu_mode[HOST_TYPE_MAX];
	bool running;	      /* on this host */
	bool has_dirty_layer; /* so a block job could end its QEMU */
	bool live_unknown;    /* the running VM's XML could not be read */
	bool unanswered;      /* libvirt did not answer for some need */
	bool run_full;	      /* vt_run_dir_is_full() */
	bool fuse_forbidden;  /* SELinux keeps QEMU from the files in a unit's mount */
	bool unsaved;	      /* this host's libvirt has an edit that the unit lacks */
	struct vt_job job;    /* that has a record */
	struct vt_snapshots snapshots;
	char abandoned[VT_PATH_MAX]; /* snapshot_abandoned_overlay(); "": there is none */

	struct vm_only_copy only_copy;
	struct vt_fail doubled; /* vm_disks_check_apart() of its definition */
	char
	    refused[500]; /* why the agent would refuse a start, by the records; "": it would not */
	/* The first file that it needs, and the first medium, on a share that does not answer. */
	struct host_hanging {
		char path[VT_PATH_MAX]; /* "": there is none */
		char drive[HOST_TYPE_MAX];
	} hanging_file, hanging_medium;
	bool sealed_secrets;	 /* libvirt encrypts their files with a key of its host */
	bool local_time;	 /* as in struct def_vm */
	char keys[VT_KEYS_TEXT]; /* vm_secrets_fingerprint() */
	char namesake[128];	 /* another VM in libvirt that has its name or its uuid; "": none */
	char namesake_uuid[VT_UUID_TEXT];
	char unfit[400]; /* why QEMU here can't run that machine or CPU; "": it can */
	struct vt_hardware hardware;
	uint64_t memory_kib;
	/* The size of its huge pages: 0 if it uses none, DEF_PAGE_DEFAULT for the default size. */
	uint64_t page_kib;
	unsigned disks;
	bool more_disks; /* than the table holds */
	struct host_vdisk disk[HOST_DISKS_MAX];
	/* The running VM's disk with the worst cache mode; not writable: all bypass the cache. */
	struct host_vdisk cached;
	unsigned needs;
	bool more_needs;
	struct host_need need[HOST_NEEDS_MAX];
};

/* The host's memory in KiB. "coming" is the need of the VMs that do not run here now. */
struct host_memory {
	uint64_t total, available, coming; /* total counts swap space too; 0: not found out */
	struct host_pages {
		uint64_t size, count, free, coming; /* count is a number of pages */
	} pages[HOST_PAGE_SIZES];		    /* the default size first */
};

struct host_vms {
	enum host_progress progress;
	struct host_memory memory;
	char problem[256]; /* why libvirt can't be asked; "": it can */
	/* libvirt has answered, so a timeout was caused by the files that domains need. */
	bool asked;
	struct host_domain domain[VT_UNITS_MAX];
};

/* ---- DRBD: inspected only if a unit uses it ---- */

/*
 * A running DRBD resource, with the state of its first volume and connection from `drbdsetup status
 * --verbose`. A string is "" if it was not reported.
 */
struct host_resource {
	char name[VT_UNIT_NAME_MAX + 1]; /* truncated if too long */
	bool has_minor;
	unsigned minor;
	char suspended[HOST_STATE_MAX], disk[HOST_STATE_MAX];
	char connection[HOST_STATE_MAX], replication[HOST_STATE_MAX], peer_disk[HOST_STATE_MAX];
};

struct host_drbd {
	enum host_progress progress;
	enum tristate agent;	  /* ocf:linbit:drbd is installed */
	enum tristate scripts[3]; /* by enum config_drbd: both of that module's scripts are */
	char uname[VT_HOST_NAME_MAX + 1];
	bool more_resources; /* than the table holds */
	unsigned resources;
	struct host_resource resource[HOST_RESOURCES_MAX];
};

enum host_meta { HOST_META_UNKNOWN, HOST_META_NONE, HOST_META_8, HOST_META_9 };

/* A unit's volume. */
struct host_volume {
	enum host_progress progress;
	int res_error;	       /* errno of reading /etc/drbd.d/UNIT.res */
	char res[VT_HASH_MAX]; /* that file's hash, from vt_digest_text() */
	char refused[200];     /* drbdadm's error; "": it accepts the file, or was not asked */
	enum tristate boot;    /* drbd@UNIT is started at boot */
	int definition_error;  /* errno of reading its domain's XML */
	int disk_error;	       /* errno of opening drbd_disk; ENOTBLK: no block device */
	uint64_t bytes;
	char used[200]; /* "mounted at /srv"; "": not, as far as is seen */
	enum host_meta meta;
};

struct host_names {
	enum host_progress progress;
	unsigned count;
	struct host_name name[HOST_NAMES_MAX];
};

struct host_inventory {
	bool more_units, more_paths;	 /* than the tables hold */
	char peer[VT_HOST_NAME_MAX + 1]; /* what --peer names; "": the other host of each unit */
	struct host_facts own;
	struct host_system system;
	struct host_cluster cluster;
	struct host_names names;
	enum host_progress updates_progress;
	struct host_updates updates;
	unsigned paths;
	struct host_path_facts path[HOST_PATHS_MAX];
	/* each by the unit's number in config_facts, as the arrays above */
	struct host_disk disk[VT_UNITS_MAX];
	struct host_vms vms;
	struct host_drbd drbd;
	struct host_volume volume[VT_UNITS_MAX];
};

/* The other host's facts, and when they were gathered, by this host's wall clock. */
struct host_peer {
	const struct host_facts *facts; /* NULL: none given */
	int64_t here_ms;
};

/*
 * Evaluates the facts gathered in host, compares them with peer's if those are given, and adds the
 * findings to out. f->cib is not used.
 */
void host_check(const struct config_facts *f, const struct host_inventory *host,
		const struct host_peer *peer, struct findings *out);

#endif
