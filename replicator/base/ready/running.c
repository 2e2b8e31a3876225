// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/paths.h"
#include "base/ready/running.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/text/text.h"

#define PID_SUFFIX ".pid"
#define COUNT_MAX 100000

/* ---- finding them ---------------------------------------------------------------------------- */

bool vt_running_is_copy(const char *domain)
{
	return strncmp(domain, VT_TRIAL_PREFIX, strlen(VT_TRIAL_PREFIX)) == 0 ||
	       strncmp(domain, VT_DRILL_PREFIX, strlen(VT_DRILL_PREFIX)) == 0;
}

static int is_pid_file(const struct dirent *entry)
{
	const char *suffix = strrchr(entry->d_name, '.');
	return suffix && strcmp(suffix, PID_SUFFIX) == 0 && !vt_running_is_copy(entry->d_name);
}

/*
 * Returns the VM's start time, or 0 if it does not run. The pid file outlasts a QEMU that ends
 * while libvirtd does not run.
 */
static time_t start_of(const char *dir, const char *file)
{
	char path[PATH_MAX], text[16] = "";
	snprintf(path, sizeof path, "%s/%s", dir, file);
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	if (fd < 0)
		return 0;
	struct stat st = {};
	long pid = 0;
	if (fstat(fd, &st) == 0 && read(fd, text, sizeof text - 1) > 0)
		pid = strtol(text, NULL, 10);
	close(fd);
	if (pid > 1 && pid <= INT_MAX && (kill((pid_t)pid, 0) == 0 || errno == EPERM))
		return st.st_mtime;
	return 0;
}

/* In a pid file's name, libvirt escapes the domain's as if for XML. */
static void unescape(char *name)
{
	static const char *const entity[] = {"&amp;", "&lt;", "&gt;", "&quot;", "&apos;"};
	for (char *at = name; (at = strchr(at, '&')); at++)
		for (size_t i = 0; i < sizeof entity / sizeof entity[0]; i++) {
			size_t len = strlen(entity[i]);
			if (strncmp(at, entity[i], len) != 0)
				continue;
			*at = "&<>\"'"[i];
			memmove(at + 1, at + len, strlen(at + len) + 1);
			break;
		}
}

/* libvirt's driver and a VM's helpers have pid files there too, but no status file. */
static bool has_status(const char *dir, const char *domain)
{
	char path[PATH_MAX];
	snprintf(path, sizeof path, "%s/%s.xml", dir, domain);
	return access(path, F_OK) == 0;
}

void vt_running_visit(const char *dir, void (*visit)(const char *domain, time_t since, void *ctx),
		      void *ctx)
{
	struct dirent **entries = NULL;
	int count = scandir(dir, &entries, is_pid_file, alphasort);
	for (int i = 0; i < count; i++) {
		char *name = entries[i]->d_name;
		time_t since = start_of(dir, name);
		name[strlen(name) - strlen(PID_SUFFIX)] = '\0';
		unescape(name);
		if (since && has_status(dir, name))
			visit(name, since, ctx);
		free(entries[i]);
	}
	free(entries);
}

/* ---- those in no unit ------------------------------------------------------------------------ */

void vt_unprotected_add(struct vt_unprotected *u, const char *domain)
{
	char name[VT_UNPROTECTED_NAMES];
	size_t len = strlen(u->names);
	vt_text_line(name, sizeof name, domain);
	if (snprintf(u->names + len, sizeof u->names - len, "%s/", name) >=
	    (int)(sizeof u->names - len))
		memset(u->names + len, 0, sizeof u->names - len);
	u->count++;
}

void vt_unprotected_put(const struct vt_unprotected *u, struct vt_kv *kv)
{
	if (u->count == 0)
		return;
	vt_kv_add(kv, "unprotected", "%u", u->count);
	vt_kv_add(kv, "unprotected-names", "%s", u->names);
}

void vt_unprotected_take(struct vt_unprotected *u, const struct vt_kv *kv, const char *prefix)
{
	char key[64];
	snprintf(key, sizeof key, "%sunprotected", prefix);
	long count = vt_kv_long(kv, key, 0);
	*u = (struct vt_unprotected){.count = count > 0 && count < COUNT_MAX ? (unsigned)count : 0};
	snprintf(key, sizeof key, "%sunprotected-names", prefix);
	const char *names = vt_kv_get(kv, key);
	vt_text_line(u->names, sizeof u->names, names && u->count > 0 ? names : "");
}

bool vt_unprotected_next(const struct vt_unprotected *u, size_t *at,
			 char name[VT_UNPROTECTED_NAMES])
{
	const char *from = u->names + *at, *end = strchr(from, '/');
	if (!end)
		return false;
	snprintf(name, VT_UNPROTECTED_NAMES, "%.*s", (int)(end - from), from);
	*at += (size_t)(end - from) + 1;
	return true;
}

const char *vt_unprotected_text(const struct vt_unprotected *u, char out[VT_UNPROTECTED_TEXT])
{
	char name[VT_UNPROTECTED_NAMES];
	unsigned named = 0;
	int len = 0;
	out[0] = '\0';
	for (size_t at = 0; vt_unprotected_next(u, &at, name); named++)
		len += snprintf(out + len, VT_UNPROTECTED_TEXT - (size_t)len, "%s%s",
				named ? ", " : "", name);
	if (named < u->count)
		snprintf(out + len, VT_UNPROTECTED_TEXT - (size_t)len, " and %u more",
			 u->count - named);
	return out;
}
