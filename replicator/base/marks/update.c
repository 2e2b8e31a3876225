// SPDX-License-Identifier: GPL-2.0-or-later
#include "base/marks/update.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/files/flag.h"
#include "base/paths.h"
#include "base/text/advice.h"
#include "base/text/text.h"

#define INSTALLING VT_RUN_DIR "/installing"
#define BEGIN_S 300
#define STEP_S 3600 /* docs/guide/HOSTS.md states it */

const char *const vt_update_step_names[VT_UPDATE_STEPS] = {"none",    "begin",	 "download",
							   "standby", "install", "reboot",
							   "return",  "trial"};

struct vt_update vt_update_read(const char *value)
{
	struct vt_update u = {.step = VT_UPDATE_NONE};
	char host[256], step[16], flags[16];
	int end = 0;
	if (sscanf(value, "1 %255s %15s %15s %9ld %12ld %16" SCNx64 " %n", host, step, flags,
		   &u.boot_s, &u.due, &u.boot, &end) != 6)
		return u;
	for (enum vt_update_step s = 0; s < VT_UPDATE_STEPS; s++)
		if (strcmp(step, vt_update_step_names[s]) == 0)
			u.step = s;
	vt_text_line(u.host, sizeof u.host, host);
	vt_text_line(u.why, sizeof u.why, value + end);
	u.second = strchr(flags, '2');
	u.restart = strchr(flags, 's');
	u.reboot = strchr(flags, 'b');
	u.late = strchr(flags, 'l');
	u.waits_for_apt = strchr(flags, 'w');
	return u;
}

const char *vt_update_value(const struct vt_update *u, char out[VT_UPDATE_TEXT])
{
	vt_message(out, VT_UPDATE_TEXT, "1 %s %s %s%s%s%s%s %ld %ld %" PRIx64 "%s%s", u->host,
		   vt_update_step_names[u->step], u->second ? "2" : "1", u->restart ? "s" : "",
		   u->reboot ? "b" : "", u->late ? "l" : "", u->waits_for_apt ? "w" : "", u->boot_s,
		   u->due, u->boot, u->why[0] ? " " : "", u->why);
	return out;
}

bool vt_update_is_stuck(const struct vt_update *u, long now)
{
	return u->step != VT_UPDATE_NONE && (u->why[0] || now > u->due);
}

bool vt_update_works_on(const struct vt_update *u, const char *host)
{
	return (u->step == VT_UPDATE_INSTALL || u->step == VT_UPDATE_REBOOT) && !u->why[0] &&
	       strcmp(u->host, host) == 0;
}

const char *vt_update_text(const struct vt_update *u, long now, char out[VT_UPDATE_TEXT])
{
	static const char *const doing[VT_UPDATE_STEPS] = {
	    [VT_UPDATE_NONE] = "done",
	    [VT_UPDATE_BEGIN] = "beginning",
	    [VT_UPDATE_DOWNLOAD] = "downloading packages",
	    [VT_UPDATE_STANDBY] = "going into standby",
	    [VT_UPDATE_INSTALL] = "installing packages",
	    [VT_UPDATE_REBOOT] = "rebooting",
	    [VT_UPDATE_RETURN] = "catching up",
	    [VT_UPDATE_TRIAL] = "making trial starts",
	};
	const char *is = "is", *because = "";
	if (u->why[0]) {
		is = "stopped while it was";
		because = ": ";
	} else if (now > u->due) {
		is = "is still";
		because = u->step == VT_UPDATE_REBOOT
			      ? ", which takes too long; look at its screen"
			      : ", which takes too long; see `journalctl -u vmtwin-update` there";
	}
	vt_message(out, VT_UPDATE_TEXT, "%s (%s of two) %s %s%s%s", u->host,
		   u->second ? "second" : "first", is,
		   u->waits_for_apt ? "waiting until another apt has ended" : doing[u->step],
		   because, u->why);
	return out;
}

void vt_update_enter(struct vt_update *u, enum vt_update_step step, long now, long more_s)
{
	u->late |= u->step != VT_UPDATE_NONE && now > u->due;
	u->step = step;
	u->waits_for_apt = false;
	long usual_s = STEP_S;
	if (step == VT_UPDATE_REBOOT)
		usual_s = u->boot_s;
	else if (step == VT_UPDATE_BEGIN)
		usual_s = BEGIN_S;
	u->due = now + more_s + usual_s;
}

/* A person may have begun or ended a standby since, and each step can be repeated. */
void vt_update_resume(struct vt_update *u, bool in_standby, long now)
{
	vt_update_enter(u,
			u->step > VT_UPDATE_REBOOT && !in_standby ? VT_UPDATE_RETURN
								  : VT_UPDATE_BEGIN,
			now, 0);
	u->why[0] = '\0';
	u->late = false;
	u->boot = 0;
}

int vt_installing_begin(void)
{
	return vt_flag_raise(INSTALLING);
}

bool vt_is_installing(void)
{
	return vt_flag_is_raised(INSTALLING);
}
