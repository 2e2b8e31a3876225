/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Subprocesses by argv, never through a shell. */
#ifndef VMTWIN_BASE_PROCESS_SPAWN_H
#define VMTWIN_BASE_PROCESS_SPAWN_H

#include "base/process/child.h"

#define ARGV(...) ((const char *const[]){__VA_ARGS__, NULL})

enum {
	VT_SPAWN_DETACHED = 1, /* in a session of its own */
	VT_SPAWN_SILENT = 2,   /* its output and its errors are dropped */
	/*
	 * Waits only a moment for a program that cannot be loaded because its disk hangs. If it
	 * turns out later that it cannot be started, the child fails.
	 */
	VT_SPAWN_IMPATIENT = 4,
};
/*
 * Starts argv[0] (an absolute path) with stdin from /dev/null, stdout and stderr inherited, all
 * other descriptors closed except keep_fd (-1: none). Returns the pid or negative errno.
 */
pid_t vt_spawn(const char *const argv[], int keep_fd, unsigned flags);
/* Starts a detached helper with a SOCK_SEQPACKET socket, whose number it gets before its other
 * arguments (at most eight). Returns the pid and this process's end in *fd, or a negative errno. */
pid_t vt_spawn_with_socket(const char *program, const char *const arguments[], int *fd);
/*
 * Starts argv[0] (an absolute path) in a session of its own, with stdin from /dev/null, stdout
 * going to out_fd and stderr to error_fd. Returns the pid, or a negative errno.
 */
pid_t vt_spawn_to(const char *const argv[], int out_fd, int error_fd);

/* Where a program's output or its errors go, if not to a descriptor. */
enum {
	VT_INHERIT = -1,
	VT_DROP = -2,
	/* Capture it. All of it stays in memory until the program ends. */
	VT_CAPTURE = -3,
	/*
	 * For stderr only: capture it separately. If the program fails, vt_run.captured gets it
	 * instead of stdout.
	 */
	VT_CAPTURE_SEPARATELY = -4,
};
/* The captured output of a program. */
struct vt_captured_output {
	/* The caller frees both. Each is NULL if it was not captured or is too long. */
	char *output, *errors;
};
/* Options for vt_run_with(). */
struct vt_run {
	/* Where stdout and stderr go: a descriptor, or VT_INHERIT, VT_DROP and so on. */
	int output, errors;
	/* Receives the captured text, truncated to cap - 1 bytes. May be NULL. */
	char *captured;
	/* If set, receives the captured text instead of `captured`, if it is shorter than cap. */
	struct vt_captured_output *whole;
	size_t cap;
	/* The text for stdin, or NULL for /dev/null. */
	const char *input;
	/* A descriptor that the program inherits, such as a lock to hold while it runs; or 0. */
	int keep_fd;
	/* The program may prompt on the terminal, and receives its Ctrl-C. */
	bool terminal;
};
/*
 * Runs argv (argv[0] is an absolute path) with the options in how, and waits for it. Returns its
 * exit code, -ETIMEDOUT if it was killed after timeout_ms, -ECHILD if a signal ended it, or another
 * negative errno if it could not be started.
 */
int vt_run_with(const char *const argv[], int timeout_ms, const struct vt_run *how);
/*
 * Runs argv for at most timeout_ms, and captures its stdout in out[cap]. stderr is inherited, and
 * so is stdout if out is NULL. Returns the exit code or a negative errno, as vt_run_with() does.
 */
int vt_run(const char *const argv[], int timeout_ms, char *out, size_t cap);
/*
 * Runs argv for at most timeout_ms, with stdout going to output and stderr to errors: each a
 * descriptor, VT_INHERIT or VT_DROP. Returns the exit code or a negative errno, as vt_run_with()
 * does.
 */
int vt_run_to(const char *const argv[], int timeout_ms, int output, int errors);

/*
 * Returns the whole content of the file fd as a string that the caller frees. Returns NULL if the
 * file has max bytes or more, or cannot be read.
 */
char *vt_file_text(int fd, size_t max);

#endif
