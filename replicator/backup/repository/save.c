// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Saves a view as a new backup. The backup is listed as good only after all of it has been read
 * from a view that stayed intact.
 */
#include "backup/repository/save.h"

#include <errno.h>
#include <fnmatch.h>
#include <fts.h>
#include <glib.h>
#include <inttypes.h>
#include <linux/sockios.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/repository/internal.h"
#include "base/os/read_file.h"
#include "base/os/spawn.h"
#include "base/paths.h"
#include "base/text/shell.h"
#include "vm/disks/restoring.h"

/* A guest changes blocks in place. Smaller chunks would save little more, and cost memory. */
#define CHUNKS "fixed,262144"
/*
 * A restore leaves these directories in the unit. They are excluded, because each holds a whole VM.
 */
#define FETCHED (BACKUP_FILES "/" VM_RESTORE_WORK)
#define REPLACED (BACKUP_FILES "/" VM_RESTORE_KEPT "*")
#define LEFT_OUT "--exclude", FETCHED, "--exclude", REPLACED
#define AGAIN_MS 2000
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

/* Adds up the size of the data, and the bytes that the engine will read. restic reads holes too. */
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
		s->read_bytes += s->repository->conf.engine == BACKUP_RESTIC
				     ? (uint64_t)e->fts_statp->st_size
				     : data;
	}
	if (tree)
		fts_close(tree);
}

static const char *notes_of(const struct backup_point *p, char between, char out[BACKUP_NAME_TEXT])
{
	snprintf(out, BACKUP_NAME_TEXT,
		 BYTES_NOTE "%" PRIu64 "%c" FORMAT_NOTE "%d%c" UUID_NOTE "%s", p->data_bytes,
		 between, BACKUP_FORMAT, between, p->uuid);
	if (p->partial)
		g_strlcat(out, VT_WORD("%c" PARTIAL_NOTE, between), BACKUP_NAME_TEXT);
	return out;
}

/* ---- borg ------------------------------------------------------------------------------------ */

/*
 * An archive cannot be marked as good afterwards, because later releases refuse an archive that
 * borg 1.2.4 has renamed. So borg is held back before its commit. It reads the unit's file last,
 * from a socket, and reaches the end of that file only when the rest is confirmed. borg holds both
 * ends of the socket, so it sees no end of file if this process dies.
 */
struct gate {
	struct backup_save *save;
	struct engine_call call;
	int socket[2];
	bool open;
};

/* borg skips a file that it cannot read or store, and only lists it in its messages. */
static int check_all_read(const struct gate *g, struct vt_fail *fail)
{
	char *output = engine_text(g->call.errors);
	bool all = output && !strstr(output, "\nE " BACKUP_FILES);
	int rc = 0;
	if (!all)
		rc = output_explain_failure(&g->save->repository->conf, backup_host_name(),
					    "borg has left a file out", output ? output : "", fail);
	free(output);
	return rc;
}

static int keep_gate(void *ctx, struct vt_fail *fail)
{
	struct gate *g = ctx;
	const struct backup_tick *tick = g->save->repository->tick;
	int unread = 1, rc = 0;
	if (tick)
		rc = tick->on_tick(tick->ctx, fail);
	if (rc < 0 || g->open || ioctl(g->socket[1], SIOCOUTQ, &unread) < 0 || unread > 0)
		return rc;
	rc = g->save->confirm(g->save->ctx, fail);
	if (rc == 0)
		rc = check_all_read(g, fail);
	g->open = rc == 0;
	if (g->open)
		shutdown(g->socket[1], SHUT_WR);
	return rc;
}

/*
 * borg's cache assumes that each chunk of an archive exists. Without a cache borg asks the
 * repository, and so stores a lost chunk again.
 */
static int create_archive(struct backup_save *s, const char *directory, struct vt_fail *fail)
{
	char text[VT_CONF_FILE_MAX], notes[BACKUP_NAME_TEXT];
	struct gate g = {.save = s};
	int rc = vt_read_file(VT_WORD("%s/" BACKUP_UNIT_FILE, directory), text, sizeof text, fail);
	if (rc < 0)
		return rc;
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, g.socket) < 0)
		return vt_fail(fail, -errno, "cannot start borg: %s", strerror(errno));
	g.call = (struct engine_call){.repository = s->repository,
				      .directory = directory,
				      .input = g.socket,
				      .tick = &(struct backup_tick){keep_gate, &g}};
	g.call.variable = s->damaged ? "BORG_CACHE_DIR=" VT_CACHE_DIR "/none" : NULL;
	g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
	g_strv_builder_add_many(builder, "create", "--chunker-params", CHUNKS, "--sparse",
				"--files-cache=disabled", "--noflags", LEFT_OUT, "--list",
				"--filter=E", "--comment", notes_of(&s->point, ' ', notes),
				"--stdin-name", BACKUP_UNIT_FILE, "--stdin-mode=0600",
				s->damaged ? "--no-cache-sync" : NULL, NULL);
	g_strv_builder_add_many(builder, VT_WORD("::%s", s->point.name), BACKUP_FILES,
				s->has_secrets ? BACKUP_SECRETS : NULL, NULL);
	g_strv_builder_add(builder, "-");
	g_auto(GStrv) words = g_strv_builder_end(builder);
	g.call.words = (const char *const *)words;
	/* An empty file would seem to have been read already, so one byte is sent. */
	const char *file = text[0] ? text : "\n";
	ssize_t sent = send(g.socket[1], file, strlen(file), MSG_DONTWAIT);
	if (sent == (ssize_t)strlen(file))
		rc = engine_write(&g.call, fail);
	else
		rc = vt_fail(fail, -ENOBUFS, "cannot pass the unit's file to borg");
	close(g.socket[0]);
	close(g.socket[1]);
	return rc;
}

