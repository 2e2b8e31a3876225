/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * vmtwin-alert: delivers one message, without privileges (alarm/delivery.h is the other side), and
 * is the command `vmtwin alert`.
 */
#ifndef VMTWIN_ALERT_ALERT_H
#define VMTWIN_ALERT_ALERT_H

#include <stdio.h>

#include "base/command.h"
#include "base/text/json.h"

/* deliver.c: takes the order that fd has. Returns the exit code, unless another program takes over.
 */
int alert_deliver(int fd);

/* mail.c: the message as a mail. from may be "". */
void alert_put_mail(FILE *out, const char *to, const char *from, const struct json_object *message);

/* test.c */
extern const struct vt_command alert_command;

#endif
