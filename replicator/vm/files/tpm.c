// SPDX-License-Identifier: GPL-2.0-or-later
#include "vm/files/tpm.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "base/files/dir.h"
#include "base/mounts/mount.h"
#include "base/paths.h"
#include "base/files/replace.h"

#define STATE_END ".permall" /* what outlives a shutdown; other files belong to a running TPM */
#define STATE_MAX (16u << 20)
#define STACKED_MAX 16
/*
 * A symbolic link in the unit's tpm/ whose target is a host's name. It means that the state is only
 * a copy of what the VM ran with on that host.
 */
#define COPY VT_TPM_COPY
#define OWN_MAX (VT_PATH_MAX + 16)

/* If name is "", the path is that of tpm/ itself. */
static void own_path(char out[OWN_MAX], const char *directory, const char *name)
{
	snprintf(out, OWN_MAX, "%s/" VT_TPM_DIR "%s%s", directory, name[0] ? "/" : "", name);
}

int vt_tpm_place(char place[VT_PATH_MAX], const char *uuid)
{
	if (strlen(uuid) != 36 || strspn(uuid, "0123456789abcdef-") != 36)
		return -EINVAL;
	snprintf(place, VT_PATH_MAX, VT_TPM_LIBVIRT "/%s", uuid);
	return 0;
}

/* ---- copying --------------------------------------------------------------------------------- */

struct state {
	char *bytes;
	size_t len;
};

