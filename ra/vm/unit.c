// SPDX-License-Identifier: GPL-2.0-or-later
#include "ra/vm/unit.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/text/nearest.h"
#include "base/unit_paths.h"

#define KEPT_PATH (sizeof VT_RUN_DIR + VT_UNIT_NAME_MAX + 16)

/* ---- the unit's file ------------------------------------------------------------------------- */

/* Accepts the two keys even if they are mistyped. */
static int take_pair(void *ctx, [[maybe_unused]] unsigned line, const char *key, const char *value,
		     struct vt_fail *)
{
	static const char *const keys[] = {"domain", "directory"};
	struct vm_unit *out = ctx;
	const char *near = vt_nearest(key, keys, 2);
	if (near == keys[0] && !out->domain[0] && strlen(value) < sizeof out->domain &&
	    !strchr(value, '/'))
		snprintf(out->domain, sizeof out->domain, "%s", value);
	if (near == keys[1] && !out->directory[0] && strlen(value) < sizeof out->directory &&
	    value[0] == '/')
		snprintf(out->directory, sizeof out->directory, "%s", value);
	return 0;
}

void vm_unit_understand(const char *text, struct vm_unit *out)
{
	*out = (struct vm_unit){.domain = ""};
	while (*text) {
		struct vt_fail ignored = {.code = 0};
		size_t len = strcspn(text, "\n");
		g_autofree char *line = g_strndup(text, len);
		vt_unitconf_pairs(line, "", take_pair, out, &ignored);
		text += len + (text[len] == '\n');
	}
}

static void understand_file(const char *unit, struct vm_unit *out)
{
	struct vt_fail ignored = {.code = 0};
	g_autofree char *text = g_malloc(VT_CONF_FILE_MAX);
	const char *path = VT_UNIT_FILE(VT_UNIT_DIR, unit);
	if (vt_read_file(path, text, VT_CONF_FILE_MAX, &ignored) == 0)
		vm_unit_understand(text, out);
	if (!out->domain[0])
		snprintf(out->domain, sizeof out->domain, "%s", unit);
}

enum ocf_code vm_unit_read(const char *unit, struct vm_unit *out, struct vt_fail *fail)
{
	struct vt_unitconf conf;
	*out = (struct vm_unit){.domain = ""};
	enum ocf_code code = ocf_load_unit(unit, &conf, fail);
	if (code == OCF_SUCCESS) {
		memcpy(out->domain, conf.domain, sizeof out->domain);
		memcpy(out->directory, conf.directory, sizeof out->directory);
		memcpy(out->store, conf.store, sizeof out->store);
	}
	if (code != OCF_ERR_ARGS)
		return code;
	understand_file(unit, out);
	snprintf(out->fault, sizeof out->fault, "%s", fail->text);
	return out->directory[0] ? OCF_SUCCESS : code;
}

/* ---- what is kept ---------------------------------------------------------------------------- */

/* Reads one line of the file. Returns false unless it was written completely and fits into out. */
static bool take_line(FILE *in, char *out, size_t cap)
{
	char line[VT_PATH_MAX + 2];
	if (!fgets(line, sizeof line, in))
		return false;
	size_t len = strlen(line);
	if (len == 0 || line[len - 1] != '\n' || len > cap)
		return false;
	line[len - 1] = '\0';
	snprintf(out, cap, "%s", line);
	return true;
}

bool vm_unit_recall(const char *unit, struct vm_unit *out)
{
	char path[KEPT_PATH];
	*out = (struct vm_unit){.domain = ""};
	if (!vt_unit_name_ok(unit))
		return false;
	snprintf(path, sizeof path, "%s/%s.vm", VT_RUN_DIR, unit);
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (fd < 0)
		return false;
	FILE *in = fdopen(fd, "r");
	if (!in) {
		close(fd);
		return false;
	}
	bool whole = take_line(in, out->domain, sizeof out->domain) &&
		     take_line(in, out->directory, sizeof out->directory) &&
		     take_line(in, out->fault, sizeof out->fault);
	fclose(in);
	return whole && out->domain[0];
}

int vm_unit_keep(const char *unit, const struct vm_unit *u)
{
	char name[KEPT_PATH], text[sizeof u->domain + sizeof u->directory + sizeof u->fault + 1];
	if (!vt_unit_name_ok(unit) || strpbrk(u->domain, "\n") || strpbrk(u->directory, "\n"))
		return -EINVAL;
	mkdir(VT_RUN_DIR, 0700);
	snprintf(name, sizeof name, "%s.vm", unit);
	snprintf(text, sizeof text, "%s\n%s\n%.*s\n", u->domain, u->directory,
		 (int)strcspn(u->fault, "\n"), u->fault);
	return vt_put_file(VT_RUN_DIR, name, text, 0600);
}
