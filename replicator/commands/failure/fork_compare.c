// SPDX-License-Identifier: GPL-2.0-or-later
/* Compares a kept branch with the live copy, and prints the files and ranges that differ. */
#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "commands/job/beneath.h"
#include "commands/failure/differ.h"
#include "commands/failure/fork.h"
#include "vm/unit/record.h"

#define RANGES_SHOWN 8 /* of a file, unless all are asked for */

struct compare {
	struct work work;
	int branch, live; /* the directories */
	bool all;
	const char *name; /* of the file that is compared; printed before its first range */
	uint64_t same, differing, only_branch, only_live, unread;
	uint64_t ranges, bytes; /* of this file */
};

void fork_put_name(const char *name)
{
	for (; *name; name++)
		if ((unsigned char)*name < 32 || *name == 127 || *name == '\\')
			printf("\\%03o", (unsigned char)*name); /* terminals would interpret some */
		else
			putchar(*name);
}

static void begin_line(struct compare *c, const char *name)
{
	work_clear(&c->work);
	fputs("    ", stdout);
	fork_put_name(name);
}

static void on_range(void *ctx, uint64_t offset, uint64_t length)
{
	struct compare *c = ctx;
	if (c->ranges++ == 0) {
		begin_line(c, c->name);
		puts(" differs:");
	}
	c->bytes += length;
	if (!c->all && c->ranges > RANGES_SHOWN)
		return;
	work_clear(&c->work);
	printf("      %llu+%llu\n", (unsigned long long)offset, (unsigned long long)length);
	fflush(stdout);
}

static void end_ranges(struct compare *c)
{
	char size[32];
	fork_size_text(size, sizeof size, c->bytes);
	work_clear(&c->work);
	if (!c->all && c->ranges > RANGES_SHOWN)
		printf("      and %llu more; all %llu ranges have %s\n",
		       (unsigned long long)(c->ranges - RANGES_SHOWN),
		       (unsigned long long)c->ranges, size);
	else if (c->ranges > 1)
		printf("      %llu ranges with %s\n", (unsigned long long)c->ranges, size);
}

/* A file that can't be read is reported, and the others are compared. */
static void not_read(struct compare *c, const char *name, int which, int rc)
{
	c->unread++;
	begin_line(c, name);
	printf(": cannot read it in the %s: %s\n", which == 0 ? "branch" : "live copy",
	       strerror(-rc));
}

static int compare_files(struct compare *c, const char *name, const struct stat st[2])
{
	int fd[2], at = 0;
	fd[0] = beneath_open(c->branch, name);
	fd[1] = -1;
	if (fd[0] >= 0)
		fd[1] = beneath_open(c->live, name);
	c->name = name;
	c->ranges = c->bytes = 0;
	int rc;
	if (fd[0] < 0) {
		rc = fd[0];
	} else if (fd[1] < 0) {
		rc = fd[1];
		at = 1;
	} else {
		rc = differ_files(fd, &c->work, on_range, c, &at);
	}
	for (int i = 0; i < 2; i++)
		if (fd[i] >= 0)
			close(fd[i]);
	end_ranges(c);
	if (rc < 0 && rc != -ECANCELED)
		not_read(c, name, at, rc);
	if (rc < 0)
		return rc == -ECANCELED ? rc : 0;
	if (st[0].st_size != st[1].st_size) {
		begin_line(c, name);
		printf(": %lld bytes in the branch, %lld in the live copy\n",
		       (long long)st[0].st_size, (long long)st[1].st_size);
	}
	if (c->ranges > 0 || st[0].st_size != st[1].st_size)
		c->differing++;
	else
		c->same++;
	return 0;
}

static bool same_link(const struct compare *c, const char *name)
{
	char target[2][4096];
	ssize_t n = readlinkat(c->branch, name, target[0], sizeof target[0]);
	ssize_t m = readlinkat(c->live, name, target[1], sizeof target[1]);
	return n >= 0 && n == m && memcmp(target[0], target[1], (size_t)n) == 0;
}

static void differs(struct compare *c, const char *name, const char *how)
{
	begin_line(c, name);
	puts(how);
}