/* swtpm's user can put anything there: only a plain file is read. */
static int read_state(int dir, const char *name, struct state *s)
{
	struct stat st;
	int fd = openat(dir, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	int rc = 0;
	if (fstat(fd, &st) < 0)
		rc = -errno;
	else if (!S_ISREG(st.st_mode))
		rc = -EINVAL;
	if (rc == 0 && st.st_size > STATE_MAX)
		rc = -EFBIG;
	if (rc == 0) {
		s->bytes = malloc((size_t)st.st_size + 1);
		if (!s->bytes)
			rc = -ENOMEM;
	}
	while (rc == 0 && s->len < (size_t)st.st_size) {
		ssize_t n = read(fd, s->bytes + s->len, (size_t)st.st_size - s->len);
		if (n == 0)
			break;
		if (n < 0 && errno != EINTR)
			rc = -errno;
		s->len += n > 0 ? (size_t)n : 0;
	}
	close(fd);
	return rc;
}

/* The file has both names until the new one takes its place. */
static int keep_older(int dir, const char *name)
{
	char kept[NAME_MAX + sizeof VT_TPM_REPLACED];
	snprintf(kept, sizeof kept, "%s" VT_TPM_REPLACED, name);
	if (linkat(dir, name, dir, kept, 0) < 0 && errno != EEXIST)
		return -errno;
	return 0;
}

static bool same_state(const struct state *a, const struct state *b)
{
	if (!a->bytes || !b->bytes || a->len != b->len)
		return false;
	return memcmp(a->bytes, b->bytes, a->len) == 0;
}

int vt_tpm_copy_file(int from, int to, const char *name, enum vt_tpm_old mode)
{
	struct state new = {.len = 0}, old = {.len = 0};
	int there = read_state(to, name, &old), rc = 0;
	if (there == 0 && old.len == 0)
		there = -ENOENT;
	if (there == -ENOENT || mode != VT_TPM_STAYS)
		rc = read_state(from, name, &new);
	bool wanted = rc == 0 && new.len > 0 && !same_state(&old, &new);
	if (wanted && there != -ENOENT && mode == VT_TPM_KEPT)
		rc = keep_older(to, name);
	if (wanted && rc == 0)
		rc = vt_replace_file(to, name, new.bytes, new.len);
	free(new.bytes);
	free(old.bytes);
	return rc < 0 ? rc : wanted;
}

/*
 * The directory's name reaches the disk before anything that is written in it, even if an earlier
 * attempt was killed in between.
 */
int vt_tpm_make_directory(const char *path, mode_t mode)
{
	char parent[VT_PATH_MAX + 32];
	bool made = mkdir(path, mode) == 0;
	if (!made && errno != EEXIST)
		return -errno;
	if (made && chmod(path, mode) < 0) /* whatever the umask is */
		return -errno;
	snprintf(parent, sizeof parent, "%s/..", path);
	return dir_flush(parent);
}

/* `to` and the version's directory in it are made for the first file. */
static int open_target(const char *to, const char *version)
{
	char path[VT_PATH_MAX + 16];
	snprintf(path, sizeof path, "%s/%s", to, version);
	int rc = vt_tpm_make_directory(to, 0711);
	if (rc == 0)
		rc = vt_tpm_make_directory(path, 0700);
	if (rc != 0)
		return rc;
	int fd = open(path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (fd < 0)
		return -errno;
	return fd;
}

static int copy_all(const char *from, const char *to, const char *version, enum vt_tpm_old old)
{
	int copied = 0, at = -1, rc = 0, error = 0;
	VT_DIR_EACH_AT (e, AT_FDCWD, from, &error) {
		size_t n = strlen(e.name), end = sizeof STATE_END - 1;
		if (n <= end || strcmp(e.name + n - end, STATE_END) != 0)
			continue;
		if (at < 0)
			at = open_target(to, version);
		if (at < 0) {
			rc = at;
			break;
		}
		rc = vt_tpm_copy_file(e.dir, at, e.name, old);
		if (rc < 0)
			break;
		copied += rc > 0;
	}
	if (at >= 0)
		close(at);
	if (rc < 0)
		return rc;
	if (error && error != -ENOENT)
		return error;
	return copied;
}

int vt_tpm_copy(const char *from, const char *to, enum vt_tpm_old old, struct vt_fail *fail)
{
	static const char *const versions[] = {"tpm2", "tpm1.2"};
	char source[VT_PATH_MAX + 16];
	int copied = 0;
	for (size_t i = 0; i < sizeof versions / sizeof versions[0]; i++) {
		snprintf(source, sizeof source, "%s/%s", from, versions[i]);
		int rc = copy_all(source, to, versions[i], old);
		if (rc < 0)
			return vt_fail(fail, rc,
				       "cannot copy the state of the TPM from %s to %s: %s", source,
				       to, strerror(-rc));
		copied += rc;
	}
	return copied;
}

/* ---- binding --------------------------------------------------------------------------------- */

/*
 * The record is a symbolic link that names the mount point, as long as vmtwin has something bound
 * there.
 */
static void record_path(char out[PATH_MAX], const char *domain)
{
	snprintf(out, PATH_MAX, VT_RUN_DIR "/%.200s.tpm", domain);
}

static int detach(const char *place, struct vt_fail *fail)
{
	for (int i = 0; i < STACKED_MAX && vt_mount_at(place, NULL, 0, NULL) == 1; i++)
		if (umount2(place, MNT_DETACH | UMOUNT_NOFOLLOW) < 0)
			return vt_fail(fail, -errno, "cannot unmount %s: %s", place,
				       strerror(errno));
	return 0;
}

int vt_tpm_unbind(const char *domain, struct vt_fail *fail)
{
	char record[PATH_MAX], place[VT_PATH_MAX];
	record_path(record, domain);
	ssize_t n = readlink(record, place, sizeof place - 1);
	if (n < 0)
		return 0;
	place[n] = '\0';
	int rc = detach(place, fail);
	if (rc == 0)
		unlink(record);
	return rc;
}

static bool same_directory(const char *a, const char *b)
{
	struct stat x, y;
	return stat(a, &x) == 0 && stat(b, &y) == 0 && x.st_dev == y.st_dev && x.st_ino == y.st_ino;
}

static int bind_there(const char *own, const char *place, const char *record)
{
	int rc = vt_tpm_make_directory(VT_TPM_LIBVIRT, 0711);
	if (rc == 0)
		rc = vt_tpm_make_directory(place, 0711);
	mkdir(VT_RUN_DIR, 0700);
	unlink(record);
	if (rc == 0 && symlink(place, record) < 0)
		rc = -errno;
	if (rc == 0 && mount(own, place, NULL, MS_BIND, NULL) < 0) {
		rc = -errno;
		unlink(record);
	}
	return rc;
}

static bool is_copy_of(const char *mark, const char *host)
{
	char of[sizeof((struct utsname *)0)->nodename];
	ssize_t n = readlink(mark, of, sizeof of);
	return n > 0 && (size_t)n == strlen(host) && memcmp(of, host, (size_t)n) == 0;
}

/*
 * Copies a state that only libvirt has, or that is newer there because the VM ran with it on this
 * host.
 */
static int take_over(const char *place, const char *own, const char *mark, struct vt_fail *fail)
{
	struct utsname names;
	uname(&names);
	return vt_tpm_copy(place, own,
			   is_copy_of(mark, names.nodename) ? VT_TPM_DROPPED : VT_TPM_STAYS, fail);
}

int vt_tpm_bind(const char *domain, const char *uuid, const char *directory, struct vt_fail *fail)
{
	char place[VT_PATH_MAX], own[OWN_MAX], mark[OWN_MAX], record[PATH_MAX];
	struct stat st;
	int rc = vt_tpm_place(place, uuid);
	if (rc < 0)
		return vt_fail(fail, rc, "'%s' is not a uuid", uuid);
	own_path(own, directory, "");
	rc = vt_tpm_make_directory(own, 0711); /* swtpm's user passes it */
	if (rc < 0)
		return vt_fail(fail, rc, "cannot make %s: %s", own, strerror(-rc));
	if (same_directory(own, place))
		return 0;
	rc = vt_tpm_unbind(domain, fail); /* an earlier mount of the unit */
	if (rc == 0 && vt_mount_at(place, NULL, 0, NULL) == 1) {
		if (stat(place, &st) == 0)
			return 0; /* an administrator's own solution */
		rc = detach(place, fail);
	}
	if (rc < 0)
		return rc;
	own_path(mark, directory, COPY);
	int copied = take_over(place, own, mark, fail);
	if (copied < 0)
		return copied;
	record_path(record, domain);
	rc = bind_there(own, place, record);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot bind %s to %s: %s", own, place, strerror(-rc));
	unlink(mark);
	return copied > 0;
}

int vt_tpm_save(const char *uuid, const char *directory, struct vt_fail *fail)
{
	char place[VT_PATH_MAX], own[OWN_MAX], mark[OWN_MAX];
	struct utsname names;
	int rc = vt_tpm_place(place, uuid);
	if (rc < 0 || vt_mount_at(place, NULL, 0, NULL) != 0)
		return 0;
	own_path(own, directory, "");
	own_path(mark, directory, COPY);
	uname(&names);
	bool again = is_copy_of(mark, names.nodename);
	rc = vt_tpm_copy(place, own, again ? VT_TPM_DROPPED : VT_TPM_STAYS, fail);
	if (rc <= 0 || again)
		return rc < 0 ? rc : 0;
	unlink(mark);
	if (symlink(names.nodename, mark) < 0)
		return vt_fail(fail, -errno, "cannot make %s: %s", mark, strerror(errno));
	return 1;
}

int vt_tpm_release(const char *domain, const char *uuid, const char *files, struct vt_fail *fail)
{
	char place[VT_PATH_MAX], own[OWN_MAX];
	struct stat st;
	own_path(own, files, "");
	if (stat(own, &st) < 0 || vt_tpm_place(place, uuid) < 0)
		return 0;
	int rc = vt_tpm_unbind(domain, fail);
	if (rc < 0)
		return rc;
	rc = vt_tpm_make_directory(VT_TPM_LIBVIRT, 0711);
	if (rc < 0)
		return vt_fail(fail, rc, "cannot make " VT_TPM_LIBVIRT ": %s", strerror(-rc));
	rc = vt_tpm_copy(own, place, VT_TPM_KEPT, fail);
	return rc < 0 ? rc : 0;
}
