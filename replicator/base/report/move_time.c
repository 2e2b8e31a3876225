// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/report/move_time.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/paths.h"

#define AROUND_S 2 /* for the other host to start its QEMU, and for the hand-over */
#define RATE_FILE "move-rate"

long vt_move_time_s(const struct vt_move_time *t)
{
	return t->mib > 0 && t->kib_per_s > 0 ? AROUND_S + t->mib * 1024 / t->kib_per_s : 0;
}

void vt_move_time_put(const struct vt_move_time *t, struct vt_kv *kv)
{
	if (vt_move_time_s(t) == 0)
		return;
	vt_kv_add(kv, "ready-move_mib", "%ld", t->mib);
	vt_kv_add(kv, "ready-move_rate", "%ld", t->kib_per_s);
	vt_kv_add(kv, "ready-move_s", "%ld", t->cluster_s);
	vt_kv_add(kv, "ready-leave_s", "%ld", t->shutdown_s);
}

static long sane(long n)
{
	return n > 0 && n <= INT_MAX ? n : 0;
}

static long number(const struct vt_kv *kv, const char *prefix, const char *name)
{
	char key[64];
	snprintf(key, sizeof key, "%sready-%s", prefix, name);
	return sane(vt_kv_long(kv, key, 0));
}

struct vt_move_time vt_move_time_take(const struct vt_kv *kv, const char *prefix)
{
	return (struct vt_move_time){
	    .mib = number(kv, prefix, "move_mib"),
	    .kib_per_s = number(kv, prefix, "move_rate"),
	    .cluster_s = number(kv, prefix, "move_s"),
	    .shutdown_s = number(kv, prefix, "leave_s"),
	};
}

long vt_move_rate_load(void)
{
	char text[32];
	int rc = vt_read_file(VT_EVENTS_DIR "/" RATE_FILE, text, sizeof text, NULL);
	return rc == 0 ? sane(strtol(text, NULL, 10)) : 0;
}

/* Errors are ignored, because only an estimate depends on the rate. */
void vt_move_rate_save(long kib_per_s)
{
	char text[32];
	snprintf(text, sizeof text, "%ld\n", kib_per_s);
	mkdir(VT_EVENTS_DIR, 0755);
	vt_publish_file(VT_EVENTS_DIR, RATE_FILE, text);
}
