/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Formats messages that state a problem and its remedy. The code that finds a problem keeps three
 * things apart: a code for programs, a text for people, and a command (shell.h). They are joined
 * into a sentence here, when it is shown.
 */
#ifndef VMTWIN_BASE_TEXT_ADVICE_H
#define VMTWIN_BASE_TEXT_ADVICE_H

#include <stdarg.h>
#include <stdbool.h>

#include "base/text/shell.h"

/* A problem and its remedy. In each string, NULL and "" both mean that there is none. */
struct vt_advice {
	const char *text;
	const char *command;
	/* The host on which to run the command; if none, the host that shows the message. */
	const char *host;
	bool gone;	      /* that host does not answer */
	const char *stand_in; /* a host that answers, if the command helps there as well */
};

/*
 * Returns the host on which the command can be run now: host, or stand_in if host is gone. Returns
 * "" if there is none.
 */
const char *vt_advice_host(const struct vt_advice *advice);

/*
 * Returns true if the command can be run on either host, because it names its host and acts through
 * the cluster: `vmtwin standby` and `vmtwin unstandby`.
 */
bool vt_advice_is_for_either_host(const char *command);

/*
 * VT_ADVICE(.text = ..., .command = ...) returns the result of vt_advice_line() in a buffer that is
 * valid until the end of the enclosing block.
 */
#define VT_ADVICE_MAX 2048
#define VT_ADVICE(...) \
	vt_advice_line((char[VT_ADVICE_MAX]){""}, VT_ADVICE_MAX, &(struct vt_advice){__VA_ARGS__})
/*
 * Writes "TEXT; run `COMMAND` on HOST" to out, omitting the missing parts, and returns out. If the
 * host is gone and has no stand-in, the sentence says to run the command when it is back.
 */
const char *vt_advice_line(char *out, size_t cap, const struct vt_advice *advice);

/* Copies command to out. Stores "" instead if it does not fit or is not one printable line. */
void vt_advice_keep(char *out, size_t cap, const char *command);

/*
 * Replaces a VM's name in text, wherever it is a word of its own, by one control character. Two
 * messages that are equal afterwards say the same of two VMs. Returns false if the name is not
 * there.
 */
bool vt_advice_hide_name(char *text, const char *name);

/*
 * Formats a message for people into out, as snprintf() does, and filters it with
 * vt_replace_control_chars(). A message that does not fit ends with "...". It is never cut within a
 * `command`, because half of one might do harm.
 */
void vt_message(char *out, size_t cap, const char *fmt, ...) __attribute__((format(printf, 3, 4)));
/* Formats a message into out as vt_message() does, from a va_list. */
void vt_vmessage(char *out, size_t cap, const char *fmt, va_list ap)
    __attribute__((format(printf, 3, 0)));
/* Formats a message into out as vt_vmessage() does, and replaces its newlines with spaces. */
void vt_vline(char *out, size_t cap, const char *fmt, va_list ap)
    __attribute__((format(printf, 3, 0)));

#endif
