/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Subprocesses by argv, never through a shell. */
#ifndef VMTWIN_BASE_OS_SPAWN_H
#define VMTWIN_BASE_OS_SPAWN_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#define ARGV(...) ((const char *const[]){__VA_ARGS__, NULL})

/*
 * Ended children wait for waitpid from now on. A program whose starter ignored or blocked SIGCHLD
 * inherits that, and the waits of libraries then fail too ("No child processes"). The functions
 * below call it; call it ahead of any other way to start a process that is waited for.
 */
void vt_keep_children(void);
enum {
	VT_SPAWN_DETACHED = 1, /* in a session of its own */
	VT_SPAWN_SILENT = 2,   /* its output and its errors are dropped */
};
/*
 * Starts argv[0] (an absolute path) with stdin from /dev/null, stdout and stderr inherited, all
 * other descriptors closed except keep_fd (-1: none). Returns the pid or negative errno.
 */
pid_t vt_spawn(const char *const argv[], int keep_fd, unsigned flags);
/*
 * Runs argv to its end, at most timeout_ms, then kills it. Its standard output goes to out (cut at
 * cap-1, terminated) unless out is NULL. Returns its exit code, -ETIMEDOUT, or negative errno
 * (-ECHILD: died by a signal).
 */
int vt_run(const char *const argv[], int timeout_ms, char *out, size_t cap);
/* The same with its standard output going to out_fd and its errors to error_fd (-1: inherited). */
int vt_run_to(const char *const argv[], int timeout_ms, int out_fd, int error_fd);
/* The same with all that can be chosen. */
struct vt_run_files {
	int input; /* 0: none */
	int held; /* a lock that is to last as long as the child, also if this process is killed; or
		     0 */
	int output, errors; /* -1: inherited */
	bool terminal;	    /* the child may ask on the terminal, and gets its Ctrl-C */
};
int vt_run_with(const char *const argv[], int timeout_ms, const struct vt_run_files *files);
/* As vt_spawn, detached, with its output going to out_fd and its errors to error_fd. */
pid_t vt_spawn_to(const char *const argv[], int out_fd, int error_fd);

#endif
