/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Shared by the files of the resource agent ocf:vmtwin:vm: its context, and libvirt's view of the
 * domain.
 */
#ifndef VMTWIN_RA_VM_VM_H
#define VMTWIN_RA_VM_VM_H

#include <libvirt/libvirt.h>

#include "base/ready/conditions.h"
#include "ra/ocf/guard.h"
#include "ra/ocf/ocf.h"
#include "vm/running/live.h"
#include "vm/inventory/records.h"
#include "vm/running/domain.h"

/* the persistent definition, with its passwords */
#define VM_INACTIVE (VIR_DOMAIN_XML_INACTIVE | VIR_DOMAIN_XML_SECURE)
#define VM_ABSENT_GRACE_MS 5000 /* libvirt's daemon is restarted, by an upgrade for example */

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
	char files[VT_PATH_MAX + 8];	 /* the directory's files in the store; empty: unknown */
	char config[VT_PATH_MAX + 160];	 /* empty: unknown; only start needs it */
	/* the directory that has snapshots/ and checkpoints/ */
	char history_dir[VT_PATH_MAX + 160];
	char conf_problem[512];		 /* why config is unknown */
	char unmirrored[VM_DISK_NAME];	 /* an unmirrored disk, from vm_follow(); "": none */
	struct vm_states states;	 /* as vm_follow() saw */
	enum vm_followed followed;	 /* by vm_follow() */
	bool starting;			 /* the VM is off, and about to run */
	bool shut_down;			 /* the stop has seen the guest shut down */
	bool failure_logged;		 /* the unit's log has the reason for the failed start */
	struct vt_conditions conditions; /* what a monitor has found */
	long start_tries, start_interval, start_delay, stop_interval;
	long stop_tries; /* 0: as many as the operation's timeout allows */
	virConnectPtr conn;
	virDomainPtr dom;      /* the one handle that lives until vm_disconnect() */
	struct asking *asking; /* of shutdown.c; threads use it until the process ends */
};

enum vm_seen {
	VM_UNKNOWN, /* libvirt gives no state; the reason is in fail */
	VM_NONE,    /* libvirt knows no such domain */
	VM_OFF,
	VM_RUNNING,
	/*
	 * Paused by a person or by its guest, or libvirt did not resume it; the note has the cause.
	 */
	VM_PAUSED,
	/* Paused by libvirt for a moment, as for a snapshot or a dump. It resumes by itself. */
	VM_IN_JOB,
	VM_FULL,   /* paused by QEMU: its disk has no space */
	VM_BROKEN, /* active but unusable; the note has the cause */
};

/*
 * Connects to libvirt and sets vm->conn. Returns 0, -ENOENT if its daemon does not run, or -EIO for
 * other errors. An error fills fail.
 */
int vm_connect(struct vm *vm, struct vt_fail *fail);
/*
 * Connects to libvirt with keepalive, for start and stop, and retries for up to VM_ABSENT_GRACE_MS
 * while the daemon is absent. Returns 0, -ENOENT or -EIO, as vm_connect() does.
 */
int vm_connect_with_retries(struct vm *vm, struct vt_fail *fail);
/*
 * Makes code the action's final result, frees vm->dom and closes the connection. Returns code. Call
 * it last in an action: libvirtd logs an error for a client that just goes away.
 */
enum ocf_code vm_disconnect(struct vm *vm, enum ocf_code code);
/* Returns true if vm->uri is this host's system QEMU, whose processes have pid files here. */
bool vm_is_local_qemu(const struct vm *vm);
/*
 * Finds the domain in libvirt and returns its state, which the static text *note describes. *dom is
 * set to vm->dom, or to NULL for VM_NONE and VM_UNKNOWN; the latter fills fail. It never returns
 * VM_FULL, and a VM_IN_JOB that lasts too long becomes VM_PAUSED.
 */
enum vm_seen vm_query_state(struct vm *vm, virDomainPtr *dom, const char **note,
			    struct vt_fail *fail);
