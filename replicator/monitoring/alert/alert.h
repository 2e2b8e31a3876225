/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin-alert: delivers one message, without privileges (alarm/delivery.h is the other side), and
 * is the command `vmtwin alert`.
 */
#ifndef VMTWIN_MONITORING_ALERT_ALERT_H
#define VMTWIN_MONITORING_ALERT_ALERT_H

#include <stdio.h>

#include "monitoring/alarm/delivery.h"
#include "base/command.h"

#define ALERT_ANSWER_READ 4096 /* bytes of an answer that are read */

struct alert_order {
	const char *to, *from, *proxy, *no_proxy; /* "": none */
	uint64_t end_ns;			  /* of all attempts together */
};

enum alert_result {
	ALERT_DELIVERED,
	ALERT_FAILED,  /* the same request may succeed later */
	ALERT_REFUSED, /* it will never succeed: the target or the password is wrong */
	ALERT_UNFIT,   /* it will never succeed, but a shorter message may */
};

/* Makes one attempt to send the message, fills the receipt's answer, and returns the result. */
typedef enum alert_result alert_sender(const struct alert_order *order, struct json_object *message,
				       struct alarm_receipt *receipt);
alert_sender alert_by_web;     /* web.c: a POST of the message, or without one a GET */
alert_sender alert_by_apprise; /* apprise.c */

/* Returns what an HTTP status means for a delivery (answer.c). */
enum alert_result alert_of_status(long http_status);
/* Overwrites with asterisks, in text, each part of url that may be a secret. */
void alert_redact_url(char *text, const char *url);
/*
 * Condenses Apprise's log to one line, in place. Returns ALERT_REFUSED or ALERT_UNFIT if it shows
 * such a refusal by the server, else ALERT_FAILED.
 */
enum alert_result alert_read_apprise(char *log);

/*
 * Reads the order from fd, drops privileges and delivers the message; all output goes to fd.
 * Returns the exit code, unless it executes sendmail or the target's command (deliver.c).
 */
int alert_deliver(int fd);

/* Writes the message to out as a mail with headers. from may be "" (mail.c). */
void alert_put_mail(FILE *out, const char *to, const char *from, const struct json_object *message);

/* The command `vmtwin alert` (test.c). */
extern const struct vt_command alert_command;

#endif
