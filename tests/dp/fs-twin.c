// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The same random file operations on two directories, which must behave alike:
 *
 *	fs-twin MOUNTED PLAIN SEED OPERATIONS
 *
 * Each operation is done on both, one after the other. Results, errno, what was read, and the
 * attributes of what was touched must be equal. At the first difference both are printed with the
 * operation, and the status is 1; the same SEED leads there again.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <signal.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/xattr.h>
#include <unistd.h>

#define HANDLES 12
#define FILE_MAX 200000u
#define IO_MAX 40000u
#define PATH_LEN 400
#define NAMES_MAX 512
#define ANEW 500000 /* operations: until then renames make no more levels than the mount allows */
#define TIMES_SET_BELOW 1600000000 /* what is later was set by the clock */

enum kind {
	OPEN,
	CLOSE,
	PWRITE,
	APPEND,
	PREAD,
	FTRUNCATE,
	FALLOCATE,
	SEEK,
	SYNC, /* of an open file */
	TRUNCATE,
	UNLINK,
	RMDIR,
	MKDIR,
	RENAME,
	LINK,
	SYMLINK,
	READLINK,
	FIFO,
	CHMOD,
	CHOWN,
	TIMES,
	SETXATTR,
	GETXATTR,
	LISTXATTR,
	REMOVEXATTR,
	LIST,
	KINDS
};

/* How often each is done, in parts of their sum. */
static const struct {
	const char *name;
	unsigned share;
} kinds[KINDS] = {
    [OPEN] = {"open", 12},	    [CLOSE] = {"close", 6},
    [PWRITE] = {"pwrite", 14},	    [APPEND] = {"write", 4},
    [PREAD] = {"pread", 10},	    [FTRUNCATE] = {"ftruncate", 3},
    [TRUNCATE] = {"truncate", 2},   [FALLOCATE] = {"fallocate", 4},
    [SEEK] = {"lseek", 2},	    [UNLINK] = {"unlink", 6},
    [RMDIR] = {"rmdir", 2},	    [MKDIR] = {"mkdir", 3},
    [RENAME] = {"rename", 6},	    [LINK] = {"link", 3},
    [SYMLINK] = {"symlink", 2},	    [READLINK] = {"readlink", 2},
    [FIFO] = {"mkfifo", 1},	    [CHMOD] = {"chmod", 3},
    [CHOWN] = {"chown", 3},	    [TIMES] = {"utimensat", 3},
    [SETXATTR] = {"setxattr", 3},   [GETXATTR] = {"getxattr", 2},
    [LISTXATTR] = {"listxattr", 1}, [REMOVEXATTR] = {"removexattr", 1},
    [LIST] = {"readdir", 1},	    [SYNC] = {"fsync", 0},
};

struct op {
	enum kind kind;
	char a[PATH_LEN], b[PATH_LEN], attr[32];
	unsigned handle, flags, mode, uid, gid, fill;
	size_t len;
	off_t off;
	struct timespec times[2];
};

struct side {
	const char *name;
	int dir, fd[HANDLES];
	uint8_t buf[IO_MAX];
	size_t used; /* of buf: what the operation has read */
	long rc;
	int error;
	char attrs[3][160]; /* of a, b and the open file */
};

static struct side sides[2];
static uint64_t state;

static unsigned rnd(unsigned n)
{
	state = state * 6364136223846793005u + 1442695040888963407u;
	return (unsigned)((state >> 33) % n);
}

static void draw_path(char *out)
{
	static const char *const dirs[] = {"", "", "d0/", "d1/", "d0/e/", "n3/"};
	size_t n = (size_t)sprintf(out, "%s", dirs[rnd(6)]);
	unsigned special = rnd(200);
	if (special < 2) { /* as long as a name may be, or longer */
		memset(out + n, 'l', 255 + special);
		out[n + 255 + special] = 0;
	} else {
		sprintf(out + n, "n%u", rnd(14));
	}
}

