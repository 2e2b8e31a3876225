// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * Delivers to chat and push services, and mail by SMTP, through Apprise. The URL contains a token
 * or a password, so Apprise reads it from an anonymous file.
 */
#include "monitoring/alert/alert.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/os/senders.h"
#include "base/process/spawn.h"
#include "base/text/json_read.h"
#include "base/text/text.h"

#define LOG_READ 65536 /* the log includes the message */

static const char *type_of(const struct json_object *message)
{
	const char *kind = vt_json_get_text(message, "kind");
	if (strcmp(kind, "alarm") == 0)
		return "failure";
	if (strcmp(kind, "test") == 0)
		return "info";
	return "success";
}

/*
 * By default Apprise sends more than a service accepts, so it is set to truncate. The tag keeps it
 * from mistaking the start of the URL for a tag.
 */
static bool write_config(int fd, const char *url)
{
	const char *overflow = "";
	if (!strstr(url, "overflow="))
		overflow = strchr(url, '?') ? "&overflow=truncate" : "?overflow=truncate";
	return dprintf(fd, "vmtwin=%s%s\n", url, overflow) > 0;
}

/* Apprise takes a proxy only from its environment. alert.conf lets no password get here. */
static bool set_proxy(const struct alert_order *order)
{
	return !order->proxy[0] || (setenv("http_proxy", order->proxy, 1) == 0 &&
				    setenv("https_proxy", order->proxy, 1) == 0 &&
				    setenv("no_proxy", order->no_proxy, 1) == 0);
}

/* Runs Apprise. Returns its exit code, or a negative errno. */
static int run(const struct alert_order *order, const struct json_object *message, int fd,
	       char log[LOG_READ])
{
	char config[32];
	const char *apprise = vt_apprise();
	if (!apprise || fd < 0 || !set_proxy(order) || !write_config(fd, order->to))
		return -errno;
	snprintf(config, sizeof config, "/proc/self/fd/%d", fd);
	const char *const *argv =
	    ARGV(apprise, "-vvv", "--config", config, "--tag", "vmtwin", "--notification-type",
		 type_of(message), "--title", vt_json_get_text(message, "subject"));
	const struct vt_run how = {.output = VT_CAPTURE,
				   .errors = VT_CAPTURE,
				   .captured = log,
				   .cap = LOG_READ,
				   .input = vt_json_get_text(message, "body"),
				   .keep_fd = fd};
	return vt_run_with(argv, vt_ms_until(order->end_ns), &how);
}

enum alert_result alert_by_apprise(const struct alert_order *order, struct json_object *message,
				   struct alarm_receipt *receipt)
{
	char log[LOG_READ] = "", text[ALERT_ANSWER_READ];
	int config = memfd_create("apprise", MFD_CLOEXEC);
	int rc = run(order, message, config, log);
	if (rc < 0 || !log[0])
		snprintf(log, sizeof log, "%s", rc < 0 ? strerror(-rc) : "no output");
	if (config >= 0)
		close(config);
	enum alert_result refusal = alert_read_apprise(log);
	alert_redact_url(log, order->to);
	snprintf(text, sizeof text, "Apprise reports: %.1000s", log);
	vt_text_line(receipt->answer, sizeof receipt->answer, text);
	return rc == 0 ? ALERT_DELIVERED : refusal;
}
