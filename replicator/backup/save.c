// SPDX-License-Identifier: GPL-2.0-or-later
#include "backup/save.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <fts.h>
#include <inttypes.h>
#include <libgen.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/internal.h"
#include "base/os/replace.h"
#include "base/os/spawn.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "domain/restoring.h"

/* A guest changes blocks in place. Smaller chunks would save little more, and cost memory. */
#define CHUNKS "fixed,262144"
/* So a backup that is made by hand after a mishap does not replace last night's. */
#define KEEP_RECENT "--keep-within=2d"
/* A restore leaves these in the unit. Each is a whole VM. */
#define FETCHED (BACKUP_FILES "/" VM_RESTORE_WORK)
#define REPLACED (BACKUP_FILES "/" VM_RESTORE_KEPT "*")
#define LEFT_OUT "--exclude", FETCHED, "--exclude", REPLACED
#define CACHE_IN_USE "in-use" /* has the id of the boot */
#define BOOT_TEXT 64
#define REMOVE_MS 600000
#define AGAIN_MS 2000
#define WORDS_MAX 32

static bool is_of_this_boot(const char *mark, char boot[BOOT_TEXT])
{
	char text[BOOT_TEXT] = "";
	vt_conf_read("/proc/sys/kernel/random/boot_id", boot, BOOT_TEXT, NULL);
	vt_conf_read(mark, text, sizeof text, NULL);
	return strcmp(text, boot) == 0;
}

/* The engines do not flush their caches. One that a power cut has torn would fail each later
 * backup. */
static int use_cache(struct vt_fail *fail)
{
	char boot[BOOT_TEXT];
	if (is_of_this_boot(VT_CACHE_DIR "/" CACHE_IN_USE, boot))
		return 0;
	if (access(VT_CACHE_DIR "/" CACHE_IN_USE, F_OK) == 0)
		vt_run((char *const *)ARGV("/bin/rm", "-rf", (VT_CACHE_DIR "/borg"),
					   (VT_CACHE_DIR "/restic")),
		       REMOVE_MS, NULL, 0);
	mkdir(VT_CACHE_DIR, 0700);
	int rc = vt_put_file(VT_CACHE_DIR, CACHE_IN_USE, boot, 0600);
	return rc < 0 ? vt_fail(fail, rc, "cannot write to " VT_CACHE_DIR ": %s", strerror(-rc))
		      : 0;
}