/*
 * Returns the domain's state as vm_query_state() does, but VM_FULL instead of VM_BROKEN if its
 * disks only lack space. It hangs if QEMU does, so stop does not use it.
 */
enum vm_seen vm_query_detailed_state(struct vm *vm, virDomainPtr *dom, const char **note,
				     struct vt_fail *fail);
/*
 * Returns the state of dom, which the static text *note describes. Returns VM_NONE if the domain
 * has vanished, or VM_UNKNOWN with fail filled.
 */
enum vm_seen vm_state(virDomainPtr dom, const char **note, struct vt_fail *fail);
/* Returns true if the guest has suspended itself (ACPI S3). */
bool vm_is_asleep(virDomainPtr dom);
/* Returns true if QEMU has paused the domain because a disk failed or has no space. */
bool vm_has_io_error(virDomainPtr dom);
/*
 * Returns true if a live move has left the domain paused. After that move it must not be resumed,
 * because its disks may be newer than its memory.
 */
bool vm_is_stranded(virDomainPtr dom);
/* Returns true if the domain is off because its guest shut down. */
bool vm_has_shut_down(virDomainPtr dom);
/*
 * Returns true if the domain is off because an administrator has ended it, as by `virsh destroy`.
 */
bool vm_was_ended_by_person(virDomainPtr dom);
/*
 * Waits up to three seconds while the domain is in a state that libvirt often ends by itself, as by
 * restarting the guest. Then returns the result of vm_state().
 */
enum vm_seen vm_await_stable_state(virDomainPtr dom, const char **note, struct vt_fail *fail);
/* Fills fail with libvirt's last error; returns -EIO. */
int vm_libvirt_error(struct vt_fail *fail);

/*
 * Appends a line to the unit's log (`vmtwin log`), unless the log already ends with it. Does
 * nothing for a VM without a unit.
 */
void vm_unit_log(const struct vm *vm, const char *fmt, ...) __attribute__((format(printf, 2, 3)));
/* Writes a line to the unit's log, as vm_unit_log() does, and to Pacemaker's log at that level. */
void vm_log_to_both(const struct vm *vm, const char *level, const char *fmt, ...)
    __attribute__((format(printf, 3, 4)));
/*
 * Returns when the last action other than a probe ended, or 0 if none has. Such an action would
 * have logged that the VM is off.
 */
time_t vm_seen_time(const struct vm *vm);

/*
 * Defines the domain from xml, replacing an older definition of the same VM and name. Returns the
 * domain, which the caller frees, or NULL with fail filled.
 */
virDomainPtr vm_define(struct vm *vm, const char *xml, struct vt_fail *fail);

/*
 * Starts the VM. It runs under guard_run(), and arg is a struct vm. Returns OCF_SUCCESS, also if
 * the VM already runs, or an error code after printing the exit reason.
 */
enum ocf_code vm_start(struct ocf_run *run, struct guard_note *note, void *arg);
/*
 * Runs the action monitor, and calls guard_run() itself. Returns the OCF code for the VM's state.
 */
enum ocf_code vm_monitor(struct vm *vm);
/*
 * Shuts the VM down, by force if necessary, and calls guard_run() itself. Returns OCF_SUCCESS once
 * the VM is seen to be off, or an error code after printing the exit reason.
 */
enum ocf_code vm_stop(struct vm *vm);

/*
 * Returns the directory in which to scan the unit's files: the one in its store if the unit is
 * mounted, else vm->directory. Through the mount each file costs requests to the worker, and with
 * very many files the VM would not start in time.
 */
const char *vm_files_at(const struct vm *vm);
/* Returns how to find the layers of the VM's disks there. It needs vm->conn. */
struct vt_disks vm_disks_here(const struct vm *vm);
/*
 * Reads the VM's records. It has an inventory only if its definition is in the unit, because
 * nothing is saved otherwise. conn resolves volumes, and may be NULL.
 */
struct records *vm_read_records(const struct vm *vm, virConnectPtr conn);

#endif
