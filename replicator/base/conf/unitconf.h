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
	bool fast;			 /* timing = fast; the times below already reflect it */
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

/* Returns 1 if name is valid for a unit, else 0: [a-z0-9][a-z0-9._-]{0,62}, but not "vmtwind". */
int vt_unit_name_ok(const char *name);
/* Returns true if the len bytes at name are a valid name for a cluster node. */
bool vt_host_name_ok(const char *name, size_t len);
/*
 * Returns true if key, as written in a file, matches row_name: "fence.host1" matches "fence.HOST".
 */
bool vt_unitconf_key_is(const char *key, const char *row_name);
/*
 * Returns true if value is the key's default and `timing = fast` replaces that default. In a file
 * with `timing = fast`, such a line would be misleading.
 */
bool vt_unitconf_is_hastened(const char *key, const char *value);
/*
 * Rewrites the keys and values in text in their plain form, as vt_conf_make_plain() does. text is a
 * unit's file, the site's file, vmtwind.conf, or changes to one of them; file is the text that has
 * the `hosts` line.
 */
void vt_unitconf_make_plain(char *text, const char *file);
/*
 * Reads the unit's file from dir (normally VT_UNIT_DIR) into conf. Returns 0, -ENOENT if there is
 * no such file, or another negative errno, with a message in fail. Unknown, repeated or missing
 * keys and bad values give -EINVAL; the message then has the file, the line, the error and, for an
 * unknown key, the nearest known one.
 */
int vt_unitconf_load(struct vt_unitconf *conf, const char *dir, const char *name,
		     struct vt_fail *fail);
/*
 * Parses text, the file of the unit `name`, into conf; path is only for messages. Returns 0, or
 * -EINVAL with a message in fail.
 */
int vt_unitconf_parse(struct vt_unitconf *conf, const char *name, const char *text,
		      const char *path, struct vt_fail *fail);
/*
 * Reads the site's file at path, and fills conf with what a new unit would have: hosts and times.
 * Returns 0; -ENOENT, leaving fail untouched; or another negative errno with a message in fail.
 */
int vt_unitconf_load_site(struct vt_unitconf *conf, const char *path, struct vt_fail *fail);
/*
 * Parses text, the site's file, and fills conf with what a new unit would have: hosts and times.
 * path is only for messages. Returns 0, or -EINVAL with a message in fail.
 */
int vt_unitconf_parse_site(struct vt_unitconf *conf, const char *text, const char *path,
			   struct vt_fail *fail);
/*
 * Calls pair for each key and value in the text of a unit's file, in their plain form. All readers
 * of such files use this. Returns 0, or a negative errno with a message in fail, as vt_conf_parse()
 * does.
 */
int vt_unitconf_pairs(const char *text, const char *path, vt_conf_pair pair, void *ctx,
		      struct vt_fail *fail);
struct vt_unitconf_value {
	const char *key, *value;
};
/*
 * Fills conf for the unit `name` from count keys and values, such as a command's options, with the
 * checks and defaults of a file. Messages refer to them as source. If a key is repeated, the last
 * value counts. Returns 0, or -EINVAL with a message in fail.
 */
int vt_unitconf_build(struct vt_unitconf *conf, const char *name,
		      const struct vt_unitconf_value *values, size_t count, const char *source,
		      struct vt_fail *fail);
/*
 * Creates the unit's file in dir, atomically and durably. Its content is text, from which conf was
 * read, or is generated from conf if text is NULL. Returns 0, or a negative errno with a message in
 * fail: -EEXIST if the file exists already.
 */
int vt_unitconf_save(const struct vt_unitconf *conf, const char *text, const char *dir,
		     struct vt_fail *fail);
/*
 * Returns the slot (0 or 1) of host in era logs and messages, or -ENOENT if it is not one of the
 * unit's hosts. Slot 0 is the host whose name sorts first (strcmp), whatever the order in the file,
 * so a slot is no index into conf->hosts.
 */
int vt_unitconf_slot(const struct vt_unitconf *conf, const char *host);
/* Returns the name of the unit's host other than `host`. The result points into conf. */
const char *vt_unitconf_peer(const struct vt_unitconf *conf, const char *host);

#endif
