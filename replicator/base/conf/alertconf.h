/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Parses vmtwin-alert.conf(5), which defines who receives alerts, and how soon. */
#ifndef VMTWIN_BASE_CONF_ALERTCONF_H
#define VMTWIN_BASE_CONF_ALERTCONF_H

#include <stdint.h>

#include "base/conf/conffile.h"
#include "base/log.h"

#define VT_TARGETS_MAX 4
#define VT_TARGET_TEXT 1024
#define VT_ADDRESS_TEXT 255
#define VT_PATIENCE_S 300

enum vt_target_kind { VT_TARGET_MAIL, VT_TARGET_WEBHOOK, VT_TARGET_COMMAND, VT_TARGET_APPRISE };

struct vt_target {
	enum vt_target_kind kind;
	char text[VT_TARGET_TEXT]; /* address, URL or command line. It may be a secret */
	char shown[128];	   /* as much of it as may be logged */
	/* A hash of text: equal on both hosts for the same line, too short to reveal it. */
	uint32_t id;
};

struct vt_alertconf {
	unsigned targets;
	struct vt_target target[VT_TARGETS_MAX];
	/* Each of these two is not configured if its text is "". */
	struct vt_target heartbeat;
	struct vt_target proxy;
	char no_proxy[VT_TARGET_TEXT]; /* hosts and domains, with commas between them */
	char from[VT_ADDRESS_TEXT];    /* "": sendmail's choice */
	long patience_s;
};

/*
 * Parses text into *conf; path is only for messages. Returns 0, or -EINVAL with the file, the line
 * and the error in fail; *conf is then unchanged.
 */
int vt_alertconf_parse(struct vt_alertconf *conf, const char *text, const char *path,
		       struct vt_fail *fail);
/*
 * Reads and parses the file at path into *conf. A missing file is no error, and yields no targets.
 * Returns 0, or a negative errno with a message in fail.
 */
int vt_alertconf_load(struct vt_alertconf *conf, const char *path, struct vt_fail *fail);
/* Calls `pair` for each key and value of a valid text, in their plain form. Returns 0. */
int vt_alertconf_pairs(const char *text, vt_conf_pair pair, void *ctx);

#endif
