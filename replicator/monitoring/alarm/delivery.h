/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Delivers one message to one target by running the helper vmtwin-alert. The helper gets the target
 * and the message in an anonymous file, because a URL may be a secret. In the same file it leaves a
 * receipt, or else its errors and those of the program that it has executed.
 */
#ifndef VMTWIN_MONITORING_ALARM_DELIVERY_H
#define VMTWIN_MONITORING_ALARM_DELIVERY_H

#include <stdbool.h>
#include <sys/types.h>

#include "base/conf/alertconf.h"
#include "base/text/json.h"

#define ALARM_DELIVERY_S 45 /* after this time the helper is killed, and has failed */
#define ALARM_RETRY_AFTER_MAX_S 3600

struct alarm_receipt {
	char answer[320];      /* of the target, on one line and without secrets */
	bool refused;	       /* the same request would fail again */
	int64_t retry_after_s; /* the pause that the target has asked for; 0: none */
	char shortened[200];   /* its answer to the whole message, if it took only a shorter one */
};

struct alarm_delivery {
	pid_t pid; /* 0: none is under way */
	int fd;
	int limit_s;
	uint64_t end_ns;
	struct alarm_receipt receipt; /* of the last finished delivery */
};

/*
 * Starts the helper that sends message to target. message comes from alarm_message_json(), or is
 * NULL for a heartbeat; this function frees it. Returns 0, or a negative errno with fail filled.
 */
int alarm_delivery_start(struct alarm_delivery *d, const struct vt_alertconf *conf,
			 const struct vt_target *target, struct json_object *message,
			 struct vt_fail *fail);
/*
 * Checks the delivery without waiting, and kills the helper if its time is over. Returns
 * -EINPROGRESS while the helper runs. Afterwards it fills d->receipt, and returns 0 if the message
 * was delivered, or another negative errno with fail filled.
 */
int alarm_delivery_poll(struct alarm_delivery *d, struct vt_fail *fail);
/* Prints the receipt as JSON. The helper calls it, and alarm_delivery_poll() reads the output. */
void alarm_receipt_print(const struct alarm_receipt *receipt, FILE *out);
/* Sets the time limit of a running delivery to limit_s from now, instead of ALARM_DELIVERY_S. */
void alarm_delivery_limit(struct alarm_delivery *d, int limit_s);

#endif
