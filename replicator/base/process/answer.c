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
#include "base/mounts/mountinfo.h"
#include "base/text/text.h"

#define MOUNTS_VALID_MS 1000
#define SILENCE_VALID_MS 20000
#define SILENT_MAX 16 /* then the oldest is forgotten */
#define SECTOR_BYTES 4096

/* ---- which shares are mounted ---------------------------------------------------------------- */

struct share {
	struct share *next;
	char type[sizeof((struct vt_mountinfo *)0)->type];
	char dir[];
};

static bool is_share(const struct vt_mountinfo *mount)
{
	if (strcmp(mount->type, VT_FUSE_SUBTYPE) == 0 || strncmp(mount->dir, "/proc/", 6) == 0)
		return false;
	return strncmp(mount->type, "fuse", 4) == 0 ||
	       vt_word_in("nfs nfs4 cifs smb3 ceph ocfs2 gfs2 9p virtiofs afs lustre autofs",
			  mount->type);
}

/* Returns the list of mounted shares, with the one that was mounted last first. */
static struct share *read_shares(void)
{
	struct share *first = NULL;
	struct vt_mountinfo mount;
	char *line = NULL;
	size_t size = 0;
	FILE *list = fopen("/proc/self/mountinfo", "re");
	while (list && getline(&line, &size, list) > 0) {
		if (vt_mountinfo_parse(&mount, line) != 0 || !is_share(&mount))
			continue;
		struct share *share = malloc(sizeof *share + strlen(mount.dir) + 1);
		if (!share)
			break;
		share->next = first;
		memcpy(share->type, mount.type, sizeof share->type);
		memcpy(share->dir, mount.dir, strlen(mount.dir) + 1);
		first = share;
	}
	free(line);
	if (list)
		fclose(list);
	return first;
}

static const struct share *shares(void)
{
	static struct share *first;
	static uint64_t valid_until_ns;
	if (vt_boottime_ns() < valid_until_ns)
		return first;
	for (struct share *next; first; first = next) {
		next = first->next;
		free(first);
	}
	first = read_shares();
	valid_until_ns = vt_boottime_in_ms(MOUNTS_VALID_MS);
	return first;
}

const char *vt_share_at(const char *dir)
{
	for (const struct share *share = shares(); share; share = share->next)
		if (strcmp(share->dir, dir) == 0)
			return share->type;
	return NULL;
}

bool vt_has_shares(void)
{
	return shares() != NULL;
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
