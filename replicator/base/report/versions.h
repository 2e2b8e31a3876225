/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The releases of the system and of Pacemaker that are installed on the two hosts, and what a
 * difference costs. vmtwind exchanges them. They are only shown: nothing is decided by them.
 */
#ifndef VMTWIN_BASE_REPORT_VERSIONS_H
#define VMTWIN_BASE_REPORT_VERSIONS_H

#include "base/data/kv.h"
#include "base/version.h"

/* For vt_run_file_load(). The second file has what the other host has told last. */
#define VT_OWN_VERSIONS_FILE "own", ".versions"
#define VT_PEER_VERSIONS_FILE "peer", ".versions"

#define VT_OS_RELEASE "/etc/os-release"
#define VT_UPGRADE_GUIDE VT_GUIDE "UPGRADING.md"
#define VT_VERSIONS_TEXT 768

/* A member is "" if it is not known. */
struct vt_versions {
	char system[32];      /* "Debian 12" */
	char pacemaker[24];   /* "2.1.5" */
	char feature_set[16]; /* Pacemaker's, "3.16.1" */
};

/* Takes the text of os-release(5), and the output of `pacemakerd --features`. */
struct vt_versions vt_versions_parse(const char *os_release, const char *features);
/* Returns true if a package with that version was built for another release than the text of
 * os-release(5) names. A version that does not name its release is accepted. */
bool vt_package_is_foreign(const char *package_version, const char *os_release);

/* The keys are PREFIXsystem, PREFIXpacemaker and PREFIXfeature-set (docs/internals/CONTROL.md). */
void vt_versions_put(const struct vt_versions *versions, struct vt_kv *kv, const char *prefix);
struct vt_versions vt_versions_take(const struct vt_kv *kv, const char *prefix);

/* Returns true if a cluster that is led by `leader` refuses the Pacemaker of `joiner`. */
bool vt_versions_refused(const struct vt_versions *joiner, const struct vt_versions *leader);
/* The same for this host or (false) the other one, by the two files. Only root can read them. */
bool vt_host_is_too_old(bool this_host);
/* What to say of such a host in place of `pcs cluster start`. The host is a literal, such as "%s".
 */
#define VT_TOO_OLD(host)                                                                       \
	"Pacemaker on " host " is too old to join the cluster while the other host leads it; " \
	"upgrade as " VT_UPGRADE_GUIDE " says"

struct vt_host_versions {
	const char *name;
	struct vt_versions versions;
	bool outside; /* it is known that its Pacemaker is not in the cluster now */
};

/* Words how two hosts differ, what that costs and what to do. Returns false if they do not differ,
 * as far as is known. The order of the hosts does not matter. */
bool vt_versions_compare(const struct vt_host_versions *a, const struct vt_host_versions *b,
			 char text[VT_VERSIONS_TEXT]);

#endif
