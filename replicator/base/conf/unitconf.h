/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A unit's file, /etc/vmtwin/units/NAME.conf: "key = value" lines, '#' comments. The same on both
 * hosts. base/conf/unitkeys.h has the keys, their limits and defaults. Of those that only
 * vmtwin-config checks, `storage` and `start_after` are kept here too.
 */
#ifndef VMTWIN_BASE_CONF_UNITCONF_H
#define VMTWIN_BASE_CONF_UNITCONF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/conf/conffile.h"
#include "base/log.h"
#include "base/conf/mode.h"

#define VT_UNITS_MAX 128 /* on one host */
#define VT_UNIT_NAME_MAX 63
#define VT_HOST_NAME_MAX 255
#define VT_PATH_MAX 1024

enum vt_undo {
	VT_UNDO_AUTO, /* where the file system can share blocks, and as long as there is space */
	VT_UNDO_REQUIRED, /* else there is no resync */
	VT_UNDO_OFF
};

struct vt_unitconf {
	char name[VT_UNIT_NAME_MAX + 1];
	char directory[VT_PATH_MAX]; /* as QEMU sees it */
	char store[VT_PATH_MAX];     /* holds data/ and meta/ */
	char domain[128];
	char hosts[2][VT_HOST_NAME_MAX + 1];
	enum vt_mode mode;
	uint16_t port;			 /* of the data link */
	bool fast;			 /* timing = fast: the next three are as it makes them */
	uint32_t link_timeout_ms;	 /* silence after which the data link is given up */
	uint32_t lease_ms;		 /* how long this host may trust its last proof of quorum */
	uint32_t disk_timeout_s;	 /* of a primary's disk; then the other host gets the VM */
	uint32_t outdate_timeout_ms;	 /* for the answer to OUTDATE; then fencing is requested */
	bool allow_unfenced;		 /* fence_vmtwin needs neither quorum nor a witness */
	bool manual_failover;		 /* only the operator promotes a secondary */
	bool compress;			 /* auto: while the link is the limit */
	uint32_t resync_max_mbps;	 /* 0: no limit */
	uint32_t lag_max_mib, lag_max_s; /* mode async: how far the peer may be behind */
	enum vt_undo undo;
	bool drbd; /* storage = drbd: nothing of it is mirrored by vmtwin */
	/* units, separated by blanks, whose VMs are started first; "": none */
	char start_after[512];
};

/* True if name may name a unit: [a-z0-9][a-z0-9._-]{0,62}. */
int vt_unit_name_ok(const char *name);
/* The len bytes at name may name a cluster node. */
bool vt_host_name_ok(const char *name, size_t len);
/* True if key, as it stands in a file, is the one of that row: "fence.host1" of "fence.HOST". */
bool vt_unitconf_key_is(const char *key, const char *row_name);
/* A line with this key and value says the opposite of what `timing = fast` does to it. */
bool vt_unitconf_is_hastened(const char *key, const char *value);
/* vt_conf_make_plain for a unit's file, the site's, vmtwind.conf, or changes to one of them. */
void vt_unitconf_make_plain(char *text, const char *file);
/*
 * Reads the unit's file from dir (normally VT_UNIT_DIR) into conf. Unknown keys, repeated keys, bad
 * values, missing keys: -EINVAL with file, line, what is wrong and, for an unknown key, the nearest
 * known one in fail. No such file: -ENOENT. Other: negative errno.
 */
int vt_unitconf_load(struct vt_unitconf *conf, const char *dir, const char *name,
		     struct vt_fail *fail);
/* The same from text in memory (path is only for messages). */
int vt_unitconf_parse(struct vt_unitconf *conf, const char *name, const char *text,
		      const char *path, struct vt_fail *fail);
/* The same two for the site's file. conf gets what a new unit would have: hosts and times. */
int vt_unitconf_load_site(struct vt_unitconf *conf, const char *path, struct vt_fail *fail);
int vt_unitconf_parse_site(struct vt_unitconf *conf, const char *text, const char *path,
			   struct vt_fail *fail);
/* The pairs of a unit's file, as vt_conf_parse, with what each value means: all who read such files
 * do it by this. */
int vt_unitconf_pairs(const char *text, const char *path, vt_conf_pair pair, void *ctx,
		      struct vt_fail *fail);
struct vt_unitconf_value {
	const char *key, *value;
};
/*
 * The same from keys and values of another source, the command's options; source is how messages
 * call it. A key given again counts as set anew.
 */
int vt_unitconf_build(struct vt_unitconf *conf, const char *name,
		      const struct vt_unitconf_value *values, size_t count, const char *source,
		      struct vt_fail *fail);
/* Writes conf, or the text that it was read from (NULL: none), as a file of dir atomically and
 * durably. -EEXIST: it is there. */
int vt_unitconf_save(const struct vt_unitconf *conf, const char *text, const char *dir,
		     struct vt_fail *fail);
/*
 * The slot (0 or 1) of host in era logs and messages: slot 0 is the host whose name sorts first
 * (strcmp), whatever the order in the file. -ENOENT: host is neither of the two.
 */
int vt_unitconf_slot(const struct vt_unitconf *conf, const char *host);
/* The name of the other one of the two. A slot is no index into hosts. */
const char *vt_unitconf_peer(const struct vt_unitconf *conf, const char *host);

#endif
