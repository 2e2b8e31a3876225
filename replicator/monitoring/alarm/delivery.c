// SPDX-License-Identifier: GPL-2.0-or-later
#include "monitoring/alarm/delivery.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/process/spawn.h"
#include "base/text/json_read.h"
#include "base/text/text.h"

#define HELPER VT_LIBEXEC_DIR "/vmtwin-alert"

int alarm_delivery_start(struct alarm_delivery *d, const struct vt_alertconf *conf,
			 const struct vt_target *target, struct json_object *message,
			 struct vt_fail *fail)
{
	char number[16];
	const char *const argv[] = {HELPER, "--fd", number, NULL};
	struct json_object *order = vt_json_begin();
	vt_json_number(order, "kind", target->kind);
	vt_json_text(order, "to", target->text);
	vt_json_text(order, "from", conf->from);
	vt_json_text(order, "proxy", conf->proxy.text);
	vt_json_text(order, "no_proxy", conf->no_proxy);
	json_object_object_add(order, "message", message);
	int fd = memfd_create("delivery", MFD_CLOEXEC);
	snprintf(number, sizeof number, "%d", fd);
	pid_t pid;
	if (fd < 0 || dprintf(fd, "%s", vt_json_line(order)) < 0)
		pid = -errno;
	else
		pid = vt_spawn(argv, fd, VT_SPAWN_DETACHED);
	json_object_put(order);
	*d = (struct alarm_delivery){.pid = 0};
	if (pid < 0 && fd >= 0)
		close(fd);
	if (pid < 0)
		return vt_fail(fail, pid, HELPER " cannot be started: %s", strerror(-pid));
	*d = (struct alarm_delivery){.pid = pid, .fd = fd};
	alarm_delivery_limit(d, ALARM_DELIVERY_S);
	return 0;
}

void alarm_delivery_limit(struct alarm_delivery *d, int limit_s)
{
	d->limit_s = limit_s;
	d->end_ns = vt_boottime_in_ms(limit_s * 1000L);
}

void alarm_receipt_print(const struct alarm_receipt *receipt, FILE *out)
{
	struct json_object *json = vt_json_begin(), *to = vt_json_object(json, "receipt");
	vt_json_text(to, "answer", receipt->answer);
	vt_json_bool(to, "refused", receipt->refused);
	vt_json_number(to, "retry_after_s", (uint64_t)receipt->retry_after_s);
	vt_json_text(to, "shortened", receipt->shortened);
	vt_json_end(json, out);
}

/* Reads the helper's receipt. If the helper died early, the file still has its order instead. */
static void take_receipt(struct alarm_receipt *r, int fd)
{
	char output[4 * sizeof *r] = "";
	ssize_t len = pread(fd, output, sizeof output - 1, 0);
	while (len > 0 && output[len - 1] == '\n')
		output[--len] = '\0';
	struct json_object *json = vt_json_parse(output, strlen(output)),
			   *from = vt_json_get(json, "receipt");
	const char *answer = output;
	if (from)
		answer = vt_json_get_text(from, "answer");
	else if (strncmp(output, "{ \"kind\"", 8) == 0)
		answer = "";
	vt_text_line(r->answer, sizeof r->answer, answer);
	vt_text_line(r->shortened, sizeof r->shortened, vt_json_get_text(from, "shortened"));
	r->refused = vt_json_get_bool(from, "refused");
	r->retry_after_s = MIN(vt_json_get_number(from, "retry_after_s"), ALARM_RETRY_AFTER_MAX_S);
	json_object_put(json);
}

static int describe_failure(const struct alarm_delivery *d, int status, struct vt_fail *fail)
{
	if (vt_ms_until(d->end_ns) == 0)
		return vt_fail(fail, -ETIMEDOUT, "no answer within %d s", d->limit_s);
	if (d->receipt.answer[0])
		return vt_fail(fail, -EIO, "%s", d->receipt.answer);
	if (WIFEXITED(status))
		return vt_fail(fail, -EIO, "exit code %d", WEXITSTATUS(status));
	return vt_fail(fail, -EIO, "killed by signal %d", WTERMSIG(status));
}

int alarm_delivery_poll(struct alarm_delivery *d, struct vt_fail *fail)
{
	int status = -1;
	if (waitpid(d->pid, &status, WNOHANG) == 0) {
		if (vt_ms_until(d->end_ns) == 0)
			kill(-d->pid, SIGKILL);
		return -EINPROGRESS;
	}
	take_receipt(&d->receipt, d->fd);
	int rc = 0;
	if (status != 0)
		rc = describe_failure(d, status, fail);
	close(d->fd);
	d->pid = 0;
	return rc;
}
