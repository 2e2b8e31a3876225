// SPDX-License-Identifier: GPL-2.0-or-later
#include "commands/change/references.h"

#include <unistd.h>

#include "backup/repository/conf.h"
#include "base/conf/unitfile.h"
#include "base/text/shell.h"
#include "base/text/text.h"
#include "commands/job/needs.h"
#include "commands/settings/files.h"

/* What follows a slash is a disk or a time. The longer of the two names is tried first. */
char *references_rename(const char *list, const struct vt_unitconf *unit, const char *new_unit)
{
	g_autofree char *vm = g_regex_escape_string(unit->domain, -1);
	g_autofree char *name = g_regex_escape_string(unit->name, -1);
	g_autofree char *pattern =
	    g_strdup_printf("\"(%s|%s)\"|(\"[^\"]*\"|/ *[^ ,]*)(*SKIP)(*FAIL)|(?<![^ "
			    "\t,])(%s|%s)(?![^ \t,/])",
			    vm, name, vm, name);
	g_autoptr(GRegex) names = g_regex_new(pattern, G_REGEX_CASELESS | G_REGEX_RAW, 0, NULL);
	return g_regex_replace_literal(names, list, -1, 0, new_unit, 0, NULL);
}

static int follow_in_units(const struct vt_unitconf *unit, const char *new_unit,
			   struct vt_fail *fail)
{
	struct vt_unitconf follower;
	g_auto(GStrv) followers = needs_followers(unit->name);
	for (char **name = followers; *name; name++) {
		if (vt_unitconf_load(&follower, VT_UNIT_DIR, *name, fail) < 0)
			return fail->code;
		g_autofree char *list = references_rename(follower.start_after, unit, new_unit);
		if (vt_unitfile_set(VT_UNIT_DIR, *name, VT_WORD("start_after=%s\n", list), fail) <
		    0)
			return fail->code;
	}
	return 0;
}

struct rewriting {
	const struct vt_unitconf *unit;
	const char *new_unit;
	char text[VT_CONF_FILE_MAX];
};

static int rewrite_pair(void *ctx, unsigned, const char *key, const char *value,
			struct vt_fail *fail)
{
	struct rewriting *r = ctx;
	if (!vt_word_in("skip skip_disks every", key))
		return 0;
	g_autofree char *list = references_rename(value, r->unit, r->new_unit);
	if (strcmp(list, value) == 0)
		return 0;
	return vt_unitfile_put(r->text, key, list, fail);
}

/* Both hosts make the same change, so their files do not come into conflict. */
static int follow_in_backups(const struct vt_unitconf *unit, const char *new_unit,
			     struct vt_fail *fail)
{
	static struct rewriting r; /* large */
	g_autofree char *text = settings_read(SETTINGS_BACKUP);
	if (!text || settings_state_of(SETTINGS_BACKUP) == SETTINGS_BROKEN)
		return 0;
	r = (struct rewriting){.unit = unit, .new_unit = new_unit};
	g_strlcpy(r.text, text, sizeof r.text);
	backup_conf_pairs(text, rewrite_pair, &r);
	if (strcmp(r.text, text) == 0)
		return 0;
	return settings_replace(SETTINGS_BACKUP, r.text, fail);
}

int references_follow(const struct vt_unitconf *unit, const char *new_unit, struct vt_fail *fail)
{
	int lock = settings_lock(fail);
	if (lock < 0)
		return lock;
	int rc = follow_in_backups(unit, new_unit, fail);
	close(lock);
	if (rc < 0)
		return rc;
	return follow_in_units(unit, new_unit, fail);
}
