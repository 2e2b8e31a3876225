// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * What a worker records when a resync begins to overwrite this host's files, and the older copy
 * that it keeps, for tests of commands: resync-begins STORE links|copied. copied: it is there
 * already, in before/data, as on a file system that can share blocks.
 */
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "mirror/store/metafile.h"
#include "mirror/store/older.h"

#define ERA 1

static int told(const struct vt_fail *fail)
{
	fprintf(stderr, "resync-begins: %s\n", fail->text);
	return 1;
}

static int describe(const char *store)
{
	char path[4096];
	struct stat st;
	snprintf(path, sizeof path, "%s/before/data", store);
	if (stat(path, &st) < 0)
		return 1;
	snprintf(path, sizeof path, "%s/before/about", store);
	FILE *f = fopen(path, "w");
	if (!f)
		return 1;
	fprintf(f, "inode = %llu\nera = %d\nlast_write = 1700000000\n",
		(unsigned long long)st.st_ino, ERA);
	return fclose(f) != 0;
}

int main(int argc, char **argv)
{
	struct vt_fail fail = {};
	struct core_durable d;
	struct metafile meta;
	char path[4096];
	int damaged;
	if (argc != 3)
		return 2;
	if (strcmp(argv[2], "links") != 0 && describe(argv[1]) != 0)
		return 1;
	if (strcmp(argv[2], "links") == 0 && store_older_keep(argv[1], ERA, true, &fail) < 0)
		return told(&fail);
	snprintf(path, sizeof path, "%s/meta", argv[1]);
	if (metafile_open(&meta, path, &d, &damaged, &fail) < 0)
		return told(&fail);
	d.standing = CORE_SYNCING;
	d.undo = ERA;
	int rc = metafile_store(&meta, &d);
	metafile_close(&meta);
	return rc < 0;
}
