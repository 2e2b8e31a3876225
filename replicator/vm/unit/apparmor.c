// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/unit/apparmor.h"

#include <errno.h>
#include <fcntl.h>
#include <glib.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/conf/conffile.h"
#include "base/files/dir.h"
#include "base/files/lock.h"
#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/process/spawn.h"
#include "base/text/shell.h"
#include "vm/files/file.h"
#include "vm/unit/dirs.h"

#define PROFILE "usr.lib.libvirt.virt-aa-helper"
#define TAP "/dev/tap"
#define TAP_MARK " # vmtwin: macvtap"
#define PARSER_LIMIT_MS 30000
#define TURN_MS (2 * PARSER_LIMIT_MS)

/* Writes a path for use in quotes, escaping the only characters that have a meaning there. */
static void put_path(GString *out, const char *path)
{
	for (; *path; path++) {
		if (strchr("\"\\?*[]{}^", *path))
			g_string_append_c(out, '\\');
		g_string_append_c(out, *path);
	}
}

static bool ends_with(const char *line, size_t size, const char *end)
{
	size_t n = strlen(end);
	return size >= n && memcmp(line + size - n, end, n) == 0;
}

static void put_unmarked(GString *out, const char *old, const char *mark)
{
	for (size_t size; *old; old += size + (old[size] == '\n')) {
		size = strcspn(old, "\n");
		if (!ends_with(old, size, mark))
			g_string_append_printf(out, "%.*s\n", (int)size, old);
	}
}

/* Copies all rules but this unit's, and appends the unit's rule if directory is not NULL. */
static void put_rules(GString *out, const char *old, const char *unit, const char *directory)
{
	char mark[128];
	snprintf(mark, sizeof mark, " # vmtwin: unit %s", unit);
	put_unmarked(out, old, mark);
	if (!directory)
		return;
	g_string_append_c(out, '"');
	put_path(out, directory);
	g_string_append_printf(out, "/{,**}\" r,%s\n", mark);
}

/* Replaces the file atomically, because the profile cannot be loaded with half a line in it. */
static int replace(const char *path, const char *text)
{
	return vt_write_file(path, (struct vt_new_file){text, strlen(text), .mode = 0644});
}

/* Returns 1 if the rules have changed, 0 if they were right already, or a negative errno. */
static int write_rule(const char *dir, const char *unit, const char *directory,
		      struct vt_fail *fail)
{
	static char old[VT_CONF_FILE_MAX];
	char path[DIR_PATH_MAX];
	snprintf(path, sizeof path, "%s/local", dir);
	int rc = dir_make(path, 0755);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot make %s: %s", path, strerror(-rc));
	snprintf(path, sizeof path, "%s/local/" PROFILE, dir);
	old[0] = '\0';
	rc = vt_read_file(path, old, sizeof old, fail);
	if (rc < 0 && rc != -ENOENT)
		return rc;
	g_autoptr(GString) text = g_string_new("");
	put_rules(text, old, unit, directory);
	if (strcmp(text->str, old) == 0)
		return 0;
	rc = replace(path, text->str);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write %s: %s", path, strerror(-rc));
	return 1;
}

static bool kernel_confines(void)
{
	char answer = 'N';
	int fd = open("/sys/module/apparmor/parameters/enabled", O_RDONLY | O_CLOEXEC);
	if (fd < 0)
		return false;
	bool yes = read(fd, &answer, 1) == 1 && answer == 'Y';
	close(fd);
	return yes;
}

static int reload(struct vt_fail *fail)
{
	static const char profile[] = APPARMOR_DIR "/" PROFILE;
	const char *const parser[] = {"/sbin/apparmor_parser", "--replace", "--skip-read-cache",
				      "--write-cache",	       profile,	    NULL};
	int code = vt_run(parser, PARSER_LIMIT_MS, NULL, 0);
	if (code != 0)
		return vt_fail(fail, code < 0 ? code : -EINVAL,
			       "AppArmor refuses the rules in " APPARMOR_DIR "/local/" PROFILE
			       "; correct that file, then run `systemctl reload apparmor`");
	return 0;
}

