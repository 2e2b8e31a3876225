// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/segments/folder.h"

#include <errno.h>
#include <fts.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>

#include "base/files/read_file.h"
#include "base/process/spawn.h"
#include "base/text/shell.h"

GArray *folder_read_list(const char *backup, struct vt_fail *fail)
{
	const char *path = VT_WORD("%s/" SEGMENTS_LIST, backup);
	g_autofree char *text = g_malloc(SEGMENTS_LIST_MAX);
	GArray *list = NULL;
	if (vt_read_file(path, text, SEGMENTS_LIST_MAX, NULL) == 0)
		list = segments_list_parse(text);
	if (!list)
		vt_fail(fail, -EBADMSG,
			"the backup's file " SEGMENTS_LIST " is missing or damaged");
	return list;
}

static int by_name(const FTSENT **a, const FTSENT **b)
{
	return strcmp((*a)->fts_name, (*b)->fts_name);
}

int folder_each_segment(const char *backup, uint64_t folder, folder_visit visit, void *ctx,
			struct vt_fail *fail)
{
	const char *top = VT_WORD("%s/" SEGMENTS_FOLDER "/%016" PRIx64, backup, folder);
	FTS *tree = fts_open((char *const *)ARGV(top), FTS_PHYSICAL | FTS_NOCHDIR, by_name);
	if (!tree)
		return vt_fail(fail, -errno, "%s cannot be read: %s", top, strerror(errno));
	int rc = 0;
	for (const FTSENT *e; rc == 0 && (e = fts_read(tree));) {
		struct segment segment;
		if (e->fts_info == FTS_DNR || e->fts_info == FTS_ERR || e->fts_info == FTS_NS)
			rc = vt_fail(fail, -e->fts_errno, "%s cannot be read: %s", e->fts_path,
				     strerror(e->fts_errno));
		else if (e->fts_info == FTS_F && e->fts_level > 0 &&
			 segment_parse(&segment, e->fts_path + strlen(top) + 1,
				       (uint64_t)e->fts_statp->st_size))
			rc = visit(ctx, e->fts_path, &segment, fail);
	}
	fts_close(tree);
	return rc;
}