static void draw(struct op *op)
{
	static const int open_flags[] = {O_CREAT,	    O_CREAT,	 O_CREAT | O_EXCL,
					 O_CREAT | O_TRUNC, 0,		 0,
					 O_TRUNC,	    O_DIRECTORY, O_APPEND | O_CREAT,
					 O_NOFOLLOW};
	static const int modes[] = {0,
				    FALLOC_FL_KEEP_SIZE,
				    FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE,
				    FALLOC_FL_ZERO_RANGE,
				    FALLOC_FL_ZERO_RANGE | FALLOC_FL_KEEP_SIZE,
				    FALLOC_FL_PUNCH_HOLE};
	static const int ways[] = {O_RDWR, O_RDWR, O_RDONLY, O_WRONLY};
	unsigned sum = 0, at;
	for (unsigned i = 0; i < KINDS; i++)
		sum += kinds[i].share;
	at = rnd(sum);
	op->kind = 0;
	while (at >= kinds[op->kind].share)
		at -= kinds[op->kind++].share;
	if (rnd(1000) == 0)
		op->kind = SYNC;
	draw_path(op->a);
	draw_path(op->b);
	sprintf(op->attr, "%s.x%u", rnd(8) ? "user" : "trusted", rnd(4));
	op->handle = rnd(HANDLES);
	op->mode = rnd(010000);
	op->uid = rnd(3);
	op->gid = rnd(3);
	op->fill = rnd(256);
	op->off = rnd(FILE_MAX);
	op->len = 1 + rnd(rnd(4) ? 5000 : IO_MAX - 1);
	if (rnd(2)) { /* as disks are written */
		op->off &= ~(off_t)4095;
		op->len = (op->len + 4095) & ~(size_t)4095;
		op->len = op->len < IO_MAX ? op->len : 4096;
	}
	if (op->kind == PREAD && rnd(50) == 0) /* nothing is there, up to the last place there is */
		op->off = INT64_MAX - (off_t)op->len - (off_t)rnd(9000);
	if (op->kind == OPEN)
		op->flags = (unsigned)(open_flags[rnd(10)] | ways[rnd(4)]);
	else if (op->kind == FALLOCATE)
		op->flags = (unsigned)modes[rnd(6)];
	else if (rnd(4))
		op->flags = 0;
	else
		op->flags = rnd(3);
	for (int i = 0; i < 2; i++)
		op->times[i] = (struct timespec){TIMES_SET_BELOW - 1 - (long)rnd(100000000),
						 rnd(8) ? (long)rnd(1000000000) : UTIME_OMIT};
}

static int by_name(const void *a, const void *b)
{
	return strcmp(*(char *const *)a, *(char *const *)b);
}

static long list(struct side *s, const char *path)
{
	char *names[NAMES_MAX];
	size_t n = 0;
	int fd = openat(s->dir, path, O_RDONLY | O_DIRECTORY);
	DIR *d = fd >= 0 ? fdopendir(fd) : NULL;
	if (!d)
		return -1;
	for (const struct dirent *e = readdir(d); e && n < NAMES_MAX; e = readdir(d))
		names[n++] = strdup(e->d_name);
	closedir(d);
	qsort(names, n, sizeof *names, by_name);
	for (size_t i = 0; i < n; i++) {
		if (s->used < sizeof s->buf)
			s->used += (size_t)snprintf((char *)s->buf + s->used,
						    sizeof s->buf - s->used, "%s/", names[i]);
		free(names[i]);
	}
	s->used = s->used < sizeof s->buf ? s->used : sizeof s->buf;
	return (long)n;
}

/* By way of /proc, so that both sides are given the directory that they have. */
static const char *full(const struct side *s, const char *path)
{
	static char out[PATH_LEN + 64];
	snprintf(out, sizeof out, "/proc/self/fd/%d/%s", s->dir, path);
	return out;
}

static long read_into(struct side *s, long n)
{
	s->used = n > 0 ? (size_t)n : 0;
	return n;
}

/* Where a directory's entries lie is its file system's affair. */
static bool is_dir(int fd)
{
	struct stat st;
	return fstat(fd, &st) == 0 && S_ISDIR(st.st_mode);
}

/*
 * The file system decides which zeroes are a hole, and this changes when it writes them. But it may
 * skip nothing but zeroes. Returns 0, or the place of another byte that was skipped.
 */
static long seek_data(struct side *s, int fd, off_t off)
{
	struct stat st;
	off_t end = lseek(fd, off, SEEK_DATA);
	if ((end < 0 && errno != ENXIO) || fstat(fd, &st) < 0)
		return -1;
	if (end < 0)
		end = st.st_size;
	while (off < end && (fcntl(fd, F_GETFL) & O_ACCMODE) != O_WRONLY) {
		size_t left = (size_t)(end - off);
		ssize_t n = pread(fd, s->buf, left < sizeof s->buf ? left : sizeof s->buf, off);
		if (n <= 0)
			return off;
		for (ssize_t i = 0; i < n; i++)
			if (s->buf[i])
				return off + i;
		off += n;
	}
	return 0;
}