/* Compares one file of the branch. Returns 0, or -ECANCELED if the work was stopped. */
static int compare_one(struct compare *c, const char *name, const struct stat *branch)
{
	struct stat st[2] = {*branch};
	int rc = beneath_stat(c->live, name, &st[1]);
	if (rc == -ENOENT || rc == -ENOTDIR || rc == -ELOOP) {
		c->only_branch++;
		differs(c, name, ": only in the branch");
	} else if (rc < 0) {
		not_read(c, name, 1, rc);
	} else if ((st[0].st_mode & S_IFMT) != (st[1].st_mode & S_IFMT)) {
		c->differing++;
		differs(c, name, ": another type of file in the live copy");
	} else if (S_ISREG(st[0].st_mode)) {
		return compare_files(c, name, st);
	} else if (S_ISLNK(st[0].st_mode) && !same_link(c, name)) {
		c->differing++;
		differs(c, name, ": a link to another place in the live copy");
	} else {
		c->same++;
	}
	return 0;
}

static int find_live_in_branch(struct compare *c, const char *name, const struct stat *)
{
	struct stat st;
	int rc = beneath_stat(c->branch, name, &st);
	if (rc == -ENOENT || rc == -ENOTDIR || rc == -ELOOP) {
		c->only_live++;
		differs(c, name, ": only in the live copy");
	}
	return 0;
}

/* Calls `visit` for each file below `dir`, except directories. Files that disappear are skipped. */
static int each_file(struct compare *c, const char *dir,
		     int (*visit)(struct compare *, const char *, const struct stat *))
{
	char path[DIR_PATH_MAX];
	char *const roots[] = {path, NULL};
	size_t n = (size_t)snprintf(path, sizeof path, "%s", dir);
	FTSENT *e;
	int rc = 0;
	FTS *fts = fts_open(roots, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	if (!fts)
		return -errno;
	while (rc == 0 && (e = dir_walk(fts)) != NULL) {
		if (work_stopped())
			rc = -ECANCELED;
		else if (e->fts_info == FTS_D || e->fts_info == FTS_DP ||
			 ((e->fts_info == FTS_NS || e->fts_info == FTS_DNR) &&
			  e->fts_errno == ENOENT))
			continue;
		else if (e->fts_info == FTS_ERR || e->fts_info == FTS_NS || e->fts_info == FTS_DNR)
			rc = -e->fts_errno;
		else
			rc = visit(c, e->fts_path + n + 1, e->fts_statp);
	}
	if (rc == 0 && errno != 0)
		rc = -errno;
	fts_close(fts);
	return rc;
}

static void print_heading(const struct fork_job *j)
{
	struct meta_record rec;
	time_t when;
	printf("  compared with the live copy, %s. If its VM runs, its files change meanwhile.\n"
	       "  Ranges are given as OFFSET+LENGTH in bytes:\n",
	       j->data);
	if (record_read(j->conf.store, &rec, &when) == 0 && rec.durable.standing == CORE_SYNCING)
		puts("  (this host's live copy is incomplete: what has not yet been copied from "
		     "the other host is listed too)");
}

static void print_summary(struct compare *c, int rc)
{
	work_clear(&c->work);
	if (rc == -ECANCELED)
		puts("  interrupted: the rest was not compared");
	else if (rc < 0)
		printf("  ended early: %s\n", strerror(-rc));
	printf("  files: %llu differ, %llu only in the branch, %llu only in the live copy, %llu "
	       "are equal",
	       (unsigned long long)c->differing, (unsigned long long)c->only_branch,
	       (unsigned long long)c->only_live, (unsigned long long)c->same);
	if (c->unread > 0)
		printf(", %llu could not be read", (unsigned long long)c->unread);
	putchar('\n');
}

int fork_compare(const struct fork_job *j, const char *branch, bool all)
{
	char data[DIR_PATH_MAX];
	struct compare c = {.all = all};
	uint64_t bytes[2] = {};
	int rc = dir_join(data, branch, "data");
	if (rc < 0)
		return rc;
	c.branch = open(data, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	c.live = open(j->data, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (c.branch < 0 || c.live < 0) {
		/* This is no error, because after the loss of a disk there may be no live copy. */
		printf("  not compared: cannot open %s: %s\n", c.branch < 0 ? data : j->data,
		       strerror(errno));
	} else {
		print_heading(j);
		fflush(stdout);
		(void)fork_tree_bytes(data, &bytes[0]); /* for progress only */
		(void)fork_tree_bytes(j->data, &bytes[1]);
		work_begin(&c.work, "comparing", bytes[0] + bytes[1]);
		rc = each_file(&c, data, compare_one);
		if (rc == 0)
			rc = each_file(&c, j->data, find_live_in_branch);
		print_summary(&c, rc);
		if (rc == 0 && c.unread > 0)
			rc = -EIO;
	}
	if (c.branch >= 0)
		close(c.branch);
	if (c.live >= 0)
		close(c.live);
	return rc;
}
