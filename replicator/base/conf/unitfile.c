// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/conf/unitfile.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/files/lock.h"
#include "base/files/replace.h"
#include "base/text/place.h"
#include "base/text/text.h"
#include "base/conf/plain.h"
#include "base/conf/unitconf.h"
#include "base/files/read_file.h"
#include "base/unit_paths.h"

#define LOCK_MS 5000

/* ---- the text -------------------------------------------------------------------------------- */

struct search {
	const char *key, *value; /* value NULL: any */
	unsigned line;		 /* 0: not found */
};

static int match_pair(void *ctx, unsigned line, const char *key, const char *value,
		      struct vt_fail *)
{
	struct search *s = ctx;
	if (strcmp(key, s->key) == 0 && (!s->value || strcmp(value, s->value) == 0))
		s->line = line;
	return 0;
}

static unsigned find_line(const char *text, const char *key, const char *value)
{
	struct search s = {.key = key, .value = value};
	vt_unitconf_pairs(text, "", match_pair, &s, NULL);
	return s.line;
}

/* The value goes into the key's line, or into a new one at the end. */
static int edit_key(void *ctx, const char *key, const char *value, struct vt_fail *fail)
{
	char *text = ctx, *edited = NULL;
	unsigned line = find_line(text, key, NULL);
	const char *from = line ? text : text + strlen(text);
	if (value[0] ? find_line(text, key, value) > 0 : line == 0)
		return 0;
	for (unsigned i = 1; i < line; i++)
		from += strcspn(from, "\n") + 1; /* the parser counted them */
	const char *to = from + strcspn(from, "\r\n"), *next = to + strspn(to, "\r");
	const char *comment = memchr(from, '#', (size_t)(to - from));
	bool ends = line > 0 || from == text || from[-1] == '\n';
	int len;
	if (value[0])
		len = asprintf(&edited, "%.*s%s%s = %s%s%s%s", (int)(from - text), text,
			       ends ? "" : "\n", key, value, comment ? " " : "",
			       comment ? comment : to, line == 0 ? "\n" : "");
	else
		len = asprintf(&edited, "%.*s%s", (int)(from - text), text, next + (*next == '\n'));
	if (len < 0)
		return vt_fail(fail, -ENOMEM, "out of memory");
	if (len < VT_CONF_FILE_MAX)
		memcpy(text, edited, (size_t)len + 1);
	free(edited);
	if (len >= VT_CONF_FILE_MAX)
		return vt_fail(fail, -EINVAL, "the unit's file would be too long");
	return 0;
}

int vt_unitfile_put(char *text, const char *key, const char *value, struct vt_fail *fail)
{
	if (vt_text_find_invalid(value, NULL) != VT_TEXT_OK || strpbrk(value, "\r\n"))
		return vt_fail(fail, -EINVAL, "the value of %s is not one line of text", key);
	int rc = edit_key(text, key, value, fail);
	vt_unitconf_make_plain(text, text);
	return rc;
}

typedef int (*take_change)(void *ctx, const char *key, const char *value, struct vt_fail *fail);

/*
 * Calls take for each change, in its plain form. file is the text that the changes are for, and is
 * passed to take.
 */
static int each_change(const char *changes, take_change take, char *file, struct vt_fail *fail)
{
	char copy[VT_CONF_FILE_MAX], *rest = NULL;
	int rc = 0;
	if (snprintf(copy, sizeof copy, "%s", changes) >= (int)sizeof copy)
		return vt_fail(fail, -EINVAL, "the settings are too long");
	vt_unitconf_make_plain(copy, file ? file : "");
	for (char *line = strtok_r(copy, "\n", &rest); line && rc == 0;
	     line = strtok_r(NULL, "\n", &rest)) {
		char *sign = strchr(line, '=');
		if (!sign || sign == line || line[0] == '#' ||
		    vt_text_find_invalid(line, NULL) != VT_TEXT_OK) {
			rc = vt_fail(fail, -EINVAL, "'%.80s' is not KEY=VALUE", line);
			break;
		}
		*sign = '\0';
		rc = take(file, vt_conf_trim(line), vt_conf_trim(sign + 1), fail);
	}
	return rc;
}

static int check_key(void *, const char *key, [[maybe_unused]] const char *value,
		     struct vt_fail *fail)
{
	char name[VT_CONF_LINE_MAX];
	const struct vt_key *row = vt_unit_key(vt_plain_key(key, "", name));
	if (row && row->effect == VT_KEY_FIXED)
		return vt_fail(fail, -EINVAL,
			       "%s says where the VM and its copies are, so this command does not "
			       "change it; see vmtwin-unit(5)",
			       key);
	return 0;
}

int vt_unitfile_check_changes(const char *changes, struct vt_fail *fail)
{
	return each_change(changes, check_key, NULL, fail);
}

static int find_hastened(void *ctx, [[maybe_unused]] unsigned line, const char *key,
			 const char *value, struct vt_fail *)
{
	if (vt_unitconf_is_hastened(key, value))
		snprintf(ctx, VT_UNITFILE_KEY_MAX, "%s", key);
	return 0;
}

/* Removes the defaults that `timing = fast` replaces, because they would mislead a reader. */
static int remove_hastened(char *text, struct vt_fail *fail)
{
	for (;;) {
		char key[VT_UNITFILE_KEY_MAX] = "";
		vt_unitconf_pairs(text, "", find_hastened, key, NULL);
		if (!key[0])
			return 0;
		int rc = edit_key(text, key, "", fail);
		if (rc < 0)
			return rc;
	}
}

