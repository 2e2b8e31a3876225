/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What is wrong and what helps. Whoever finds it keeps a code for programs, a text for people and
 * a command (shell.h) apart; the sentence is made here, when it is shown.
 */
#ifndef VMTWIN_BASE_TEXT_ADVICE_H
#define VMTWIN_BASE_TEXT_ADVICE_H

#include <stdarg.h>
#include <stdbool.h>

#include "base/text/shell.h"

/* NULL and "" mean the same. */
struct vt_advice {
	const char *text;
	const char *command;
	const char *host;     /* on which to type it; none: where it is read */
	bool gone;	      /* that host does not answer */
	const char *stand_in; /* a host that answers, if the command helps there as well */
};

/* The host on which the command can be typed now; "": none can be named. */
const char *vt_advice_host(const struct vt_advice *advice);

/* The command names its host and acts through the cluster, so it can be typed on either one. */
bool vt_advice_is_for_either_host(const char *command);

/* "TEXT; run `COMMAND` on HOST", of the parts that there are: VT_ADVICE(.text = ..., .command =
 * ...). The result lasts as long as that of VT_SHELL. */
#define VT_ADVICE_MAX 2048
#define VT_ADVICE(...) \
	vt_advice_line((char[VT_ADVICE_MAX]){""}, VT_ADVICE_MAX, &(struct vt_advice){__VA_ARGS__})
const char *vt_advice_line(char *out, size_t cap, const struct vt_advice *advice);

/* Copies a command whole, or "" if it does not fit or cannot be shown as it is. */
void vt_advice_keep(char *out, size_t cap, const char *command);

/*
 * Replaces a VM's name in text, wherever it is a word of its own, by one control character. Two
 * messages that are equal afterwards say the same of two VMs. Returns false if the name is not
 * there.
 */
bool vt_advice_hide_name(char *text, const char *name);

/*
 * snprintf for people, filtered by vt_plain(). A message that does not fit ends with "...", and
 * never within a `command`: half of one might do harm.
 */
void vt_message(char *out, size_t cap, const char *fmt, ...) __attribute__((format(printf, 3, 4)));
void vt_vmessage(char *out, size_t cap, const char *fmt, va_list ap)
    __attribute__((format(printf, 3, 0)));
/* The same as one line. */
void vt_vline(char *out, size_t cap, const char *fmt, va_list ap)
    __attribute__((format(printf, 3, 0)));

#endif
