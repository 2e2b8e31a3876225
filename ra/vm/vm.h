/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the parts of ocf:vmtwin:vm share: one call of the agent, and libvirt's view of the
 * domain. */
#ifndef VMTWIN_RA_VM_VM_H
#define VMTWIN_RA_VM_VM_H

#include <libvirt/libvirt.h>

#include "base/report/conditions.h"
#include "ra/ocf/guard.h"
#include "ra/ocf/ocf.h"
#include "vm/domain/live.h"
#include "vm/domain/saved.h"

/* the persistent definition, with its passwords */
#define VM_INACTIVE (VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE)
#define VM_ABSENT_GRACE_MS 5000 /* libvirt's daemon is restarted, by an upgrade for example */

#define VM_DEFINITIONS_DIR "/etc/libvirt/qemu" /* NAME.xml */
#define VM_GUARD_SHARE 97 /* percent of the time limit after which a hung libvirt is given up */
#define VM_DISK_NAME 64

enum vm_followed {
	VM_UNSAVED, /* something could not be saved, or not in time */
	VM_SAVED,
	VM_UNSETTLED, /* nothing is saved: see ra/vm/definition/settle.h */
};

struct vm {
	struct ocf_run *run;
	struct guard_note *note;
	const char *unit; /* NULL: not a mirrored one */
	const char *uri;
	char domain[128];
	char directory[VT_PATH_MAX + 1]; /* the unit's; empty: unknown */
	char store[VT_PATH_MAX];	 /* empty: unknown */
	char files[VT_PATH_MAX + 8];	 /* of that, in the unit's store; empty: unknown */
	char config[VT_PATH_MAX + 160];	 /* empty: unknown; only start needs it */
	/* the directory that has snapshots/ and checkpoints/ */
	char history_dir[VT_PATH_MAX + 160];
	char conf_problem[512];		 /* why config is unknown */
	char unmirrored[VM_DISK_NAME];	 /* a disk that is not, as vm_follow() saw; "": none */
	struct vm_states states;	 /* as vm_follow() saw */
	enum vm_followed followed;	 /* by vm_follow() */
	bool starting;			 /* the VM is off, and about to run */
	bool shut_down;			 /* the stop has seen its guest do that */
	bool failure_told;		 /* the unit's log says why it does not start */
	struct vt_conditions conditions; /* that a monitor has found */
	long start_tries, start_interval, start_delay, stop_interval;
	long stop_tries; /* 0: as many as the operation's timeout allows */
	virConnectPtr conn;
	virDomainPtr dom;      /* the one handle that lives until vm_disconnect() */
	struct asking *asking; /* of shutdown.c; threads use it until the process ends */
};

enum vm_seen {
	VM_UNKNOWN, /* libvirt can't tell; the reason is in fail */
	VM_NONE,    /* libvirt knows no such domain */
	VM_OFF,
	VM_RUNNING,
	/* by a person or by its guest, or libvirt did not resume it; note tells which */
	VM_PAUSED,
	VM_IN_JOB, /* by libvirt for a moment: a snapshot, a dump; it goes on by itself */
	VM_FULL,   /* paused by QEMU: its disk has no space */
	VM_BROKEN, /* active but of no use: note tells why */
};

/* Connects to libvirt. 0; -ENOENT: its daemon does not run; -EIO: other, with the reason in
 * fail. */
int vm_connect(struct vm *vm, struct vt_fail *fail);
/* The same with patience while the daemon is absent, and with keepalive: for start and stop. */
int vm_connect_patiently(struct vm *vm, struct vt_fail *fail);
/* The last thing that an action does, with its result. libvirtd logs an error for a client that
 * just goes away. */
enum ocf_code vm_disconnect(struct vm *vm, enum ocf_code code);
/* True if a domain of this URI is a QEMU process of this host that can be looked for by pid
 * file. */
bool vm_is_local_qemu(const struct vm *vm);
/* What the domain does. *dom is set (it is vm->dom) unless VM_UNKNOWN, VM_NONE. */
enum vm_seen vm_look(struct vm *vm, virDomainPtr *dom, const char **note, struct vt_fail *fail);
/* The same, and tells VM_FULL from VM_BROKEN. It hangs if QEMU does, so stop does not use it. */
enum vm_seen vm_look_closely(struct vm *vm, virDomainPtr *dom, const char **note,
			     struct vt_fail *fail);
/* The same for a domain handle. */
enum vm_seen vm_state(virDomainPtr dom, const char **note, struct vt_fail *fail);
/* Suspended by its own guest (ACPI S3). */
bool vm_is_asleep(virDomainPtr dom);
/* Paused by QEMU, since a disk failed or has no space. */
bool vm_has_io_error(virDomainPtr dom);
/* Paused by a live move: after that move it must not go on, for its disks may be newer. */
bool vm_is_stranded(virDomainPtr dom);
/* Off because its guest shut down. */
bool vm_has_shut_down(virDomainPtr dom);
/* Returns true if it is off because an administrator has ended it, as by `virsh destroy`. */
bool vm_was_ended_by_person(virDomainPtr dom);
/* As vm_state(), but gives libvirt a moment if it may be about to restart the guest itself. */
enum vm_seen vm_await_passing(virDomainPtr dom, const char **note, struct vt_fail *fail);
/* Fills fail with libvirt's last error; returns -EIO. */
int vm_libvirt_error(struct vt_fail *fail);

/* A line for the unit's log, `vmtwin log`; nothing for a VM without a unit. Not again if that is
 * what it ends with. */
void vm_story(const struct vm *vm, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* The same, and for Pacemaker's log too. */
void vm_tell(const struct vm *vm, const char *level, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/* When the last action ended that would have told the log of a VM that is off; 0: never. */
time_t vm_seen_time(const struct vm *vm);

/* Defines the domain from xml, in the place of another one of its name. NULL with fail. */
virDomainPtr vm_define(struct vm *vm, const char *xml, struct vt_fail *fail);

/* The action's body, run under guard_run. arg is struct vm. */
enum ocf_code vm_start(struct ocf_run *run, struct guard_note *note, void *arg);
/* These call guard_run themselves. */
enum ocf_code vm_monitor(struct vm *vm);
enum ocf_code vm_stop(struct vm *vm);

/* Where all files of the unit's directory are looked at: in its store, if that is what is mounted.
 * Through the mount each file costs requests to the worker: with very many of them the VM would not
 * start in time. */
const char *vm_files_at(const struct vm *vm);

#endif