static int refuse_hastened(void *, const char *key, const char *value, struct vt_fail *fail)
{
	if (!vt_unitconf_is_hastened(key, value))
		return 0;
	return vt_fail(fail, -EINVAL,
		       "%s = %s is the default, which timing = fast replaces; give another value, "
		       "or add timing=normal",
		       key, value);
}

int vt_unitfile_edit(char *text, const char *unit, const char *path, const char *changes,
		     struct vt_fail *fail)
{
	struct vt_unitconf conf;
	int rc = vt_unitconf_parse(&conf, unit, text, path, fail);
	vt_unitconf_make_plain(text, text);
	if (rc == 0)
		rc = each_change(changes, edit_key, text, fail);
	if (rc == 0)
		rc = vt_unitconf_parse(&conf, unit, text, VT_DRAFT, fail);
	if (rc == 0 && conf.fast)
		rc = each_change(changes, refuse_hastened, NULL, fail);
	if (rc == 0 && conf.fast)
		return remove_hastened(text, fail);
	return rc;
}

struct comparison {
	const char *other;
	char *key;
};

static int compare_pair(void *ctx, [[maybe_unused]] unsigned line, const char *key,
			const char *value, struct vt_fail *)
{
	const struct comparison *c = ctx;
	if (strcmp(key, "store") != 0 && !find_line(c->other, key, value))
		snprintf(c->key, VT_UNITFILE_KEY_MAX, "%s", key);
	return 0;
}

bool vt_unitfile_differ(const char *a, const char *b, char key[VT_UNITFILE_KEY_MAX])
{
	key[0] = '\0';
	vt_unitconf_pairs(a, "", compare_pair, &(struct comparison){b, key}, NULL);
	vt_unitconf_pairs(b, "", compare_pair, &(struct comparison){a, key}, NULL);
	return key[0] != '\0';
}

/* ---- the file -------------------------------------------------------------------------------- */

/* Replaces the file atomically and durably, and keeps its owner and mode. */
static int replace(int dir, const char *name, const char *text, size_t len)
{
	struct stat st;
	if (fstatat(dir, name, &st, 0) < 0)
		return -errno;
	const struct vt_new_file file = {text, len, .mode = st.st_mode & 07777, .owner = &st};
	return vt_write_file_at(dir, name, file);
}

/* text has room for the file's content before and after the change. */
static int change(int dir, const char *unit, const char *path, const char *changes,
		  char text[2][VT_CONF_FILE_MAX], struct vt_fail *fail)
{
	char name[VT_UNIT_NAME_MAX + 8];
	int rc = vt_read_file(path, text[0], VT_CONF_FILE_MAX, fail);
	memcpy(text[1], text[0], VT_CONF_FILE_MAX);
	if (rc == 0)
		rc = vt_unitfile_edit(text[1], unit, path, changes, fail);
	if (rc != 0 || strcmp(text[0], text[1]) == 0)
		return rc;
	snprintf(name, sizeof name, "%s.conf", unit);
	rc = replace(dir, name, text[1], strlen(text[1]));
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write %s: %s", path, strerror(-rc));
	return 1;
}

int vt_unitfile_set(const char *dir, const char *unit, const char *changes, struct vt_fail *fail)
{
	char(*text)[VT_CONF_FILE_MAX] = calloc(2, sizeof *text);
	const char *path = VT_UNIT_FILE(dir, unit);
	if (!text)
		return vt_fail(fail, -ENOMEM, "out of memory reading %s", path);
	int at = vt_lock_dir(dir, LOCK_MS, fail);
	int rc = at;
	if (at >= 0) {
		rc = change(at, unit, path, changes, text, fail);
		close(at);
	}
	free(text);
	return rc;
}

int vt_unitfile_set_mode(const char *dir, const char *unit, enum vt_mode mode, struct vt_fail *fail)
{
	char changes[32];
	struct vt_unitconf conf;
	int rc = vt_unitconf_load(&conf, dir, unit, fail); /* also checks the name */
	if (rc < 0)
		return rc;
	if (conf.drbd)
		return vt_fail(fail, -EOPNOTSUPP,
			       "unit %s is mirrored by DRBD: change `mode` in its file on both "
			       "hosts, then write the output of `vmtwin-config generate drbd %s` "
			       "to /etc/drbd.d/%s.res there",
			       unit, unit, unit);
	snprintf(changes, sizeof changes, "mode=%s", vt_mode_name(mode));
	return vt_unitfile_set(dir, unit, changes, fail);
}

struct sought {
	const char *key;
	char *out;
	size_t cap;
};

static int take_sought(void *ctx, [[maybe_unused]] unsigned line, const char *key,
		       const char *value, struct vt_fail *)
{
	const struct sought *s = ctx;
	if (strcmp(key, s->key) == 0)
		snprintf(s->out, s->cap, "%s", value);
	return 0;
}

void vt_unitfile_value(const char *dir, const char *unit, const char *key, char *out, size_t cap)
{
	char *text = malloc(VT_CONF_FILE_MAX);
	out[0] = '\0';
	const char *path = VT_UNIT_FILE(dir, unit);
	if (text && vt_read_file(path, text, VT_CONF_FILE_MAX, NULL) == 0)
		vt_unitconf_pairs(text, path, take_sought, &(struct sought){key, out, cap}, NULL);
	free(text);
}
