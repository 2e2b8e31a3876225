// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Lists and deletes the bytes that repairs have replaced. They are deleted only when the operator
 * names them (S9).
 */
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/files/torn.h"
#include "base/conf/unitconf.h"
#include "commands/job/ask.h"
#include "vm/unit/dirs.h"
#include "commands/inspect/verify.h"

static bool name_ok(const char *name)
{
	static const char shape[] = "dddddddd-dddddd";
	size_t i = 0;
	while (shape[i] && (shape[i] == 'd' ? name[i] >= '0' && name[i] <= '9' : name[i] == '-'))
		i++;
	return !shape[i] && !name[i];
}

/* Stores the path STORE/replaced in out[DIR_PATH_MAX]. On failure it prints the error. */
static enum exit_code find_dir(const char *unit, const struct verification_kept *kept, char *out)
{
	struct vt_unitconf conf;
	struct vt_fail fail = {};
	int rc = vt_unitconf_load(&conf, kept->unit_dir, unit, &fail);
	if (rc < 0)
		return vt_error(rc == -ENOENT ? EX_NO_ANSWER : EX_FAILED, "%s: %s", unit,
				fail.text);
	if (dir_join(out, conf.store, "replaced") < 0)
		return vt_error(EX_FAILED, "%s: the path of its store is too long", unit);
	return EX_DONE;
}

static void print_list(const char *dir)
{
	char path[DIR_PATH_MAX], *line = NULL;
	size_t cap = 0;
	FILE *f = NULL;
	if (dir_join(path, dir, "list") >= 0)
		f = fopen(path, "re");
	if (!f) {
		printf("  its list cannot be read: %s\n", strerror(errno));
		return;
	}
	while (vt_torn_line(&line, &cap, f)) {
		vt_replace_control_chars(line);
		printf("  %s", line);
	}
	if (ferror(f))
		printf("  the rest of its list cannot be read: %s\n", strerror(errno));
	free(line);
	fclose(f);
}

enum exit_code verification_list(const char *unit, const struct verification_kept *kept)
{
	char dir[DIR_PATH_MAX], path[DIR_PATH_MAX];
	unsigned found = 0;
	enum exit_code code = find_dir(unit, kept, dir);
	if (code != EX_DONE)
		return code;
	int error = 0;
	VT_DIR_EACH_AT (e, AT_FDCWD, dir, &error) {
		if (!name_ok(e.name) || dir_join(path, dir, e.name) < 0)
			continue;
		if (found++ == 0)
			printf("replaced bytes of %s, in %s:\n", unit, dir);
		printf("%s\n", e.name);
		print_list(path);
	}
	if (error && error != -ENOENT)
		return vt_error(EX_FAILED, "%s: cannot read %s: %s", unit, dir, strerror(-error));
	if (found == 0)
		printf("no replaced bytes of %s are kept on this host\n", unit);
	return EX_DONE;
}

enum exit_code verification_show(const char *unit, const struct verification_kept *kept, char *path)
{
	char dir[DIR_PATH_MAX];
	enum exit_code code = find_dir(unit, kept, dir);
	if (code != EX_DONE)
		return code;
	if (!name_ok(kept->name) || dir_join(path, dir, kept->name) < 0 ||
	    (dir_kind(path) != DIR_FILLED && dir_kind(path) != DIR_EMPTY))
		return vt_error(EX_FAILED,
				"%s: there are no replaced bytes named '%s'; to list them, run "
				"`vmtwin verify %s --list`; nothing was changed",
				unit, kept->name, unit);
	printf("%s\n", kept->name);
	print_list(path);
	return EX_DONE;
}

enum exit_code verification_delete(const char *unit, const struct verification_kept *kept, bool yes)
{
	char path[DIR_PATH_MAX];
	struct vt_fail fail = {};
	enum exit_code code = verification_show(unit, kept, path);
	if (code != EX_DONE)
		return code;
	printf("These bytes will be deleted permanently.\n");
	code = ask_confirmation(unit, yes);
	if (code != EX_DONE)
		return code;
	if (dir_remove_tree(path, &fail) < 0)
		return vt_error(EX_FAILED, "%s: %s", unit, fail.text);
	printf("unit %s: the replaced bytes %s were deleted on this host\n", unit, kept->name);
	return EX_DONE;
}
