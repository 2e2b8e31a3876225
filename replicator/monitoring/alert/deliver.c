// SPDX-License-Identifier: GPL-2.0-or-later
/* Delivers one message to any kind of target. Root's privileges are dropped before sending. */
#include "monitoring/alert/alert.h"

#include <errno.h>
#include <grp.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/os/senders.h"
#include "base/text/json_read.h"
#include "base/text/text.h"

#define ACCOUNT "vmtwin"
#define ROUTE_MS 10000 /* a host is busy after a takeover */
#define ATTEMPTS_MS ((ALARM_DELIVERY_S - 5L) * 1000)
#define SHORT_BODY "`vmtwin status` shows the details.\n"

static int refuse(const char *what, const char *why)
{
	fprintf(stderr, "%s: %s\n", what, why);
	return EXIT_FAILURE;
}

/* An installation from source may lack the account. */
static bool drop_privileges(void)
{
	const struct passwd *account = getpwnam(ACCOUNT);
	account = account ? account : getpwnam("nobody");
	if (!account || account->pw_uid == 0 || initgroups(account->pw_name, account->pw_gid) < 0 ||
	    setgid(account->pw_gid) < 0 || setuid(account->pw_uid) < 0 || chdir("/") < 0)
		return false;
	return clearenv() == 0 && setenv("PATH", "/usr/local/bin:/usr/bin:/bin", 1) == 0 &&
	       setenv("LANG", "C.UTF-8", 1) == 0 && setenv("HOME", account->pw_dir, 1) == 0 &&
	       setenv("USER", account->pw_name, 1) == 0 &&
	       setenv("LOGNAME", account->pw_name, 1) == 0;
}

static FILE *begin_input(void)
{
	int fd = memfd_create("message", MFD_CLOEXEC);
	if (fd < 0)
		return NULL;
	return fdopen(fd, "w");
}

static int run_with(FILE *input, const char *const argv[])
{
	if (fflush(input) == 0 && dup2(fileno(input), STDIN_FILENO) >= 0 &&
	    lseek(STDIN_FILENO, 0, SEEK_SET) == 0)
		execv(argv[0], (char *const *)argv);
	int error = errno;
	fclose(input);
	return refuse(argv[0], error == EACCES ? "the account " ACCOUNT
						 " may not run it, or reach it; put it into "
						 "/usr/local/bin, with mode 755"
					       : strerror(error));
}

static int by_mail(const char *to, const char *from, const struct json_object *message)
{
	FILE *input = begin_input();
	if (!input)
		return refuse(VT_SENDMAIL, strerror(errno));
	alert_put_mail(input, to, from, message);
	return run_with(input, from[0] ? (const char *const[]){VT_SENDMAIL, "-i", "-f", from, "--",
							       to, NULL}
				       : (const char *const[]){VT_SENDMAIL, "-i", "--", to, NULL});
}

static int by_command(const char *line, const struct json_object *message)
{
	char words[VT_TARGET_TEXT], *rest = NULL;
	const char *argv[VT_TARGET_TEXT / 2 + 1] = {NULL};
	snprintf(words, sizeof words, "%s", line);
	argv[0] = strtok_r(words, " \t", &rest);
	for (size_t i = 0; argv[i]; i++)
		argv[i + 1] = strtok_r(NULL, " \t", &rest);
	FILE *input = NULL;
	if (argv[0])
		input = begin_input();
	if (!input)
		return refuse("the command", strerror(errno));
	setenv("VMTWIN_KIND", vt_json_get_text(message, "kind"), 1);
	setenv("VMTWIN_SUBJECT", vt_json_get_text(message, "subject"), 1);
	fputs(vt_json_get_text(message, "text"), input);
	return run_with(input, argv);
}

/*
 * Shortens the message by one step: first it drops the events, which only programs read, and then
 * the body. Returns false if nothing is left to drop.
 */
static bool shorten(struct json_object *message)
{
	const char *subject = vt_json_get_text(message, "subject");
	if (!message || strcmp(vt_json_get_text(message, "text"), subject) == 0)
		return false;
	if (vt_json_get(message, "events") && !vt_json_get_bool(message, "shortened")) {
		json_object_object_del(message, "padding");
		vt_json_array(message, "events");
	} else {
		vt_json_text(message, "body", SHORT_BODY);
		vt_json_text(message, "text", subject);
	}
	vt_json_bool(message, "shortened", true);
	return true;
}

static int by_sender(alert_sender *send, const struct alert_order *order,
		     struct json_object *message)
{
	struct alarm_receipt receipt = {.refused = false};
	enum alert_result result = send(order, message, &receipt);
	while (result == ALERT_UNFIT && shorten(message)) {
		if (!receipt.shortened[0])
			vt_text_line(receipt.shortened, sizeof receipt.shortened, receipt.answer);
		result = send(order, message, &receipt);
	}
	receipt.refused = result == ALERT_REFUSED || result == ALERT_UNFIT;
	alarm_receipt_print(&receipt, stdout);
	return result == ALERT_DELIVERED ? EXIT_SUCCESS : EXIT_FAILURE;
}

/* Reads the order from the file, which then receives all output. Returns NULL on failure. */
static struct json_object *take_order(int fd)
{
	char path[32];
	snprintf(path, sizeof path, "/proc/self/fd/%d", fd);
	struct json_object *order = vt_json_load(path);
	if (ftruncate(fd, 0) == 0 && lseek(fd, 0, SEEK_SET) == 0 && dup2(fd, STDOUT_FILENO) >= 0 &&
	    dup2(fd, STDERR_FILENO) >= 0 && close(fd) == 0)
		return order;
	json_object_put(order);
	return NULL;
}

static int carry_out(enum vt_target_kind kind, const struct alert_order *order,
		     struct json_object *message)
{
	struct vt_fail fail = {};
	if (vt_sender_check(kind, order->to, ROUTE_MS, &fail) < 0) {
		fprintf(stderr, "%s\n", fail.text);
		return EXIT_FAILURE;
	}
	if (!drop_privileges())
		return refuse("cannot change to the account " ACCOUNT, strerror(errno));
	switch (kind) {
	case VT_TARGET_MAIL:
		return by_mail(order->to, order->from, message);
	case VT_TARGET_WEBHOOK:
		return by_sender(alert_by_web, order, message);
	case VT_TARGET_COMMAND:
		return by_command(order->to, message);
	case VT_TARGET_APPRISE:
		json_object_object_del(message, "events");
		return by_sender(alert_by_apprise, order, message);
	}
	return refuse("the order",
		      "it is of another release; run `systemctl restart vmtwin-watch`");
}

int alert_deliver(int fd)
{
	struct json_object *json = take_order(fd);
	const struct alert_order order = {.to = vt_json_get_text(json, "to"),
					  .from = vt_json_get_text(json, "from"),
					  .proxy = vt_json_get_text(json, "proxy"),
					  .no_proxy = vt_json_get_text(json, "no_proxy"),
					  .end_ns = vt_boottime_in_ms(ATTEMPTS_MS)};
	if (!json)
		return refuse("the order", "it cannot be read");
	int code = carry_out((enum vt_target_kind)vt_json_get_number(json, "kind"), &order,
			     vt_json_get(json, "message"));
	json_object_put(json);
	return code;
}
