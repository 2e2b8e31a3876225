// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Reads and writes the unit's metadata. There are two slots, and each new generation overwrites the
 * older one, so a torn write always leaves a valid record.
 */
#include "mirror/store/metafile.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <unistd.h>

#include "base/text/shell.h"

static const char *const slot_name[2] = {"slot0", "slot1"};

static int write_slot(int fd, const struct meta_record *rec)
{
	uint8_t bytes[META_SLOT_SIZE];
	meta_encode(rec, bytes);
	ssize_t n = pwrite(fd, bytes, sizeof bytes, 0);
	if (n != (ssize_t)sizeof bytes)
		return n < 0 ? -errno : -EIO;
	if (fdatasync(fd) < 0)
		return -errno;
	return 0;
}

static int create_slot(int dir, const char *name, const struct meta_record *rec)
{
	int fd = openat(dir, name, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	if (fd < 0)
		return -errno;
	int res = write_slot(fd, rec);
	if (res == 0 && fsync(fd) < 0)
		res = -errno;
	close(fd);
	return res;
}

int metafile_create(const char *meta_dir, const struct core_durable *first, struct vt_fail *fail)
{
	int dir = open(meta_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (dir < 0)
		return vt_fail(fail, -errno, "cannot open %s: %s", meta_dir, strerror(errno));
	int res = 0;
	for (int i = 0; i < 2 && res == 0; i++) {
		struct meta_record rec = {.generation = (uint64_t)i + 1, .durable = *first};
		res = create_slot(dir, slot_name[i], &rec);
	}
	if (res == 0 && fsync(dir) < 0)
		res = -errno;
	close(dir);
	if (res < 0)
		vt_fail(fail, res, "cannot write the metadata in %s: %s", meta_dir, strerror(-res));
	return res;
}

/* Returns 0, or the negative errno of the disk. *decoded gets the result of decoding the slot. */
static int read_slot(int fd, struct meta_record *rec, int *decoded)
{
	uint8_t bytes[META_SLOT_SIZE];
	ssize_t n = pread(fd, bytes, sizeof bytes, 0);
	if (n < 0)
		return -errno;
	/* A worker that was killed may have written it without having made it durable. What is read
	 * here is acted upon, so no power cut may bring an older record back (S5). */
	if (fdatasync(fd) < 0)
		return -errno;
	if (n != (ssize_t)sizeof bytes)
		*decoded = -EBADMSG;
	else
		*decoded = meta_decode(rec, bytes);
	return 0;
}

static int open_slots(struct metafile *file, const char *meta_dir, struct vt_fail *fail)
{
	file->lock_fd = open(meta_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	if (file->lock_fd < 0)
		return vt_fail(fail, -errno,
			       "no metadata in %s: %s; put the store back, or see `vmtwin create "
			       "--help`",
			       meta_dir, strerror(errno));
	if (flock(file->lock_fd, LOCK_EX | LOCK_NB) < 0)
		return vt_fail(fail, errno == EWOULDBLOCK ? -EBUSY : -errno,
			       "another process holds the unit's metadata %s: %s", meta_dir,
			       errno == EWOULDBLOCK ? "a worker of this unit is still running"
						    : strerror(errno));
	for (int i = 0; i < 2; i++) {
		file->fd[i] = openat(file->lock_fd, slot_name[i], O_RDWR | O_CLOEXEC);
		if (file->fd[i] < 0)
			return vt_fail(fail, -errno, "cannot open %s/%s: %s", meta_dir,
				       slot_name[i], strerror(errno));
	}
	return 0;
}

static int choose_slot(struct metafile *file, const char *meta_dir, struct core_durable *out,
		       int *damaged, struct vt_fail *fail)
{
	struct meta_record rec[2] = {};
	int res[2] = {};
	for (int i = 0; i < 2; i++) {
		/*
		 * An unreadable slot may be intact and the newer one, so the other must not be used
		 * instead.
		 */
		int rc = read_slot(file->fd[i], &rec[i], &res[i]);
		if (rc < 0)
			return vt_fail(fail, -EIO,
				       "%s/%s cannot be read: %s; nothing was touched. Check the "
				       "disk. If it stays unreadable, give it up: `%s`",
				       meta_dir, slot_name[i], strerror(-rc),
				       VT_SHELL("truncate", "-s", "0",
						VT_WORD("%s/%s", meta_dir, slot_name[i])));
	}
	int slot = meta_choose(rec, res, damaged);
	if (slot == -EPROTONOSUPPORT)
		return vt_fail(fail, slot,
			       "%s/%s was written by another version of vmtwin; install the "
			       "version that the other host runs",
			       meta_dir, slot_name[res[0] != -EPROTONOSUPPORT]);
	if (slot < 0)
		return vt_fail(fail, slot,
			       "both metadata slots in %s are damaged; nothing was touched. Keep a "
			       "copy of the store and resynchronise this host from the other one",
			       meta_dir);
	file->current = slot;
	file->generation = rec[slot].generation;
	*out = rec[file->current].durable;
	return 0;
}

int metafile_open(struct metafile *file, const char *meta_dir, struct core_durable *out,
		  int *damaged, struct vt_fail *fail)
{
	*file = (struct metafile){.fd = {-1, -1}, .lock_fd = -1};
	int res = open_slots(file, meta_dir, fail);
	if (res == 0)
		res = choose_slot(file, meta_dir, out, damaged, fail);
	if (res < 0)
		metafile_close(file);
	return res;
}

void metafile_peek(const char *meta_dir, struct core_durable *out)
{
	struct metafile file = {.lock_fd = -1};
	int damaged = 0;
	for (int i = 0; i < 2; i++)
		file.fd[i] = open(VT_WORD("%s/%s", meta_dir, slot_name[i]), O_RDONLY | O_CLOEXEC);
	if (choose_slot(&file, meta_dir, out, &damaged, NULL) == 0 && damaged)
		meta_distrust(out);
	metafile_close(&file);
}

void metafile_prepare(const struct metafile *file, const struct core_durable *durable,
		      uint8_t *bytes)
{
	struct meta_record rec = {.generation = file->generation + 1, .durable = *durable};
	meta_encode(&rec, bytes);
}

int metafile_next_fd(const struct metafile *file)
{
	return file->fd[1 - file->current];
}

void metafile_stored(struct metafile *file)
{
	file->current = 1 - file->current;
	file->generation++;
}

int metafile_store(struct metafile *file, const struct core_durable *durable)
{
	struct meta_record rec = {.generation = file->generation + 1, .durable = *durable};
	int res = write_slot(metafile_next_fd(file), &rec);
	if (res == 0)
		metafile_stored(file);
	return res;
}

void metafile_close(struct metafile *file)
{
	for (int i = 0; i < 2; i++)
		if (file->fd[i] >= 0)
			close(file->fd[i]);
	if (file->lock_fd >= 0)
		close(file->lock_fd);
	*file = (struct metafile){.fd = {-1, -1}, .lock_fd = -1};
}
