// SPDX-License-Identifier: GPL-2.0-or-later
/* `vmtwin alert`: adds a target, or sends a test to each one in the same way as an alarm. */
#include "monitoring/alert/alert.h"

#include <errno.h>
#include <glib.h>
#include <limits.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "monitoring/alarm/message.h"
#include "base/files/read_file.h"
#include "base/files/replace.h"
#include "base/process/spawn.h"
#include "base/paths.h"
#include "base/text/question.h"
#include "base/report/state.h"
#include "base/conf/unitconf.h"
#include "base/command.h"

#define POLL_MS 20
#define SHARE_MS 600000 /* for the tests of the other host too */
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
	struct vt_fail fail = {};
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
	struct vt_fail fail = {};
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
					"no alerts are set up; run `vmtwin alert --add ADDRESS`");
	if (!vt_state_is_kept())
		return vt_command_error(cmd, EX_FAILED,
					"no alarm would be sent, because vmtwin-watch does not "
					"run; run `systemctl restart vmtwin-watch`");
	return all_delivered ? EX_DONE : EX_FAILED;
}

/* Reads alert.conf into text, with one more line. Returns the number of its targets before. */
static int with_line(char text[VT_CONF_FILE_MAX], const char *address, struct vt_alertconf *conf,
		     struct vt_fail *fail)
{
	int rc = vt_read_file(VT_ALERT_CONF, text, VT_CONF_FILE_MAX, fail);
	if (rc == -ENOENT)
		text[0] = '\0';
	else if (rc < 0)
		return rc;
	if (vt_alertconf_parse(conf, text, VT_ALERT_CONF, fail) < 0)
		return -EINVAL;
	int before = (int)conf->targets;
	const char *quote = vt_conf_quotes(address);
	if (!quote || strpbrk(address, "\r\n"))
		return vt_fail(fail, -EINVAL, "this address cannot be written into a file");
	g_autofree char *line =
	    g_strdup_printf("%salert = %s%s%s\n",
			    text[0] && !g_str_has_suffix(text, "\n") ? "\n" : "", quote, address,
			    quote);
	if (g_strlcat(text, line, VT_CONF_FILE_MAX) >= VT_CONF_FILE_MAX)
		return vt_fail(fail, -EFBIG, VT_ALERT_CONF " is too long");
	if (vt_alertconf_parse(conf, text, "the new line of " VT_ALERT_CONF, fail) < 0)
		return -EINVAL;
	return before;
}

/* The file is read anew, because somebody may have changed it during a slow test. */
static int append(const char *address, struct vt_fail *fail)
{
	char text[VT_CONF_FILE_MAX];
	struct vt_alertconf conf;
	if (with_line(text, address, &conf, fail) < 0)
		return fail->code;
	int rc =
	    vt_write_file(VT_ALERT_CONF, (struct vt_new_file){text, strlen(text), .mode = 0600});
	if (rc < 0)
		return vt_fail(fail, rc, "cannot write " VT_ALERT_CONF ": %s", strerror(-rc));
	return 0;
}

static int share(const char *step)
{
	return vt_run_to(ARGV(VMTWIN, "share", step), SHARE_MS, STDOUT_FILENO, STDERR_FILENO);
}

/* An address is added only if this host can send to it. */
static enum exit_code add(const struct vt_command *cmd, const char *address)
{
	char text[VT_CONF_FILE_MAX];
	struct vt_alertconf conf;
	struct vt_fail fail = {};
	if (share("before-alert") != EX_DONE)
		return EX_FAILED;
	int before = with_line(text, address, &conf, &fail);
	if (before < 0)
		return vt_error(EX_FAILED, "%s; nothing was changed", fail.text);
	if (conf.targets == (unsigned)before) {
		puts("the site has this address already");
		if (test(cmd) != EX_DONE)
			return EX_FAILED;
	} else if (!try_target(cmd, &conf, &conf.target[before], test_message())) {
		return vt_error(EX_FAILED, "the address is not added; nothing was changed");
	} else {
		for (int i = 0; i < before; i++) /* as the other host will */
			try_target(cmd, &conf, &conf.target[i], test_message());
		if (append(address, &fail) < 0)
			return vt_error(EX_FAILED, "%s; nothing was changed", fail.text);
	}
	if (share("after-alert") != EX_DONE)
		return vt_error(EX_FAILED,
				"the address is added here, but the other host's test has "
				"failed; correct that, and run `vmtwin alert --test` there");
	return EX_DONE;
}

static enum exit_code run(const struct vt_call *call)
{
	char typed[VT_TARGET_TEXT];
	const char *address = vt_value(call, "add", NULL);
	if (vt_given(call, "test") == !!address)
		return vt_error(EX_BAD_USAGE, "run `vmtwin alert --add ADDRESS`, or to send a test "
					      "message `vmtwin alert --test`");
	if (!address)
		return test(call->cmd);
	if (strcmp(address, "-") == 0)
		return add(call->cmd, vt_ask_secret("The address", typed, sizeof typed));
	return add(call->cmd, address);
}

const struct vt_command alert_command = {
    .name = "alert",
    .summary = "",
    .arguments = "",
    .options = "test add=TEXT",
    .root = true,
    .help =
	"Usage: vmtwin alert --add ADDRESS | --test\n\n"
	"  --add ADDRESS   send a test to it, add it to " VT_ALERT_CONF " on both hosts,\n"
	"                  and test from the other host too. '-' reads an address that has a\n"
	"                  password or a token from the input\n"
	"  --test          send a test from this host to every address, and one heartbeat\n\n"
	"An address is such as ops@example.org. vmtwin-alert.conf(5) also explains chat and push\n"
	"services, webhooks and commands. A test is as large as the largest alarm.\n\n"
	"Exit codes: 0 all were sent, 1 one was not, or nobody would be told, 64 wrong usage.\n",
    .function = run,
};
