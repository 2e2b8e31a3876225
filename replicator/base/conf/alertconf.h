/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who is told, and how soon: vmtwin-alert.conf(5). */
#ifndef VMTWIN_BASE_CONF_ALERTCONF_H
#define VMTWIN_BASE_CONF_ALERTCONF_H

#include <stdint.h>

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
	uint32_t id; /* the same for the same line on both hosts; too short to tell it */
};

struct vt_alertconf {
	unsigned targets;
	struct vt_target target[VT_TARGETS_MAX];
	struct vt_target heartbeat;    /* text "": none */
	struct vt_target proxy;	       /* the same */
	char no_proxy[VT_TARGET_TEXT]; /* hosts and domains, with commas between them */
	char from[VT_ADDRESS_TEXT];    /* "": sendmail's choice */
	long patience_s;
};

/* 0; or -EINVAL, fail says file, line and what is wrong, and conf is as it was. */
int vt_alertconf_parse(struct vt_alertconf *conf, const char *text, const char *path,
		       struct vt_fail *fail);
/* No file: 0, and nobody is told. */
int vt_alertconf_load(struct vt_alertconf *conf, const char *path, struct vt_fail *fail);

#endif
