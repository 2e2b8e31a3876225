/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * One message on its way to one target, in the helper vmtwin-alert. The helper gets the target and
 * the message in a file without a name, because a URL may be a secret, and leaves its errors there.
 */
#ifndef VMTWIN_ALARM_DELIVERY_H
#define VMTWIN_ALARM_DELIVERY_H

#include <sys/types.h>

#include "base/conf/alertconf.h"
#include "base/text/json.h"

#define AL_DELIVERY_S 45 /* then it is killed, and has failed */

struct al_delivery {
	pid_t pid; /* 0: none is under way */
	int fd;
	uint64_t end_ns;
};

/* Takes the message, as al_message_json makes it; NULL for a heartbeat. 0 or negative errno. */
int al_delivery_start(struct al_delivery *d, const struct vt_target *target, const char *from,
		      struct json_object *message, struct vt_fail *fail);
/* Never waits. 0: delivered. -EINPROGRESS; or another negative errno, and fail says why. */
int al_delivery_poll(struct al_delivery *d, struct vt_fail *fail);

#endif