static long act(const struct op *op, struct side *s)
{
	int *fd = &s->fd[op->handle];
	switch (op->kind) {
	case OPEN:
		if (*fd >= 0)
			close(*fd);
		*fd = openat(s->dir, op->a, (int)op->flags | O_NONBLOCK, op->mode & 07777);
		return *fd < 0 ? -1 : 0;
	case CLOSE: {
		int was = *fd;
		*fd = -1;
		return close(was);
	}
	case PWRITE:
		memset(s->buf, (int)op->fill, op->len);
		return pwrite(*fd, s->buf, op->len, op->off);
	case APPEND:
		memset(s->buf, (int)op->fill, op->len);
		if (!is_dir(*fd) && lseek(*fd, 0, SEEK_END) > FILE_MAX)
			return 0;
		return write(*fd, s->buf, op->len);
	case PREAD:
		return read_into(s, pread(*fd, s->buf, op->len, op->off));
	case FTRUNCATE:
		return ftruncate(*fd, op->off);
	case TRUNCATE:
		return truncate(full(s, op->a), op->off);
	case FALLOCATE:
		return fallocate(*fd, (int)op->flags, op->off, (off_t)op->len);
	case SEEK:
		if (is_dir(*fd))
			return 0;
		if (op->flags)
			return seek_data(s, *fd, op->off);
		return lseek(*fd, op->off, SEEK_END);
	case SYNC:
		if (op->flags)
			return fsync(*fd);
		return fdatasync(*fd);
	case UNLINK:
		return unlinkat(s->dir, op->a, 0);
	case RMDIR:
		return unlinkat(s->dir, op->a, AT_REMOVEDIR);
	case MKDIR:
		return mkdirat(s->dir, op->a, op->mode & 07777);
	case RENAME:
		return syscall(SYS_renameat2, s->dir, op->a, s->dir, op->b, op->flags);
	case LINK:
		return linkat(s->dir, op->a, s->dir, op->b, 0);
	case SYMLINK:
		return symlinkat(op->b, s->dir, op->a);
	case READLINK:
		return read_into(s, readlinkat(s->dir, op->a, (char *)s->buf, sizeof s->buf));
	case FIFO:
		return mkfifoat(s->dir, op->a, op->mode & 0777);
	case CHMOD:
		return fchmodat(s->dir, op->a, op->mode & 07777, 0);
	case CHOWN:
		return fchownat(s->dir, op->a, op->uid, op->gid, AT_SYMLINK_NOFOLLOW);
	case TIMES:
		return utimensat(s->dir, op->a, op->times, AT_SYMLINK_NOFOLLOW);
	case SETXATTR:
		return lsetxattr(full(s, op->a), op->attr, op->b, strlen(op->b), (int)op->flags);
	case GETXATTR:
		return read_into(s, lgetxattr(full(s, op->a), op->attr, s->buf, sizeof s->buf));
	case LISTXATTR:
		return read_into(s, llistxattr(full(s, op->a), (char *)s->buf, sizeof s->buf));
	case REMOVEXATTR:
		return lremovexattr(full(s, op->a), op->attr);
	default:
		return list(s, op->a);
	}
}

/* A directory's size is its file system's affair. Times are compared where they were set. */
static void describe(char *out, size_t size, int dir, const char *path, bool times)
{
	struct stat st;
	int rc;
	if (path)
		rc = fstatat(dir, path, &st, AT_SYMLINK_NOFOLLOW);
	else
		rc = fstat(dir, &st);
	if (rc < 0) {
		snprintf(out, size, "%s", strerror(errno));
		return;
	}
	int n = snprintf(out, size, "mode %o, %lu links, owner %u:%u, %ld bytes", st.st_mode,
			 (unsigned long)st.st_nlink, st.st_uid, st.st_gid,
			 S_ISDIR(st.st_mode) ? 0L : (long)st.st_size);
	if (!times)
		return;
	/* The way to a name may lead through the same symbolic link, and following it sets the time
	 * of reading. */
	struct timespec read = st.st_atim.tv_sec < TIMES_SET_BELOW
				   ? st.st_atim
				   : (struct timespec){.tv_sec = TIMES_SET_BELOW};
	snprintf(out + n, size - (size_t)n, ", times %ld.%09ld %ld.%09ld", read.tv_sec,
		 read.tv_nsec, st.st_mtim.tv_sec, st.st_mtim.tv_nsec);
}

