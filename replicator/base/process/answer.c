// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/process/answer.h"

#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "base/conf/unitconf.h"
#include "base/process/child.h"
#include "base/os/clock.h"
#include "base/mounts/mount.h"
#include "base/mounts/table.h"
#include "base/text/text.h"

#define MOUNTS_VALID_MS 1000
#define SILENCE_VALID_MS 20000
#define SILENT_MAX 16 /* then the oldest is forgotten */
#define SECTOR_BYTES 4096

/* ---- which shares are mounted ---------------------------------------------------------------- */

static bool is_share(struct libmnt_fs *mount)
{
	const char *type = mnt_fs_get_fstype(mount);
	if (strcmp(type, VT_FUSE_SUBTYPE) == 0 ||
	    g_str_has_prefix(mnt_fs_get_target(mount), "/proc/"))
		return false;
	return g_str_has_prefix(type, "fuse") ||
	       vt_word_in("nfs nfs4 cifs smb3 ceph ocfs2 gfs2 9p virtiofs afs lustre autofs", type);
}

static vt_mount_table *mounts(void)
{
	static vt_mount_table *table;
	static uint64_t valid_until_ns;
	if (vt_boottime_ns() < valid_until_ns)
		return table;
	mnt_unref_table(table);
	table = mnt_new_table_from_file(VT_OWN_MOUNTS);
	valid_until_ns = vt_boottime_in_ms(MOUNTS_VALID_MS);
	return table;
}

const char *vt_share_at(const char *dir)
{
	vt_mount_table *table = mounts();
	const char *type = NULL;
	VT_MOUNT_EACH (m, table)
		if (strcmp(mnt_fs_get_target(m.fs), dir) == 0 && is_share(m.fs))
			type = mnt_fs_get_fstype(m.fs);
	return type;
}

bool vt_has_shares(void)
{
	vt_mount_table *table = mounts();
	VT_MOUNT_EACH (m, table)
		if (is_share(m.fs))
			return true;
	return false;
}

/* ---- asking ---------------------------------------------------------------------------------- */

/*
 * Runs ask(argument) in a child with a deadline. After a timeout, subject is remembered as silent.
 * If no child can be started the result is true, so the caller tries the access itself.
 */
static bool answers(const char *subject, bool (*ask)(const char *), const char *argument)
{
	static struct {
		char subject[VT_PATH_MAX];
		uint64_t until_ns;
	} silent[SILENT_MAX];
	static unsigned count;
	for (unsigned i = 0; i < SILENT_MAX; i++)
		if (vt_boottime_ns() < silent[i].until_ns &&
		    strcmp(silent[i].subject, subject) == 0)
			return false;
	pid_t pid = vt_child_fork();
	if (pid == 0) {
		/* the child may outlast its parent, and must not keep pipes or locks */
		closefrom(0);
		bool answered = ask(argument);
		_exit(answered ? EXIT_SUCCESS : EXIT_FAILURE);
	}
	int code = vt_child_finish(pid, VT_ANSWER_S * 1000);
	if (code != -ETIMEDOUT)
		return code != EXIT_FAILURE;
	unsigned slot = count++ % SILENT_MAX;
	snprintf(silent[slot].subject, sizeof silent[slot].subject, "%s", subject);
	silent[slot].until_ns = vt_boottime_in_ms(SILENCE_VALID_MS);
	return false;
}

/* NFS answers stat() from its cache, but asks the server for statfs(). */
static bool probe_file_system(const char *path)
{
	struct statfs ignored;
	statfs(path, &ignored);
	return true;
}

bool vt_share_answers(const char *mount_point, const char *path)
{
	return answers(mount_point, probe_file_system, path);
}

static bool read_beginning(const char *path)
{
	_Alignas(SECTOR_BYTES) char sector[SECTOR_BYTES];
	int fd = open(path, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_DIRECT);
	if (fd < 0)
		fd = open(path, O_RDONLY | O_NONBLOCK | O_NOCTTY);
	ssize_t ignored = read(fd, sector, sizeof sector);
	(void)ignored;
	return true;
}

bool vt_file_answers(const char *path)
{
	return answers(path, read_beginning, path);
}

static bool connect_to(const char *server)
{
	char name[VT_PATH_MAX];
	struct addrinfo *found, hints = {.ai_socktype = SOCK_STREAM};
	snprintf(name, sizeof name, "%s", server);
	char *colon = strrchr(name, ':');
	if (!colon)
		return false;
	*colon = '\0';
	if (getaddrinfo(name, colon + 1, &hints, &found) != 0)
		return false;
	for (const struct addrinfo *a = found; a; a = a->ai_next) {
		int fd = socket(a->ai_family, SOCK_STREAM, 0);
		if (fd >= 0 && connect(fd, a->ai_addr, a->ai_addrlen) == 0)
			return true;
	}
	return false;
}

bool vt_server_answers(const char *servers)
{
	char list[VT_PATH_MAX], *rest = NULL;
	snprintf(list, sizeof list, "%s", servers);
	for (char *one = strtok_r(list, " ", &rest); one; one = strtok_r(NULL, " ", &rest))
		if (answers(one, connect_to, one))
			return true;
	return false;
}
