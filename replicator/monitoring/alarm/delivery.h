/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One message on its way to one target, in the helper vmtwin-alert. The helper gets the target and
 * the message in a file without a name, because a URL may be a secret. There it leaves a receipt,
 * or else its errors and those of the program that it has become.
 */
#ifndef VMTWIN_MONITORING_ALARM_DELIVERY_H
#define VMTWIN_MONITORING_ALARM_DELIVERY_H

#include <stdbool.h>
#include <sys/types.h>

#include "base/conf/alertconf.h"
#include "base/text/json.h"

#define AL_DELIVERY_S 45 /* then it is killed, and has failed */
#define AL_RETRY_AFTER_MAX_S 3600

struct al_receipt {
	char answer[320];      /* of the target, on one line and without secrets */
	bool refused;	       /* the same request would fail again */
	int64_t retry_after_s; /* the pause that the target has asked for; 0: none */
	char shortened[200];   /* its answer to the whole message, if it took only a shorter one */
};

struct al_delivery {
	pid_t pid; /* 0: none is under way */
	int fd;
	int limit_s;
	uint64_t end_ns;
	struct al_receipt receipt; /* of the one that has ended */
};

/* Takes the message, as al_message_json makes it; NULL for a heartbeat. 0 or negative errno. */
int al_delivery_start(struct al_delivery *d, const struct vt_alertconf *conf,
		      const struct vt_target *target, struct json_object *message,
		      struct vt_fail *fail);
/* Never waits. 0: delivered. -EINPROGRESS; or another negative errno, and fail says why. */
int al_delivery_poll(struct al_delivery *d, struct vt_fail *fail);
/* For the helper. */
void al_receipt_print(const struct al_receipt *receipt, FILE *out);
/* Gives a delivery that has just started another time than AL_DELIVERY_S. */
void al_delivery_limit(struct al_delivery *d, int limit_s);

#endif