static int save_with_borg(struct backup_save *s, const char *directory, struct vt_fail *fail)
{
	memcpy(s->point.id, s->point.name, sizeof s->point.id);
	int rc = create_archive(s, directory, fail);
	if (rc < 0 || !s->reads_back)
		return rc;
	rc = backup_read_point(s->repository, &s->point, fail);
	/* An interrupted command still has its turn, so it may delete the archive. */
	const struct backup_tick *tick = s->repository->tick;
	s->repository->tick = rc == -EINTR ? NULL : tick;
	if (rc == -EUCLEAN || (rc < 0 && (s->damaged || s->unchecked)))
		backup_delete(s->repository, &s->point, NULL);
	s->repository->tick = tick;
	return rc;
}

/* ---- restic ---------------------------------------------------------------------------------- */

/* Finds the snapshot that has the backup's name, and has or lacks GOOD_TAG as `good` says. */
static int find_snapshot(struct backup_save *s, bool good, struct vt_fail *fail)
{
	const struct backup_points *all = &s->repository->points;
	unsigned found = 0;
	int rc = backup_list(s->repository, fail);
	for (size_t i = 0; i < all->count; i++)
		if (all->point[i].good == good && strcmp(all->point[i].name, s->point.name) == 0 &&
		    found++ == 0)
			s->point = all->point[i];
	if (rc >= 0 && found != 1)
		return vt_fail(fail, -EIO,
			       "restic lists %u %ssnapshots with the tag %s, and not one; run "
			       "`vmtwin backup --check`",
			       found, good ? "good " : "", s->point.name);
	return rc;
}

/*
 * Adds GOOD_TAG to the snapshot. This is retried, because restic does not wait for another user's
 * lock. In an append-only repository the snapshot without the tag stays beside the new one.
 * restic's exit code is not reliable here, so the list is checked.
 */
static int tag_snapshot(struct backup_save *s, struct vt_fail *fail)
{
	int rc = 0;
	for (uint64_t end_ns = vt_boottime_in_ms(s->repository->conf.patience_s * 1000L);
	     rc == 0;) {
		rc = ENGINE_WRITE(s->repository, fail, ARGV("tag", "--add", GOOD_TAG, s->point.id));
		if (rc != 0 && rc != -EIO && rc != -ETIMEDOUT)
			return rc;
		if (find_snapshot(s, true, rc == 0 ? fail : NULL) == 0)
			return 0;
		if (rc != -EIO || vt_boottime_ns() > end_ns)
			return rc < 0 ? rc : -EIO;
		poll(NULL, 0, AGAIN_MS);
		rc = engine_unlock(s->repository, fail);
	}
	return rc;
}

/* restic groups snapshots by host, so the name of the series is given as the host. */
static int save_with_restic(struct backup_save *s, const char *directory, struct vt_fail *fail)
{
	char series[BACKUP_NAME_TEXT], notes[BACKUP_NAME_TEXT];
	backup_series(series, s->point.site, s->point.unit);
	int rc = engine_unlock(s->repository, fail);
	if (rc == 0)
		rc = ENGINE_WRITE(s->repository, fail,
				  ARGV("backup", "--quiet", "--force", LEFT_OUT, "--host", series,
				       "--tag", s->point.name, "--tag",
				       notes_of(&s->point, ',', notes), BACKUP_FILES,
				       BACKUP_UNIT_FILE, s->has_secrets ? BACKUP_SECRETS : NULL),
				  .directory = directory);
	if (rc == 0)
		rc = s->confirm(s->ctx, fail);
	if (rc == 0)
		rc = find_snapshot(s, false, fail);
	if (rc == 0 && s->reads_back)
		rc = backup_read_point(s->repository, &s->point, fail);
	if (rc < 0)
		return rc;
	return tag_snapshot(s, fail);
}

/*
 * Neither engine may skip a file because of its modification time, which does not show whether a
 * mirrored image has changed.
 */
int backup_save(struct backup_save *s, const char *directory, struct vt_fail *fail)
{
	enum backup_engine engine = s->repository->conf.engine;
	measure(s, directory);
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
