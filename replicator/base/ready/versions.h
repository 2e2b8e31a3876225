/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The releases of the system and of Pacemaker that are installed on the two hosts, and what a
 * difference costs. vmtwind exchanges them. No takeover depends on them.
 */
#ifndef VMTWIN_BASE_READY_VERSIONS_H
#define VMTWIN_BASE_READY_VERSIONS_H

#include "base/data/kv.h"
#include "base/version.h"

/* Arguments for vt_run_file_load(). The second file has what the other host reported last. */
#define VT_OWN_VERSIONS_FILE "own", ".versions"
#define VT_PEER_VERSIONS_FILE "peer", ".versions"

#define VT_OS_RELEASE "/etc/os-release"
#define VT_UPGRADE_GUIDE VT_MANUAL "guide/HOSTS.md"
#define VT_VERSIONS_TEXT 768

/* A member is "" if it is not known. */
struct vt_versions {
	char system[32];      /* "Debian 12" */
	char pacemaker[24];   /* "2.1.5" */
	char feature_set[16]; /* Pacemaker's, "3.16.1" */
};

/*
 * Returns the versions found in the text of os-release(5) and in the output of `pacemakerd
 * --features`. A member that is not found is "".
 */
struct vt_versions vt_versions_parse(const char *os_release, const char *features);
/* Returns true if a package with that version was built for another release than the text of
 * os-release(5) names. A version that does not name its release is accepted. */
bool vt_package_is_foreign(const char *package_version, const char *os_release);

/*
 * Adds the known versions to kv as the keys PREFIXsystem, PREFIXpacemaker and PREFIXfeature-set
 * (docs/internals/CONTROL.md).
 */
void vt_versions_put(const struct vt_versions *versions, struct vt_kv *kv, const char *prefix);
/* Returns the versions in the keys of vt_versions_put(). A missing key yields "". */
struct vt_versions vt_versions_take(const struct vt_kv *kv, const char *prefix);

/* Returns true if a cluster that is led by `leader` refuses the Pacemaker of `joiner`. */
bool vt_versions_refused(const struct vt_versions *joiner, const struct vt_versions *leader);
/*
 * Returns true if the Pacemaker of this host (or of the other one, if this_host is false) is too
 * old to join a cluster that its peer leads. Returns false if that is unknown. It reads the two run
 * files above, which only root can.
 */
bool vt_host_is_too_old(bool this_host);
/* The advice for such a host, in place of `pcs cluster start`. host is a literal, such as "%s". */
#define VT_TOO_OLD(host)                                                                       \
	"Pacemaker on " host " is too old to join the cluster while the other host leads it; " \
	"upgrade as " VT_UPGRADE_GUIDE " says"

/* Returns true if the two run files show different releases of the system on the two hosts. */
bool vt_systems_differ(void);

struct vt_host_versions {
	const char *name;
	struct vt_versions versions;
	bool outside; /* it is known that its Pacemaker is not in the cluster now */
};

/*
 * Returns true if the two hosts' systems or Pacemaker feature sets are known to differ, and writes
 * to text how they differ, what that costs and what to do. The order of the hosts does not matter.
 */
bool vt_versions_compare(const struct vt_host_versions *a, const struct vt_host_versions *b,
			 char text[VT_VERSIONS_TEXT]);

#endif
