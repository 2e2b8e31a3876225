/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The VMs that run on a host, whoever has started them. They are found by libvirt's pid files,
 * because libvirtd may hang, or sleep until it is asked. vmtwind passes that on to both hosts.
 */
#ifndef VMTWIN_BASE_READY_RUNNING_H
#define VMTWIN_BASE_READY_RUNNING_H

#include <stdbool.h>
#include <time.h>

#include "base/data/kv.h"
#include "base/os/domain_files.h"

#define VT_UNPROTECTED_NAMES 300
#define VT_UNPROTECTED_TEXT (2 * VT_UNPROTECTED_NAMES + 32)

/* Returns true if the domain's name is that of a trial start or a drill, not of a real VM. */
bool vt_running_is_copy(const char *domain);
/*
 * Calls visit for each running VM, in the order of their names, with its start time. dir holds
 * libvirt's pid files, normally VT_RUNNING_DIR. Skips trial starts and drills. Never blocks.
 */
void vt_running_visit(const char *dir, void (*visit)(const char *domain, time_t since, void *ctx),
		      void *ctx);

/* The running VMs of one host that belong to no unit. */
struct vt_unprotected {
	unsigned count;
	char names[VT_UNPROTECTED_NAMES]; /* as many as fit, each followed by '/', which none has */
};

/* Counts one more VM in u, and appends its name if it fits. */
void vt_unprotected_add(struct vt_unprotected *u, const char *domain);
/*
 * Adds *u to kv as the keys unprotected and unprotected-names (docs/internals/CONTROL.md), unless
 * its count is 0.
 */
void vt_unprotected_put(const struct vt_unprotected *u, struct vt_kv *kv);
/* Fills in *u from the keys PREFIXunprotected and PREFIXunprotected-names; empty without them. */
void vt_unprotected_take(struct vt_unprotected *u, const struct vt_kv *kv, const char *prefix);
/* Copies the next name to name, and advances *at, which starts at 0. Returns false at the end. */
bool vt_unprotected_next(const struct vt_unprotected *u, size_t *at,
			 char name[VT_UNPROTECTED_NAMES]);
/* Writes the names for people, as in "web, DC01 and 3 more". Returns out. */
const char *vt_unprotected_text(const struct vt_unprotected *u, char out[VT_UNPROTECTED_TEXT]);

#endif
