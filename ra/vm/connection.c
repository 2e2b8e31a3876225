// SPDX-License-Identifier: GPL-2.0-or-later
/* The VM agent's connection to libvirt, its queries of the domain's state, and its log lines. */
#include <errno.h>
#include <fcntl.h>
#include <libvirt/virterror.h>
#include <limits.h>
#include <poll.h>
#include <pthread.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "base/os/kernel.h"
#include "base/paths.h"
#include "base/logs/unit_log.h"
#include "base/text/text.h"
#include "base/unit_paths.h"
#include "ra/vm/domain_states.h"
#include "ra/vm/monitor/lasting.h"
#include "vm/running/connect.h"
#include "vm/disks/volume.h"

#define RETRY_PAUSE_MS 250
#define KEEPALIVE_INTERVAL_S 3
#define KEEPALIVE_COUNT 3
#define DISKS_MAX 64	/* disks that are checked for errors */
#define PASSING_MS 3000 /* for libvirt to end a state that often passes */

bool vm_is_local_qemu(const struct vm *vm)
{
	return strncmp(vm->uri, VT_LIBVIRT_URI, strlen(VT_LIBVIRT_URI)) == 0 ||
	       strncmp(vm->uri, "qemu+unix:///system", 19) == 0;
}

int vm_libvirt_error(struct vt_fail *fail)
{
	virErrorPtr err = virGetLastError();
	char cause[sizeof fail->text - sizeof "libvirt: "];
	vt_abridge(cause, sizeof cause, sizeof cause / 3,
		   err && err->message ? err->message : "unknown error");
	return vt_fail(fail, -EIO, "libvirt: %s", cause);
}

/* libvirt reports a failed connect(2) with the errno in int1. */
static bool daemon_absent(void)
{
	virErrorPtr err = virGetLastError();
	return err && err->code == VIR_ERR_SYSTEM_ERROR &&
	       (err->int1 == ENOENT || err->int1 == ECONNREFUSED);
}

int vm_connect(struct vm *vm, struct vt_fail *fail)
{
	guard_doing(vm->note, "connecting to libvirt at %s", vm->uri);
	vm->dom = NULL;
	vm->conn = vm_libvirt_open(vm->uri);
	if (vm->conn)
		return 0;
	if (!daemon_absent())
		return vm_libvirt_error(fail);
	return vt_fail(fail, -ENOENT,
		       "libvirt does not run (%s), start it: systemctl start libvirtd (or "
		       "virtqemud)",
		       virGetLastErrorMessage());
}

static bool seen_path(const struct vm *vm, char path[PATH_MAX])
{
	return vm->unit && snprintf(path, PATH_MAX, VT_RUN_DIR "/%s.seen", vm->domain) < PATH_MAX;
}

static void mark_seen(const struct vm *vm)
{
	char path[PATH_MAX];
	if (!seen_path(vm, path))
		return;
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd >= 0)
		close(fd);
}

time_t vm_seen_time(const struct vm *vm)
{
	char path[PATH_MAX];
	struct stat st;
	if (seen_path(vm, path) && stat(path, &st) == 0)
		return st.st_mtime;
	return 0;
}

enum ocf_code vm_disconnect(struct vm *vm, enum ocf_code code)
{
	guard_decided(vm->note, code);
	if (!vm->run->probe)
		mark_seen(vm);
	if (vm->dom)
		virDomainFree(vm->dom); /* the handle would keep the connection open */
	if (vm->conn)
		virConnectClose(vm->conn);
	return code;
}

static void *run_events(void *arg)
{
	while (virEventRunDefaultImpl() == 0)
		;
	return arg;
}

static void start_keepalive(struct vm *vm)
{
	static bool running; /* for all connections */
	pthread_t thread;
	if (!running && pthread_create(&thread, NULL, run_events, NULL) == 0) {
		pthread_detach(thread); /* ends with the process */
		running = true;
	}
	if (running)
		virConnectSetKeepAlive(vm->conn, KEEPALIVE_INTERVAL_S, KEEPALIVE_COUNT);
}

int vm_connect_with_retries(struct vm *vm, struct vt_fail *fail)
{
	static bool events; /* libvirt accepts the registration only once */
	uint64_t end_ns = vt_boottime_in_ms(VM_ABSENT_GRACE_MS);
	if (!events)
		events = virEventRegisterDefaultImpl() == 0;
	for (;;) {
		int rc = vm_connect(vm, fail);
		if (rc == 0 && events)
			start_keepalive(vm);
		if (rc != -ENOENT || vt_boottime_ns() >= end_ns || ocf_ms_late(vm->run, 40) == 0)
			return rc;
		poll(NULL, 0, RETRY_PAUSE_MS);
	}
}

void vm_unit_log(const struct vm *vm, const char *fmt, ...)
{
	char text[900];
	va_list ap;
	if (!vm->unit || !vt_unit_name_ok(vm->unit))
		return;
	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	mkdir(VT_LOG_DIR, 0750);
	vt_unit_log_add_unless_repeated(VT_UNIT_LOG(vm->unit), text);
}

void vm_log_to_both(const struct vm *vm, const char *level, const char *fmt, ...)
{
	char text[900];
	va_list ap;
	va_start(ap, fmt);
	vsnprintf(text, sizeof text, fmt, ap);
	va_end(ap);
	vm_unit_log(vm, "%s", text);
	ocf_log(vm->run, level, "%s", text);
}

