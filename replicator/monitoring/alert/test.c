// SPDX-License-Identifier: GPL-2.0-or-later
/* `vmtwin alert --test` sends a message to each target, in the same way as an alarm. */
#include "monitoring/alert/alert.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "monitoring/alarm/message.h"
#include "base/paths.h"
#include "base/report/state.h"
#include "base/conf/unitconf.h"
#include "base/command.h"

#define POLL_MS 20
#define FILLER "This line makes the test as long as the longest alarm.\n"
#define END "This is the end of the test.\n"

static void pad(struct json_object *message)
{
	static char padding[ALARM_JSON_MAX];
	vt_json_text(message, "padding", "");
	size_t len = ALARM_JSON_MAX - strlen(vt_json_line(message));
	memset(padding, '.', len);
	padding[len] = '\0';
	vt_json_text(message, "padding", padding);
}

/* The test has the largest size, since a target that takes a short one may refuse a real alarm. */
static struct json_object *test_message(void)
{
	char host[HOST_NAME_MAX + 1] = "", subject[sizeof host + 32], text[ALARM_TEXT_MAX + 1];
	struct json_object *message = vt_json_begin();
	gethostname(host, sizeof host - 1);
	snprintf(subject, sizeof subject, "vmtwin test from %s", host);
	char *at =
	    text + snprintf(text, sizeof text,
			    "%s\n\nThis is a test. Alarms from %s will reach you in this way.\n\n",
			    subject, host);
	char *end = text + ALARM_TEXT_MAX - strlen("\n" END);
	while (at + strlen(FILLER) <= end)
		at = stpcpy(at, FILLER);
	memset(at, '.', (size_t)(end - at));
	memcpy(end, "\n" END, sizeof "\n" END);
	vt_json_id(message, "id", vt_random_u64());
	vt_json_text(message, "kind", "test");
	vt_json_text(message, "host", host);
	vt_json_text(message, "subject", subject);
	vt_json_text(message, "body", text + strlen(subject) + strlen("\n\n"));
	vt_json_text(message, "text", text);
	vt_json_array(message, "events");
	pad(message);
	return message;
}

static bool try_target(const struct vt_command *cmd, const struct vt_alertconf *conf,
		       const struct vt_target *target, struct json_object *message)
{
	struct alarm_delivery delivery;
	struct vt_fail fail = {0};
	const char *what = message ? "the test" : "the heartbeat";
	if (alarm_delivery_start(&delivery, conf, target, message, &fail) == 0)
		while (alarm_delivery_poll(&delivery, &fail) == -EINPROGRESS)
			poll(NULL, 0, POLL_MS);
	if (fail.code) {
		vt_command_error(cmd, EX_FAILED, "cannot send %s to %s: %s", what, target->shown,
				 fail.text);
		return false;
	}
	if (target->kind == VT_TARGET_MAIL)
		printf("sendmail has accepted %s for %s; make sure that it arrives\n", what,
		       target->shown);
	else
		printf("sent %s to %s\n", what, target->shown);
	if (delivery.receipt.answer[0])
		printf("  %s\n", delivery.receipt.answer);
	if (delivery.receipt.shortened[0])
		printf("  long alarms will arrive in a short form; to the whole message, %s\n",
		       delivery.receipt.shortened);
	return true;
}

static enum exit_code test(const struct vt_command *cmd)
{
	struct vt_alertconf conf;
	struct vt_fail fail = {0};
	bool all_delivered = true;
	if (vt_alertconf_load(&conf, VT_ALERT_CONF, &fail) < 0)
		return vt_command_error(cmd, EX_FAILED, "%s; nothing was sent", fail.text);
	for (unsigned i = 0; i < conf.targets; i++)
		all_delivered =
		    try_target(cmd, &conf, &conf.target[i], test_message()) && all_delivered;
	if (conf.heartbeat.text[0])
		all_delivered = try_target(cmd, &conf, &conf.heartbeat, NULL) && all_delivered;
	if (conf.targets == 0)
		return vt_command_error(cmd, EX_FAILED,
					"no alerts are set up; write a line such as 'alert = "
					"mailto:ops@example.org' into " VT_ALERT_CONF
					" on both hosts");
	if (!vt_state_is_kept())
		return vt_command_error(cmd, EX_FAILED,
					"no alarm would be sent, because vmtwin-watch does not "
					"run; run `systemctl restart vmtwin-watch`");
	return all_delivered ? EX_DONE : EX_FAILED;
}

static enum exit_code run(const struct vt_call *call)
{
	if (!vt_given(call, "test"))
		return vt_error(EX_BAD_USAGE, "to send a test message, run `vmtwin alert --test`");
	return test(call->cmd);
}

const struct vt_command alert_command = {
    .name = "alert",
    .summary = "",
    .arguments = "",
    .options = "test",
    .root = true,
    .help =
	"Usage: vmtwin alert --test\n\n"
	"Sends a test message from this host to everybody in " VT_ALERT_CONF ", and one\n"
	"heartbeat, and shows the answers. The message is as large as the largest alarm.\n"
	"Run it on both hosts. One line in that file is enough:\n\n"
	"  alert = mailto:ops@example.org\n\n"
	"vmtwin-alert.conf(5) also explains chat and push services, webhooks and commands.\n\n"
	"Exit codes: 0 all were sent, 1 one was not, or nobody would be told, 64 wrong usage.\n",
    .function = run,
};