static void run(const struct op *op, struct side *s)
{
	bool times = op->kind == TIMES && op->times[0].tv_nsec != UTIME_OMIT &&
		     op->times[1].tv_nsec != UTIME_OMIT;
	s->used = 0;
	errno = 0;
	s->rc = act(op, s);
	s->error = s->rc < 0 ? errno : 0;
	if (op->kind == OPEN || op->kind > SYNC)
		describe(s->attrs[0], sizeof s->attrs[0], s->dir, op->a, times && s->rc == 0);
	if (op->kind == RENAME || op->kind == LINK)
		describe(s->attrs[1], sizeof s->attrs[1], s->dir, op->b, false);
	if (op->kind <= SYNC)
		describe(s->attrs[2], sizeof s->attrs[2], s->fd[op->handle], NULL, false);
}

static bool same(const struct side *a, const struct side *b)
{
	return a->rc == b->rc && a->error == b->error && a->used == b->used &&
	       memcmp(a->buf, b->buf, a->used) == 0 &&
	       memcmp(a->attrs, b->attrs, sizeof a->attrs) == 0;
}

static void tell(unsigned long number, const struct op *op)
{
	printf("operation %lu, %s: a %.60s, b %.60s, handle %u, flags %#x, mode %o, offset %ld, "
	       "length %zu, attribute %s\n",
	       number, kinds[op->kind].name, op->a, op->b, op->handle, op->flags, op->mode,
	       (long)op->off, op->len, op->attr);
	for (int i = 0; i < 2; i++) {
		const struct side *s = &sides[i];
		printf("  %s: %ld %s, %zu bytes read\n    a: %s\n    b: %s\n    open: %s\n",
		       s->name, s->rc, s->error ? strerror(s->error) : "", s->used, s->attrs[0],
		       s->attrs[1], s->attrs[2]);
	}
}

static int remove_one(const char *path, const struct stat *st, int type, struct FTW *at)
{
	(void)st, (void)type;
	if (at->level > 0)
		return remove(path);
	return 0;
}

/* Open files stay open. */
static bool begin(struct side *s)
{
	bool good = s->dir >= 0 && nftw(s->name, remove_one, 32, FTW_DEPTH | FTW_PHYS) == 0 &&
		    mkdirat(s->dir, "d0", 0755) == 0 && mkdirat(s->dir, "d1", 0755) == 0 &&
		    mkdirat(s->dir, "d0/e", 0755) == 0;
	if (!good)
		perror(s->name);
	return good;
}

static volatile sig_atomic_t enough; /* ended from outside: says how far it came */

static void end([[maybe_unused]] int signal_number)
{
	enough = 1;
}

int main(int argc, char **argv)
{
	static struct op op;
	if (argc != 5) {
		fprintf(stderr, "usage: fs-twin MOUNTED PLAIN SEED OPERATIONS\n");
		return 2;
	}
	umask(022);
	signal(SIGPIPE, SIG_IGN); /* pipes have no reader */
	state = strtoull(argv[3], NULL, 10);
	signal(SIGTERM, end);
	unsigned long count = strtoul(argv[4], NULL, 10), n;
	for (int i = 0; i < 2; i++) {
		sides[i].name = argv[1 + i];
		sides[i].dir = open(argv[1 + i], O_RDONLY | O_DIRECTORY);
		for (int h = 0; h < HANDLES; h++)
			sides[i].fd[h] = -1;
	}
	for (n = 1; n <= count && !enough; n++) {
		if (n % ANEW == 1 && (!begin(&sides[0]) || !begin(&sides[1])))
			return 2;
		draw(&op);
		memset(sides[0].attrs, 0, sizeof sides[0].attrs);
		memset(sides[1].attrs, 0, sizeof sides[1].attrs);
		run(&op, &sides[0]);
		run(&op, &sides[1]);
		if (!same(&sides[0], &sides[1])) {
			tell(n, &op);
			return 1;
		}
	}
	printf("%lu operations, no difference\n", n - 1);
	return 0;
}
