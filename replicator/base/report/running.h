/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The VMs that run on a host, whoever has started them. They are found by libvirt's pid files,
 * because libvirtd may hang, or sleep until it is asked. vmtwind passes that on to both hosts.
 */
#ifndef VMTWIN_BASE_REPORT_RUNNING_H
#define VMTWIN_BASE_REPORT_RUNNING_H

#include <stdbool.h>
#include <time.h>

#include "base/data/kv.h"

#define VT_RUNNING_DIR "/run/libvirt/qemu"
#define VT_UNPROTECTED_NAMES 300
#define VT_UNPROTECTED_TEXT (2 * VT_UNPROTECTED_NAMES + 32)

/* It is no VM, but the domain of a trial start or of a drill. */
bool vt_running_is_copy(const char *domain);
/* Never blocks. Calls back in the order of the names, and leaves such copies out. */
void vt_running_visit(const char *dir, void (*visit)(const char *domain, time_t since, void *ctx),
		      void *ctx);

/* The running VMs of one host that belong to no unit. */
struct vt_unprotected {
	unsigned count;
	char names[VT_UNPROTECTED_NAMES]; /* as many as fit, each followed by '/', which none has */
};

void vt_unprotected_add(struct vt_unprotected *u, const char *domain);
/* As the keys PREFIXunprotected and PREFIXunprotected-names (docs/internals/CONTROL.md). */
void vt_unprotected_put(const struct vt_unprotected *u, struct vt_kv *kv);
void vt_unprotected_take(struct vt_unprotected *u, const struct vt_kv *kv, const char *prefix);
/* The name at *at, which begins as 0. False: there is no further one. */
bool vt_unprotected_next(const struct vt_unprotected *u, size_t *at,
			 char name[VT_UNPROTECTED_NAMES]);
/* "web, DC01 and 3 more". Returns out. */
const char *vt_unprotected_text(const struct vt_unprotected *u, char out[VT_UNPROTECTED_TEXT]);

#endif
