// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * dp-rights DIR: what an account without rights can do to root's files in DIR, a mount of vmtwin's:
 * nothing. Needs root. It makes its files itself, says "ok WHAT" or "FAILED WHAT", and fails if
 * anything did.
 */
#include <errno.h>
#include <fcntl.h>
#include <grp.h>
#include <limits.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>

#define STRANGER 1234 /* uid and gid */
#define REFUSED (-1)  /* by the kernel, or by the file system: that differs between kernels */
#define ACL "system.posix_acl_access"

static int failures;

static void expect(const char *what, int result, int err, int wanted)
{
	bool refused = err == EPERM || err == EOPNOTSUPP;
	bool good;
	if (wanted == REFUSED)
		good = result < 0 && refused;
	else if (wanted)
		good = result < 0 && err == wanted;
	else
		good = result >= 0;
	if (!good)
		failures++;
	printf("%s %s: %s\n", good ? "ok    " : "FAILED", what,
	       result < 0 ? strerror(err) : "done");
}

#define TRY(call, wanted)                          \
	do {                                       \
		errno = 0;                         \
		int got = (int)(call);             \
		expect(#call, got, errno, wanted); \
	} while (0)

/* An ACL by which everybody reads and writes: the version, then (tag, rights, id) for owner, group
 * and others. */
static const uint8_t open_to_all[] = {2,  0, 0, 0,			/* version */
				      1,  0, 6, 0, 255, 255, 255, 255,	/* owner */
				      4,  0, 6, 0, 255, 255, 255, 255,	/* group */
				      32, 0, 6, 0, 255, 255, 255, 255}; /* others */

static int try_as_stranger(void)
{
	struct timespec now[2] = {{.tv_nsec = UTIME_NOW}, {.tv_sec = 1}};
	if (setgroups(0, NULL) != 0 || setgid(STRANGER) != 0 || setuid(STRANGER) != 0)
		return 1;
	TRY(setxattr("secret", ACL, open_to_all, sizeof open_to_all, 0), REFUSED);
	TRY(removexattr("secret", ACL), REFUSED);
	TRY(setxattr("secret", "user.a", "1", 1, 0), EACCES);
	TRY(setxattr("readable", "user.a", "1", 1, 0), EACCES);
	TRY(setxattr("readable", "trusted.a", "1", 1, 0), EPERM);
	TRY(setxattr("readable", "security.a", "1", 1, 0), EPERM);
	TRY(open("secret", O_RDONLY | O_CLOEXEC), EACCES);
	TRY(open("readable", O_WRONLY | O_CLOEXEC), EACCES);
	TRY(open("readable", O_RDONLY | O_CLOEXEC), 0);
	TRY(open("new", O_WRONLY | O_CREAT | O_CLOEXEC, 0600), EACCES);
	TRY(truncate("readable", 0), EACCES);
	TRY(chmod("readable", 0666), EPERM);
	TRY(chown("readable", STRANGER, STRANGER), EPERM);
	TRY(utimensat(AT_FDCWD, "readable", now, 0), EPERM);
	TRY(unlink("readable"), EACCES);
	TRY(rename("readable", "other"), EACCES);
	TRY(unlink("shared/readable"), EPERM);
	TRY(rename("shared/readable", "shared/other"), EPERM);
	TRY(mkdir("shared/own", 0700), 0);
	return failures != 0;
}

static int make_file(const char *path, mode_t mode)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	int rc = -1;
	if (fd >= 0 && write(fd, "secret\n", 7) == 7)
		rc = fchmod(fd, mode);
	if (fd >= 0)
		close(fd);
	return rc;
}

int main(int argc, char **argv)
{
	struct stat st = {};
	int status = 1;
	if (argc != 2 || geteuid() != 0 || chdir(argv[1]) != 0 || chmod(".", 0755) != 0 ||
	    make_file("secret", 0600) != 0 || make_file("readable", 0644) != 0 ||
	    mkdir("shared", 0700) != 0 || chmod("shared", 01777) != 0 ||
	    make_file("shared/readable", 0644) != 0) {
		fprintf(stderr,
			"usage: dp-rights DIR, as root, a directory that can be written: %s\n",
			strerror(errno));
		return 2;
	}
	TRY(setxattr("secret", ACL, open_to_all, sizeof open_to_all, 0), EOPNOTSUPP);
	fflush(stdout);
	pid_t child = fork();
	if (child == 0) {
		failures = 0;
		status = try_as_stranger();
		fflush(stdout);
		_exit(status);
	}
	if (child < 0 || waitpid(child, &status, 0) != child || status != 0)
		failures++;
	TRY(stat("secret", &st), 0);
	expect("the secret's mode is as it was", (st.st_mode & 07777) == 0600 ? 0 : -1, EPERM, 0);
	return failures != 0;
}
