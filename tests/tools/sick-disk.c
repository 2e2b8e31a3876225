// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * A disk that can be sick: one file of FUSE, to put a loop device on.
 *
 *	sick-disk IMAGE HEALTH MOUNTPOINT
 *
 * The file HEALTH is read for each request. It has lines of 31 bytes, padded with spaces:
 *
 *	well
 *	bad OFFSET	these 4 KiB can't be read until they are written; then it says "well"
 *	slow MS		each request takes so long
 *	sync MS		each flush takes so long
 *	hang		no request is answered until it says something else
 *
 * It ends when IMAGE is deleted.
 */
#include <errno.h>
#include <fcntl.h>
#include <fuse.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <unistd.h>

#define SECTOR 4096
#define LINE 31
#define LINES 512

static int image, health;
static const char *mountpoint;

/* Takes the request's time. Returns how many bad sectors it touches and has not overwritten. */
static int take_turn(off_t offset, off_t length, int writes)
{
	char text[LINES * LINE + 1] = "";
	ssize_t n;
	int bad = 0;
	while ((n = pread(health, text, sizeof text - 1, 0)) > 0 && strncmp(text, "hang", 4) == 0)
		usleep(20000);
	if (strncmp(text, "slow", 4) == 0 || (length == 0 && strncmp(text, "sync", 4) == 0))
		usleep((useconds_t)atoi(text + 4) * 1000);
	for (ssize_t at = 0; at < n; at += LINE) {
		off_t sector = strncmp(text + at, "bad", 3) == 0 ? atoll(text + at + 3) : -SECTOR;
		if (writes && sector >= offset && sector + SECTOR <= offset + length)
			bad += pwrite(health, "well", 4, at) < 0;
		else
			bad += offset < sector + SECTOR && sector < offset + length;
	}
	return bad;
}

static int result(ssize_t n)
{
	return n < 0 ? -errno : (int)n;
}

static int on_getattr(const char *path, struct stat *st, struct fuse_file_info *fi)
{
	(void)path, (void)fi;
	return result(fstat(image, st));
}

static int on_open([[maybe_unused]] const char *path, struct fuse_file_info *fi)
{
	fi->direct_io = 1;
	return 0;
}

static int on_read(const char *path, char *out, size_t n, off_t offset, struct fuse_file_info *fi)
{
	(void)path, (void)fi;
	if (take_turn(offset, (off_t)n, 0))
		return -EIO;
	return result(pread(image, out, n, offset));
}

static int on_write(const char *path, const char *in, size_t n, off_t offset,
		    struct fuse_file_info *fi)
{
	(void)path, (void)fi;
	take_turn(offset, (off_t)n, 1);
	return result(pwrite(image, in, n, offset));
}

static int on_fallocate(const char *path, int mode, off_t offset, off_t n,
			struct fuse_file_info *fi)
{
	(void)path, (void)fi;
	take_turn(offset, n, 1);
	return result(fallocate(image, mode, offset, n));
}

/* Like the lab's other disks, it has no volatile cache. */
static int on_fsync(const char *path, int data, struct fuse_file_info *fi)
{
	(void)path, (void)data, (void)fi;
	take_turn(0, 0, 0);
	return 0;
}

static void *end_with_image(void *)
{
	for (struct stat st; fstat(image, &st) == 0 && st.st_nlink > 0;)
		usleep(200000);
	umount2(mountpoint, MNT_DETACH);
	unlink(mountpoint);
	_exit(0);
}

static void *on_init(struct fuse_conn_info *conn, struct fuse_config *config)
{
	pthread_t thread;
	(void)conn, (void)config;
	pthread_create(&thread, NULL, end_with_image, NULL);
	return NULL;
}

int main(int argc, char **argv)
{
	static const struct fuse_operations operations = {
	    .init = on_init,
	    .getattr = on_getattr,
	    .open = on_open,
	    .read = on_read,
	    .write = on_write,
	    .fallocate = on_fallocate,
	    .fsync = on_fsync,
	};
	if (argc != 4 || (image = open(argv[1], O_RDWR)) < 0 ||
	    (health = open(argv[2], O_RDWR)) < 0) {
		fputs("usage: sick-disk IMAGE HEALTH MOUNTPOINT\n", stderr);
		return 2;
	}
	mountpoint = argv[3];
	int rc = fuse_main(2, ((char *[]){argv[0], argv[3], NULL}), &operations, NULL);
	unlink(mountpoint); /* the unmount may end the loop before the thread gets that far */
	return rc;
}