/*
 * Returns true if lack of space is the only error of the domain's disks. QEMU has to answer this,
 * and cannot while one of its writes is held.
 */
static bool lacks_space(virDomainPtr dom)
{
	virDomainDiskError errors[DISKS_MAX];
	int count = virDomainGetDiskErrors(dom, errors, DISKS_MAX, 0);
	bool space = count > 0;
	for (int i = 0; i < count; i++) {
		space = space && errors[i].error == VIR_DOMAIN_DISK_ERROR_NO_SPACE;
		free(errors[i].disk);
	}
	return space;
}

bool vm_is_asleep(virDomainPtr dom)
{
	int state = 0;
	return virDomainGetState(dom, &state, NULL, 0) == 0 && state == VIR_DOMAIN_PMSUSPENDED;
}

bool vm_has_io_error(virDomainPtr dom)
{
	int state = 0, reason = 0;
	return virDomainGetState(dom, &state, &reason, 0) == 0 && state == VIR_DOMAIN_PAUSED &&
	       reason == VIR_DOMAIN_PAUSED_IOERROR;
}

bool vm_is_stranded(virDomainPtr dom)
{
	int state = 0, reason = 0;
	return virDomainGetState(dom, &state, &reason, 0) == 0 && state == VIR_DOMAIN_PAUSED &&
	       (reason == VIR_DOMAIN_PAUSED_MIGRATION || reason == VM_PAUSED_API_ERROR);
}

bool vm_has_shut_down(virDomainPtr dom)
{
	int state = 0, reason = 0;
	return virDomainGetState(dom, &state, &reason, 0) == 0 && state == VIR_DOMAIN_SHUTOFF &&
	       reason == VIR_DOMAIN_SHUTOFF_SHUTDOWN;
}

enum vm_seen vm_state(virDomainPtr dom, const char **note, struct vt_fail *fail)
{
	int state = 0, reason = 0;
	*note = "running";
	if (virDomainGetState(dom, &state, &reason, 0) != 0) {
		virErrorPtr err = virGetLastError();
		if (err && err->code == VIR_ERR_NO_DOMAIN)
			return VM_NONE; /* a transient domain that has ended */
		vm_libvirt_error(fail);
		return VM_UNKNOWN;
	}
	*note = vm_domain_state(state, reason)->note;
	return vm_domain_state(state, reason)->seen;
}

/* Returns the row for the domain's state, or that of a running domain if libvirt gives none. */
static const struct vm_domain_state *state_row(virDomainPtr dom)
{
	int state = VIR_DOMAIN_RUNNING, reason = 0;
	virDomainGetState(dom, &state, &reason, 0);
	return vm_domain_state(state, reason);
}

bool vm_was_ended_by_person(virDomainPtr dom)
{
	return state_row(dom)->by_person;
}

enum vm_seen vm_await_stable_state(virDomainPtr dom, const char **note, struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(PASSING_MS);
	while (state_row(dom)->passing && vt_boottime_ns() < end_ns)
		poll(NULL, 0, RETRY_PAUSE_MS);
	return vm_state(dom, note, fail);
}

enum vm_seen vm_query_state(struct vm *vm, virDomainPtr *dom, const char **note,
			    struct vt_fail *fail)
{
	guard_doing(vm->note, "asking libvirt for domain %s", vm->domain);
	*note = "not defined";
	*dom = virDomainLookupByName(vm->conn, vm->domain);
	if (!*dom) {
		virErrorPtr err = virGetLastError();
		if (err && err->code == VIR_ERR_NO_DOMAIN)
			return VM_NONE;
		vm_libvirt_error(fail);
		return VM_UNKNOWN;
	}
	enum vm_seen seen = vm_state(*dom, note, fail);
	vm->note->if_stuck = OCF_ERR_GENERIC; /* libvirt has answered */
	if (seen == VM_UNKNOWN || seen == VM_NONE) {
		virDomainFree(*dom);
		*dom = NULL;
	}
	vm->dom = *dom;
	if (!vm_track_job_overdue(vm, seen == VM_IN_JOB))
		return seen;
	*note = "paused by libvirt for a snapshot, dump, save or the like, for minutes now";
	return VM_PAUSED;
}

enum vm_seen vm_query_detailed_state(struct vm *vm, virDomainPtr *dom, const char **note,
				     struct vt_fail *fail)
{
	enum vm_seen seen = vm_query_state(vm, dom, note, fail);
	if (seen != VM_BROKEN)
		return seen;
	if (!lacks_space(*dom)) /* or libvirtd has ended without an answer */
		return vm_state(*dom, note, fail);
	*note = "paused until there is space for its disk on this host";
	return VM_FULL;
}

const char *vm_files_at(const struct vm *vm)
{
	struct statfs fs;
	bool mounted = vm->files[0] && statfs(vm->directory, &fs) == 0 &&
		       fs.f_type == FUSE_SUPER_MAGIC && access(vm->files, R_OK | X_OK) == 0;
	return mounted ? vm->files : vm->directory;
}

struct vt_disks vm_disks_here(const struct vm *vm)
{
	return vt_disks_with_volumes(vm->conn, vm->directory, vm_files_at(vm));
}

struct records *vm_read_records(const struct vm *vm, virConnectPtr conn)
{
	bool is_saved = vm->directory[0] && vt_path_inside(vm->config, vm->directory);
	return records_read(vt_disks_with_volumes(conn, vm->directory, vm_files_at(vm)),
			    is_saved ? vm->directory : NULL, vm->config);
}
