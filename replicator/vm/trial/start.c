// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/trial/start.h"

#include <fcntl.h>
#include <libvirt/virterror.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/process/child.h"
#include "base/files/space.h"
#include "vm/disks/lacks.h"
#include "vm/running/qemu_proc.h"
#include "vm/disks/volume.h"
#include "vm/trial/launch.h"
#include "vm/trial/stand_in.h"

#define NAME_BYTES (sizeof VT_TRIAL_PREFIX + VT_UNIT_NAME_MAX)
#define KILL_MS 5000
#define POLL_MS 100

struct trial {
	const struct vt_unitconf *unit;
	char name[NAME_BYTES], nvram[sizeof DEF_NVRAM_DIR + NAME_BYTES + 16];
	struct trial_result *result; /* in memory that the parent shares */
	struct trial_launch launch;
	bool partly;
	struct vt_fail refusal; /* to open an image for writing */
};

int trial_lock(int limit_ms)
{
	int fd = open(VT_RUN_DIR "/" TRIAL_SUFFIX, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	for (uint64_t end_ns = vt_boottime_in_ms(limit_ms); fd >= 0; poll(NULL, 0, POLL_MS)) {
		if (flock(fd, LOCK_EX | LOCK_NB) == 0)
			return fd;
		if (vt_boottime_ns() >= end_ns) {
			close(fd);
			break;
		}
	}
	return -1;
}

void trial_clean_up(const char *unit)
{
	char name[NAME_BYTES];
	struct vt_fail ignored;
	snprintf(name, sizeof name, VT_TRIAL_PREFIX "%s", unit);
	if (qemu_proc_find(name) > 0)
		qemu_proc_kill(name, KILL_MS, &ignored);
}

/* ---- the copy -------------------------------------------------------------------------------- */

static bool qemu_may_read(const struct trial *t, const struct stat *st)
{
	if (st->st_uid == t->launch.user)
		return st->st_mode & S_IRUSR;
	if (st->st_gid == t->launch.group)
		return st->st_mode & S_IRGRP;
	return st->st_mode & S_IROTH;
}

/*
 * A real start gives the unit's images to QEMU's user, and a trial must not. They are that user's
 * while the VM runs on the other host. Outside the unit, only this host's files that the VM would
 * never write to are opened.
 */
static void take_layer(struct trial *t, const struct vt_layer *l)
{
	struct stat st;
	bool of_unit = l->place == VT_IN_UNIT;
	bool only_read = l->depth > 0 || l->disk->readonly;
	if (l->error != 0 || (!of_unit && (l->place != VT_LOCAL || !only_read)) ||
	    stat(l->path, &st) != 0 || !S_ISREG(st.st_mode))
		return;
	if (l->depth == 0 && !l->copy && l->disk->written && !l->disk->transient)
		trial_open_stand_in(l, t->unit->store, t->launch.user, t->launch.group,
				    &t->refusal);
	if (of_unit && !qemu_may_read(t, &st))
		t->partly = true;
	else
		trial_add_disk(t->launch.copy, &t->launch.how, l->path, l->disk->image.node,
			       of_unit);
}

/* QEMU writes to the NVRAM as to a raw disk. The trial itself has only a copy of it. */
static void take_nvram(struct trial *t, struct vt_disks where, const char *path)
{
	struct vt_layer nvram = vt_layers_locate(where, path);
	nvram.disk = &(struct def_disk){.cache = ""};
	if (nvram.error == 0)
		trial_open_stand_in(&nvram, t->unit->store, t->launch.user, t->launch.group,
				    &t->refusal);
}

/* Builds the copy's definition with its disks. Returns false if out of memory. */
static bool make_copy(struct trial *t, struct def_vm *real)
{
	char files[VT_PATH_MAX + 8];
	bool has_nvram = trial_copy_file(real->nvram.file, t->nvram);
	t->launch.how.nvram = has_nvram ? t->nvram : NULL;
	if (!trial_build_definition(&t->launch, real))
		return false;
	snprintf(files, sizeof files, "%s/data", t->unit->store);
	struct vt_walk walk =
	    vt_layers_of(real, vt_disks_with_volumes(t->launch.conn, t->unit->directory, files));
	for (const struct vt_layer *l; (l = vt_layers_next(&walk));)
		take_layer(t, l);
	if (has_nvram)
		take_nvram(t, walk.where, real->nvram.file);
	t->partly |= vm_find_missing_files(real, walk.where, NULL) !=
		     NULL; /* Readiness reports what is missing. */
	return true;
}

/* ---- its start ------------------------------------------------------------------------------- */

static void conclude(struct trial *t, enum trial_outcome outcome, const char *reason)
{
	t->result->outcome = outcome;
	trial_reason(t->result->reason, reason);
}

/* libvirt has no code for this error, and does not say where the module is found. */
static const char *with_package(const char *error, char out[TRIAL_REASON])
{
	if (!strstr(error, "spice") || !strstr(error, "not supported"))
		return error;
	snprintf(out, TRIAL_REASON,
		 "%.400s (Debian 13 has SPICE in the package qemu-system-modules-spice)", error);
	return out;
}

static void start_once(struct trial *t)
{
	char late[80], reason[TRIAL_REASON];
	snprintf(late, sizeof late, "libvirt has not started it within %d s", TRIAL_LIMIT_S);
	conclude(t, TRIAL_FAILED, late); /* if this process is killed now */
	virDomainPtr dom = trial_create(&t->launch);
	if (dom) {
		conclude(t, t->partly ? TRIAL_PARTLY : TRIAL_PASSED, "");
		virDomainDestroy(dom);
		virDomainFree(dom);
		return;
	}
	conclude(t, TRIAL_FAILED, with_package(virGetLastErrorMessage(), reason));
	if (virConnectIsAlive(t->launch.conn) != 1)
		t->result->outcome = TRIAL_UNSURE;
}

static void try_copy(struct trial *t)
{
	if (t->refusal.code < 0) {
		conclude(t, TRIAL_FAILED, t->refusal.text);
		return;
	}
	start_once(t);
	/* A failure is retried once, so that a host does not turn orange for a passing fault. */
	if (t->result->outcome == TRIAL_FAILED)
		start_once(t);
}

static void run_child(struct trial *t, const char *xml)
{
	DEF_AUTO struct def_vm real = def_read(xml);
	if (!real.valid) {
		conclude(t, TRIAL_UNSURE, "the definition is not the XML of a domain");
		return;
	}
	t->launch.how = (struct trial_copy){.name = t->name, .directory = t->unit->directory};
	if (trial_connect(&t->launch) && make_copy(t, &real))
		try_copy(t);
	trial_disconnect(&t->launch);
}

void trial_start(const struct vt_unitconf *unit, const char *xml, struct trial_result *out)
{
	struct trial t = {.unit = unit};
	long begun_ms = trial_now_ms();
	*out = (struct trial_result){.outcome = TRIAL_UNSURE, .reason = "libvirt does not answer"};
	if (vt_run_dir_is_full()) {
		snprintf(out->reason, sizeof out->reason, "/run is nearly full");
		return;
	}
	t.result = vt_child_memory(sizeof *out);
	if (!t.result)
		return;
	*t.result = *out;
	snprintf(t.name, sizeof t.name, VT_TRIAL_PREFIX "%s", unit->name);
	snprintf(t.nvram, sizeof t.nvram, DEF_NVRAM_DIR "/%s_VARS.fd",
		 t.name); /* as libvirt names it */
	trial_clean_up(unit->name);
	unlink(t.nvram);
	pid_t pid = vt_child_fork(); /* libvirt ends the copy with it */
	if (pid == 0) {
		run_child(&t, xml);
		_exit(0);
	}
	vt_child_finish(pid, TRIAL_LIMIT_S * 1000);
	unlink(t.nvram);
	*out = *t.result;
	out->reason[sizeof out->reason - 1] = '\0';
	out->took_ms = trial_now_ms() - begun_ms;
	munmap(t.result, sizeof *out);
}