/* All units share one file, so their commands take turns, also in loading it. */
static int change(const char *dir, const char *unit, const char *directory, bool loads,
		  struct vt_fail *fail)
{
	if (access(VT_WORD("%s/" PROFILE, dir), F_OK) < 0)
		return 0;
	int turn = vt_lock_dir(dir, TURN_MS, fail);
	if (turn < 0)
		return turn;
	int changed = write_rule(dir, unit, directory, fail);
	int rc = 0;
	if (changed > 0 && loads)
		rc = reload(fail);
	close(turn);
	return rc < 0 ? rc : changed;
}

int apparmor_write(const char *dir, const char *unit, const char *directory, struct vt_fail *fail)
{
	return change(dir, unit, directory, false, fail);
}

int apparmor_allow(const char *unit, const char *directory, struct vt_fail *fail)
{
	return change(APPARMOR_DIR, unit, directory, kernel_confines(), fail);
}

int apparmor_drop_denial(const char *dir, const char *uuid, const char *image, struct vt_fail *fail)
{
	struct vt_fail doubt, why = {};
	const char *path = VT_WORD("%s/libvirt/libvirt-%s.files", dir, uuid);
	const char *denial = VT_WORD("  deny \"%s\" w,\n", image);
	g_autofree char *rules = vm_read_file(path, &doubt, &why);
	if (!rules && why.code == -ENOENT)
		return 0;
	if (!rules)
		return vt_fail(fail, why.code, "cannot read %s: %s", path, why.text);
	bool changed = false;
	for (char *at; (at = strstr(rules, denial)); changed = true)
		memmove(at, at + strlen(denial), strlen(at + strlen(denial)) + 1);
	int rc = 0;
	if (changed)
		rc = replace(path, rules);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write %s: %s", path, strerror(-rc));
	return 0;
}

static void put_taps(GString *out, pid_t qemu)
{
	VT_DIR_EACH (fd, VT_WORD("/proc/%d/fd", (int)qemu)) {
		char path[32] = "";
		if (readlinkat(fd.dir, fd.name, path, sizeof path - 1) < 0 ||
		    strncmp(path, TAP, strlen(TAP)) != 0)
			continue;
		const char *number = path + strlen(TAP);
		if (number[strspn(number, "0123456789")] == '\0')
			g_string_append_printf(out, "  %s rw," TAP_MARK "\n", path);
	}
}

/* Returns the profile with the rules for these taps at its end, to be freed. */
static char *with_taps(const char *profile, const char *last_line, pid_t qemu)
{
	g_autofree char *body = g_strndup(profile, (size_t)(last_line - profile));
	GString *out = g_string_new("");
	put_unmarked(out, body, TAP_MARK);
	put_taps(out, qemu);
	g_string_append(out, last_line);
	return g_string_free(out, false);
}

int apparmor_keep_taps(const char *dir, const char *uuid, pid_t qemu, struct vt_fail *fail)
{
	char old[VT_CONF_FILE_MAX];
	const char *path = VT_WORD("%s/libvirt/libvirt-%s", dir, uuid), *last_line = NULL;
	if (qemu <= 0 || access(path, F_OK) < 0)
		return 0;
	int rc = vt_read_file(path, old, sizeof old, fail);
	if (rc < 0)
		return rc;
	for (const char *at = old; (at = strstr(at, "\n}")); at++)
		last_line = at + 1;
	if (!last_line)
		return 0; /* not of libvirt's making */
	g_autofree char *text = with_taps(old, last_line, qemu);
	if (strcmp(text, old) != 0)
		rc = replace(path, text);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write %s: %s", path, strerror(-rc));
	return 0;
}
