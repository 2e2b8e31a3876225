// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Saves a view as a new backup. The backup is listed as good only after all of it has been read
 * from a view that stayed intact.
 */
#include "backup/repository/save.h"

#include <errno.h>
#include <string.h>

#include "backup/repository/internal.h"
#include "base/paths.h"

#define WORDS_MAX 32

static int run_command(const struct backup_save *s, const char *directory, struct vt_fail *fail)
{
	char line[BACKUP_TEXT], *rest = NULL;
	const char *words[WORDS_MAX + 1] = {NULL};
	size_t count = 0;
	memcpy(line, s->repository->conf.target, sizeof line);
	for (char *word = strtok_r(line, " \t", &rest); word; word = strtok_r(NULL, " \t", &rest)) {
		if (count == WORDS_MAX)
			return vt_fail(fail, -E2BIG,
				       "the command in " VT_BACKUP_CONF
				       " has more than %d words; put it into a script",
				       WORDS_MAX);
		words[count++] = word;
	}
	struct engine_call call = {.repository = s->repository,
				   .words = words,
				   .directory = directory,
				   .point = &s->point};
	int rc = engine_run(&call, fail);
	if (rc < 0)
		return rc;
	return s->confirm(s->ctx, fail);
}

int backup_save(struct backup_save *s, const char *directory, struct vt_fail *fail)
{
	enum backup_engine engine = s->repository->conf.engine;
	s->point.format = BACKUP_FORMAT;
	engine_site(s->point.site);
	if (!s->point.site[0])
		return vt_fail(fail, -ENOKEY,
			       "cannot read " VT_AUTHKEY ", from which backups get their names");
	backup_name(&s->point);
	if (engine == BACKUP_BORG)
		return save_with_borg(s, directory, fail);
	if (engine == BACKUP_RESTIC)
		return save_with_restic(s, directory, fail);
	return run_command(s, directory, fail);
}