void backup_settle(void)
{
	char boot[BOOT_TEXT];
	int dir = open(VT_CACHE_DIR, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (dir < 0)
		return;
	if (is_of_this_boot(VT_CACHE_DIR "/" CACHE_IN_USE, boot) && syncfs(dir) == 0)
		unlinkat(dir, CACHE_IN_USE, 0);
	close(dir);
}

static int write_with(const struct backup_save *s, const char *directory, const char *const *words,
		      struct vt_fail *fail)
{
	const char *wait = VT_WORD("--lock-wait=%u", s->conf->patience_s / 2);
	const char *all[WORDS_MAX + 2] = {NULL};
	size_t count = 0;
	for (; words[count]; count++)
		all[count] = words[count];
	all[count] = s->conf->engine == BACKUP_BORG ? wait : NULL;
	struct engine_call call = {.conf = s->conf,
				   .role = ENGINE_WRITES,
				   .words = all,
				   .directory = directory,
				   .point = &s->point,
				   .watch = s->watch,
				   .output = s->conf->engine == BACKUP_COMMAND ? STDOUT_FILENO : 0};
	int rc = s->conf->engine == BACKUP_COMMAND ? 0 : use_cache(fail);
	return rc < 0 ? rc : engine_run(&call, fail);
}

static int unlock_restic(const struct backup_save *s, struct vt_fail *fail)
{
	struct engine_call call = {.conf = s->conf,
				   .role = ENGINE_UNLOCKS,
				   .words = ARGV("unlock"),
				   .watch = s->watch};
	return engine_run(&call, fail);
}

static int make_password(const char *path, struct vt_fail *fail)
{
	char dir[VT_PATH_MAX], name[VT_PATH_MAX], text[64];
	snprintf(dir, sizeof dir, "%s", path);
	snprintf(name, sizeof name, "%s", path);
	snprintf(text, sizeof text, "%016" PRIx64 "%016" PRIx64 "\n", vt_random_u64(),
		 vt_random_u64());
	int rc = vt_put_file(dirname(dir), basename(name), text, 0600);
	return rc < 0 ? vt_fail(fail, rc, "cannot write %s: %s", path, strerror(-rc)) : 0;
}

int backup_init(const struct backup_conf *conf, struct vt_fail *fail)
{
	char program[VT_PATH_MAX];
	if (conf->engine == BACKUP_COMMAND)
		return vt_fail(fail, -ENOTSUP,
			       VT_BACKUP_CONF " names a command, which needs no repository");
	bool made = backup_conf_check_host(conf, program, NULL) == -ENOKEY;
	int rc = made ? make_password(conf->password_file, fail) : 0;
	/* An engine refuses a repository that exists before it looks at any lock. */
	if (rc == 0)
		rc = write_with(&(struct backup_save){.conf = conf}, NULL,
				ARGV("init", conf->engine == BACKUP_BORG
						 ? "--encryption=repokey-blake2"
						 : NULL),
				fail);
	if (rc < 0 && made)
		unlink(conf->password_file); /* it would be taken for the repository's */
	return rc;
}

static int run_command(const struct backup_save *s, const char *directory, struct vt_fail *fail)
{
	char line[BACKUP_TEXT], *rest = NULL;
	const char *words[WORDS_MAX + 1] = {NULL};
	size_t count = 0;
	memcpy(line, s->conf->target, sizeof line);
	for (char *word = strtok_r(line, " \t", &rest); word; word = strtok_r(NULL, " \t", &rest)) {
		if (count == WORDS_MAX)
			return vt_fail(fail, -E2BIG,
				       "the command in " VT_BACKUP_CONF
				       " has more than %d words; put it into a script",
				       WORDS_MAX);
		words[count++] = word;
	}
	return write_with(s, directory, words, fail);
}

/* restic reads holes too. */
static void measure(struct backup_save *s, const char *directory)
{
	FTS *tree = fts_open((char *const *)ARGV(VT_WORD("%s/" BACKUP_FILES, directory)),
			     FTS_PHYSICAL | FTS_NOCHDIR, NULL);
	for (FTSENT *e; tree && (e = fts_read(tree));) {
		const char *name = e->fts_path + strlen(directory) + 1;
		if (e->fts_info == FTS_D &&
		    (fnmatch(FETCHED, name, 0) == 0 || fnmatch(REPLACED, name, 0) == 0))
			fts_set(tree, e, FTS_SKIP);
		if (e->fts_info != FTS_F)
			continue;
		uint64_t data = (uint64_t)e->fts_statp->st_blocks * 512;
		s->point.data_bytes += data;
		s->read_bytes +=
		    s->conf->engine == BACKUP_RESTIC ? (uint64_t)e->fts_statp->st_size : data;
	}
	if (tree)
		fts_close(tree);
}

/* Neither engine may skip a file by its time, which says nothing of an image in a mirror. */
int backup_save(struct backup_save *s, const char *directory, struct vt_fail *fail)
{
	struct backup_point *p = &s->point;
	char series[BACKUP_NAME_TEXT];
	measure(s, directory);
	const char *bytes = VT_WORD(BYTES_NOTE "%" PRIu64, p->data_bytes);
	engine_site(p->site);
	if (!p->site[0])
		return vt_fail(fail, -ENOKEY,
			       "cannot read " VT_AUTHKEY ", from which points get their names");
	backup_name(p);
	backup_series(series, p->site, p->unit);
	if (s->conf->engine == BACKUP_COMMAND)
		return run_command(s, directory, fail);
	if (s->conf->engine == BACKUP_BORG)
		return write_with(s, directory,
				  ARGV("create", "--chunker-params", CHUNKS, "--sparse",
				       "--files-cache=disabled", "--noflags", LEFT_OUT, "--comment",
				       bytes, VT_WORD("::" INCOMPLETE "%s", p->name), BACKUP_FILES,
				       BACKUP_UNIT_FILE),
				  fail);
	/* restic groups by host, so the series stands in its place. */
	int rc = unlock_restic(s, fail);
	return rc < 0 ? rc
		      : write_with(s, directory,
				   ARGV("backup", "--quiet", "--force", LEFT_OUT, "--host", series,
					"--tag", p->name, "--tag", bytes, BACKUP_FILES,
					BACKUP_UNIT_FILE),
				   fail);
}

/* Finds the snapshot that has the point's name, with or without the mark. */
static int find_snapshot(struct backup_save *s, bool good, struct vt_fail *fail)
{
	struct backup_points all;
	unsigned found = 0;
	int rc = backup_list_all(s->conf, s->point.unit, s->watch, &all, fail);
	for (size_t i = 0; i < all.count; i++)
		if (all.point[i].good == good && strcmp(all.point[i].name, s->point.name) == 0 &&
		    found++ == 0)
			s->point = all.point[i];
	free(all.point);
	return rc < 0 || found == 1 ? rc
				    : vt_fail(fail, -EIO,
					      "restic lists %u %ssnapshots with the tag %s, and "
					      "not one; run `restic check`",
					      found, good ? "good " : "", s->point.name);
}

int backup_mark(struct backup_save *s, struct vt_fail *fail)
{
	if (s->conf->engine == BACKUP_COMMAND)
		return 0;
	if (s->conf->engine == BACKUP_BORG)
		return write_with(s, NULL,
				  ARGV("rename", VT_WORD("::" INCOMPLETE "%s", s->point.name),
				       s->point.name),
				  fail);
	int rc = find_snapshot(s, false, fail);
	/* restic does not wait for the lock of another user. In an append-only repository the
	 * snapshot without the tag stays beside the new one. Its exit code says little. */
	for (uint64_t end_ns = vt_boottime_in_ms(s->conf->patience_s * 1000L); rc == 0;) {
		rc = write_with(s, NULL, ARGV("tag", "--add", GOOD_TAG, s->point.id), fail);
		if (rc != 0 && rc != -EIO && rc != -ETIMEDOUT)
			return rc;
		if (find_snapshot(s, true, rc == 0 ? fail : NULL) == 0)
			return 0;
		if (rc != -EIO || vt_boottime_ns() > end_ns)
			return rc < 0 ? rc : -EIO;
		poll(NULL, 0, AGAIN_MS);
		rc = unlock_restic(s, fail);
	}
	return rc;
}

static int forget_incomplete(const struct backup_save *s, struct vt_fail *fail)
{
	struct backup_points all;
	const char *words[WORDS_MAX + 1] = {"forget"};
	size_t count = 1;
	int rc = backup_list_all(s->conf, s->point.unit, s->watch, &all, fail);
	for (size_t i = 0; i < all.count && count < WORDS_MAX; i++)
		if (all.point[i].own && !all.point[i].good)
			words[count++] = all.point[i].id;
	if (count > 1)
		rc = write_with(s, NULL, words, fail);
	free(all.point);
	return rc;
}

int backup_prune(const struct backup_save *s, struct vt_fail *fail)
{
	static const char *const periods[BACKUP_PERIODS] = {"daily", "weekly", "monthly", "yearly"};
	char series[BACKUP_NAME_TEXT], keep[BACKUP_PERIODS][32];
	bool prunes = false;
	for (int i = 0; i < BACKUP_PERIODS; i++) {
		snprintf(keep[i], sizeof keep[i], "--keep-%s=%u", periods[i], s->conf->keep[i]);
		prunes |= s->conf->keep[i] > 0;
	}
	if (!prunes || s->conf->engine == BACKUP_COMMAND)
		return 0;
	backup_series(series, s->point.site, s->point.unit);
	if (s->conf->engine == BACKUP_RESTIC) {
		int rc = forget_incomplete(s, fail);
		if (rc == 0)
			rc = write_with(s, NULL,
					ARGV("forget", "--host", series, "--tag", GOOD_TAG,
					     "--group-by", "host", KEEP_RECENT, keep[0], keep[1],
					     keep[2], keep[3]),
					fail);
		return rc < 0 ? rc : 1;
	}
	/* The star at the end takes in their checkpoints. */
	int rc = write_with(s, NULL,
			    ARGV("delete", "--glob-archives",
				 VT_WORD(INCOMPLETE "%s-" ANY_TIME "*", series)),
			    fail);
	if (rc == 0)
		rc = write_with(s, NULL,
				ARGV("prune", "--glob-archives", VT_WORD("%s-" ANY_TIME, series),
				     KEEP_RECENT, keep[0], keep[1], keep[2], keep[3]),
				fail);
	return rc < 0 ? rc : 1;
}

int backup_compact(const struct backup_save *s, struct vt_fail *fail)
{
	return write_with(s, NULL, ARGV(s->conf->engine == BACKUP_BORG ? "compact" : "prune"),
			  fail);
}
