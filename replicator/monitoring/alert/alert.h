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

#define ALERT_ANSWER_READ 4096 /* bytes of an answer that are looked at */

struct alert_order {
	const char *to, *from, *proxy, *no_proxy; /* "": none */
	uint64_t end_ns;			  /* of all attempts together */
};

enum alert_result {
	ALERT_DELIVERED,
	ALERT_FAILED,  /* the same may succeed later */
	ALERT_REFUSED, /* it will not: the target or the password is wrong */
	ALERT_UNFIT,   /* it will not, but a shorter message may */
};

/* One attempt. Each fills the receipt's answer. */
typedef enum alert_result alert_sender(const struct alert_order *order, struct json_object *message,
				       struct al_receipt *receipt);
alert_sender alert_by_web;     /* web.c: a POST of the message, or without one a GET */
alert_sender alert_by_apprise; /* apprise.c */

/* answer.c */
enum alert_result alert_of_status(long http_status);
/* Replaces each part of the URL that may be a secret, wherever text has it. */
void alert_blank(char *text, const char *url);
/* Makes Apprise's log one line, and finds in it how the server has refused, if it has. */
enum alert_result alert_read_apprise(char *log);

/* deliver.c: takes the order that fd has. Returns the exit code, unless another program takes over.
 */
int alert_deliver(int fd);

/* mail.c: the message as a mail. from may be "". */
void alert_put_mail(FILE *out, const char *to, const char *from, const struct json_object *message);

/* test.c */
extern const struct vt_command alert_command;

#endif
