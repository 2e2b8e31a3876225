/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Subprocesses by argv, never through a shell. */
#ifndef VMTWIN_BASE_OS_SPAWN_H
#define VMTWIN_BASE_OS_SPAWN_H

#include "base/os/child.h"

#define ARGV(...) ((const char *const[]){__VA_ARGS__, NULL})

enum {
	VT_SPAWN_DETACHED = 1, /* in a session of its own */
	VT_SPAWN_SILENT = 2,   /* its output and its errors are dropped */
};
/*
 * Starts argv[0] (an absolute path) with stdin from /dev/null, stdout and stderr inherited, all
 * other descriptors closed except keep_fd (-1: none). Returns the pid or negative errno.
 */
pid_t vt_spawn(const char *const argv[], int keep_fd, unsigned flags);
/* Starts a detached helper with a SOCK_SEQPACKET socket, whose number it gets before its other
 * arguments (at most eight). Returns the pid and this process's end in *fd, or a negative errno. */
pid_t vt_spawn_with_socket(const char *program, const char *const arguments[], int *fd);
/* As vt_spawn, detached, with its output going to out_fd and its errors to error_fd. */
pid_t vt_spawn_to(const char *const argv[], int out_fd, int error_fd);

/* Where a program's output or its errors go, if not to a descriptor. */
enum {
	VT_INHERIT = -1,
	VT_DROP = -2,
	VT_KEEP = -3,	    /* all of it is in memory until the program ends */
	VT_KEEP_APART = -4, /* errors only: they are said instead of the output if it fails */
};
struct vt_words {
	char *output, *errors; /* to be freed. NULL: not kept, or too long */
};
struct vt_run {
	int output, errors;
	char *said;		/* gets what is kept, cut at cap - 1 bytes */
	struct vt_words *whole; /* or this gets it, if it is shorter than cap */
	size_t cap;
	const char *input; /* NULL: none */
	int keep_fd;	   /* it inherits this one, such as a lock that is to last as long; or 0 */
	bool terminal;	   /* it may ask on the terminal, and gets its Ctrl-C */
};
/* Runs argv to its end. The result is that of vt_child_finish(). */
int vt_run_with(const char *const argv[], int timeout_ms, const struct vt_run *how);
/* Short forms. The first keeps the output, unless out is NULL. */
int vt_run(const char *const argv[], int timeout_ms, char *out, size_t cap);
int vt_run_to(const char *const argv[], int timeout_ms, int output, int errors);

/* All that was written to the file, to be freed. NULL: max bytes or more, or unreadable. */
char *vt_file_text(int fd, size_t max);

#endif
