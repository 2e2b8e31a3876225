// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/errand/ask.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TICKET_MS 10000 /* the host may be busy with another errand */
#define CALL_AGAIN_MS 1000
#define REPLY_MS (2 * ERRAND_LIMIT_MS + TICKET_MS)

struct asking {
	struct errand_group *group;
	struct errand_msg msg;
	uint64_t server; /* the member that has given the ticket; 0: none yet */
	bool gone;
	int code;
	char *output; /* NULL: no reply yet */
};

static void on_message(void *ctx, uint64_t sender, const struct errand_msg *msg)
{
	struct asking *a = ctx;
	if (msg->call != a->msg.call)
		return;
	if (msg->kind == ERRAND_TICKET && !a->server) {
		a->server = sender;
		a->msg.ticket = msg->ticket;
	}
	if (msg->kind == ERRAND_REPLY && sender == a->server && !a->output) {
		a->code = msg->code;
		a->output = strdup(msg->text);
	}
}

static void on_left(void *ctx, uint64_t member)
{
	struct asking *a = ctx;
	a->gone |= member == a->server;
}

static int get_ticket(struct asking *a, int timeout_ms, struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(timeout_ms > 0 ? timeout_ms : TICKET_MS);
	int rc = 0;
	while (rc == 0 && !a->server && vt_boottime_ns() < end_ns) {
		uint64_t again_ns = vt_boottime_in_ms(CALL_AGAIN_MS);
		rc = errand_group_send(a->group, &a->msg, fail);
		while (rc == 0 && !a->server && vt_boottime_ns() < again_ns)
			rc = errand_group_listen(a->group, vt_ms_until(again_ns), fail);
	}
	if (rc == 0 && !a->server)
		vt_fail(fail, -ENOTCONN,
			"%s does not answer: it has just failed, or its vmtwind is stopped or "
			"busy with another command; if it is on, see `systemctl status vmtwind` "
			"there",
			a->msg.host);
	return rc == 0 && a->server ? 0 : -ENOTCONN;
}

static int get_reply(struct asking *a, int timeout_ms, struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(timeout_ms > 0 ? timeout_ms : REPLY_MS);
	int rc = errand_group_send(a->group, &a->msg, fail);
	while (rc == 0 && !a->output && !a->gone && vt_boottime_ns() < end_ns)
		rc = errand_group_listen(a->group, vt_ms_until(end_ns), fail);
	if (a->output)
		return a->code;
	if (rc < 0)
		return rc;
	return vt_fail(fail, a->gone ? -ECONNRESET : -ETIMEDOUT, "%s %s", a->msg.host,
		       a->gone ? "went away before it answered" : "has not answered in time");
}

int errand_ask(const struct errand *errand, char **output, struct vt_fail *fail)
{
	struct errand_group own = {};
	struct asking a = {.group = errand->group ? errand->group : &own,
			   .msg = {.kind = ERRAND_CALL, .call = vt_random_u64()}};
	snprintf(a.msg.host, sizeof a.msg.host, "%s", errand->host);
	snprintf(a.msg.what, sizeof a.msg.what, "%s", errand->what);
	snprintf(a.msg.unit, sizeof a.msg.unit, "%s", errand->unit);
	a.group->message = on_message;
	a.group->left = on_left;
	a.group->ctx = &a;
	bool joined = a.group->cpg || errand_group_join(a.group, fail) == 0;
	int rc = -ENOTCONN;
	if (joined)
		rc = get_ticket(&a, errand->timeout_ms, fail);
	a.msg.kind = ERRAND_REQUEST;
	a.msg.file = errand->file;
	a.msg.text = errand->text;
	if (rc == 0)
		rc = get_reply(&a, errand->timeout_ms, fail);
	a.group->ctx = NULL;
	errand_group_leave(&own);
	*output = a.output;
	return rc;
}

int errand_ask_into(const struct errand *errand, char *out, size_t cap)
{
	struct vt_fail fail = {};
	char *output;
	int code = errand_ask(errand, &output, &fail);
	snprintf(out, cap, "%s", output ? output : fail.text);
	free(output);
	return code;
}
