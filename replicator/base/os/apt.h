/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Read-only queries to apt, the package manager of Debian and its derivatives. */
#ifndef VMTWIN_BASE_OS_APT_H
#define VMTWIN_BASE_OS_APT_H

#include <stddef.h>
#include <sys/types.h>

#define VT_APT_GET "/usr/bin/apt-get"
#define VT_APT_CONFIG "/usr/bin/apt-config"
/* The arguments of apt-get for an update. A new kernel is a new package; nothing is removed. */
#define VT_APT_UPGRADE "upgrade", "--with-new-pkgs"

/* Names of packages, separated by blanks. What does not fit is left out. */
struct vt_apt_plan {
	char installs[32768];	/* new ones, and newer versions */
	char kept_back[1024];	/* there is a newer version, but apt would not install it */
	char old_kernels[2048]; /* among those that are removed: images, headers and modules */
};

/* Fills in *plan from the output of `apt-get --simulate`. */
void vt_apt_plan_parse(struct vt_apt_plan *plan, const char *output);
/*
 * Fills in *plan with what an update would do, according to the package lists fetched last. Returns
 * 0, or -EIO with an empty plan if apt-get fails or takes longer than limit_ms.
 */
int vt_apt_plan(struct vt_apt_plan *plan, int limit_ms);
/*
 * Fills in *plan with what `apt-get autoremove` would do; apt spares the running kernel and the
 * newest other one. Returns 0, or -EIO with an empty plan if apt-get fails or takes longer than
 * limit_ms.
 */
int vt_apt_plan_autoremove(struct vt_apt_plan *plan, int limit_ms);
/* Returns a process that holds the lock of dpkg, of apt's lists or of its downloads, or 0. */
pid_t vt_apt_lock_holder(void);

#endif
