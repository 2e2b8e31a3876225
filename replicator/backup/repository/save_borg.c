// SPDX-License-Identifier: GPL-2.0-or-later
/* Makes an archive of borg. */
#include <assert.h>
#include <errno.h>
#include <linux/sockios.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "backup/repository/internal.h"
#include "backup/repository/save.h"
#include "base/files/read_file.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/text/shell.h"

/* A guest changes blocks in place. Smaller chunks would save little more, and cost memory. */
#define CHUNKS "fixed,262144"
static_assert(SEGMENT_STEP % 262144 == 0, "a segment's chunks stay in place when it grows");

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
	g_autofree char *output = engine_text(g->call.errors);
	if (output && !strstr(output, "\nE " BACKUP_FILES) &&
	    !strstr(output, "\nE " SEGMENTS_FOLDER))
		return 0;
	return output_explain_failure(&g->save->repository->conf, backup_host_name(),
				      "borg has left a file out", output ? output : "", fail);
}

static int keep_gate(void *ctx, struct vt_fail *fail)
{
	struct gate *g = ctx;
	int unread = 1;
	if (g->open || ioctl(g->socket[1], SIOCOUTQ, &unread) < 0 || unread > 0)
		return 0;
	int rc = g->save->confirm(g->save->ctx, fail);
	if (rc == 0)
		rc = check_all_read(g, fail);
	g->open = rc == 0;
	if (g->open)
		shutdown(g->socket[1], SHUT_WR);
	return rc;
}

/*
 * borg's cache assumes that each chunk of an archive exists. Without a cache borg asks the
 * repository, and so stores a lost chunk again. Each unit has its own cache of files, because borg
 * forgets a file that a few backups in a row have not had.
 */
static int create_archive(struct backup_save *s, const char *directory, struct vt_fail *fail)
{
	char text[VT_CONF_FILE_MAX];
	g_autofree char *notes = backup_notes(&s->point, ' ');
	struct gate g = {.save = s};
	int rc = vt_read_file(VT_WORD("%s/" BACKUP_UNIT_FILE, directory), text, sizeof text, fail);
	if (rc < 0)
		return rc;
	if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, g.socket) < 0)
		return vt_fail(fail, -errno, "cannot start borg: %s", strerror(errno));
	g.call = (struct engine_call){.repository = s->repository,
				      .directory = directory,
				      .input = g.socket,
				      .poll = &(struct backup_tick){keep_gate, &g}};
	g.call.variables =
	    ARGV(VT_WORD("BORG_FILES_CACHE_SUFFIX=%s", s->point.unit), "BORG_FILES_CACHE_TTL=2",
		 s->damaged ? "BORG_CACHE_DIR=" VT_CACHE_DIR "/none" : NULL);
	g_autoptr(GStrvBuilder) builder = g_strv_builder_new();
	g_strv_builder_add_many(builder, "create", "--chunker-params", CHUNKS, "--files-cache",
				s->damaged ? "disabled" : "ctime,size", "--noflags", "--noacls",
				"--noxattrs", "--list", "--filter=E", "--comment", notes,
				"--stdin-name", BACKUP_UNIT_FILE, "--stdin-mode=0600",
				s->damaged ? "--no-cache-sync" : NULL, NULL);
	g_strv_builder_add_many(builder, VT_WORD("::%s", s->point.name), BACKUP_FILES,
				SEGMENTS_LIST, SEGMENTS_FOLDER,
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

int save_with_borg(struct backup_save *s, const char *directory, struct vt_fail *fail)
{
	memcpy(s->point.id, s->point.name, sizeof s->point.id);
	int rc = create_archive(s, directory, fail);
	if (rc < 0 || !s->reads_back)
		return rc;
	rc = backup_read_point(s->repository, &s->point, fail);
	/* An interrupted command still has its turn, so it may delete the archive. */
	const struct backup_tick *tick = s->repository->tick;
	s->repository->tick = rc == -EINTR ? NULL : tick;
	if (backup_is_spoilt(rc) || (rc < 0 && (s->damaged || s->unchecked)))
		backup_delete(s->repository, &s->point, NULL);
	s->repository->tick = tick;
	return rc;
}
