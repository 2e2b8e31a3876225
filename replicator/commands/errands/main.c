// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * The main loop of `vmtwin-errands --fd N HOST`. It issues tickets, and runs the requests one after
 * the other.
 */
#include <errno.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>

#include "base/paths.h"
#include "commands/errands/errands.h"
#include "cluster/errand/group.h"
#include "cluster/errand/seal.h"
#include "protocol/system/nodes.h"
#include "commands/command.h"

struct server {
	struct errand_group group;
	struct errand_tickets tickets;
	struct errands_host self;
	struct vt_nodes_feed *nodes;
	char output[ERRAND_TEXT_MAX];
};

/* While corosync reloads its configuration, the previous list of nodes is used. */
static bool know_nodes(struct server *s, struct vt_fail *fail)
{
	enum vt_family family;
	int rc = vt_nodes_feed_read(s->nodes, &s->self.nodes, &family, fail);
	return rc == 0 || rc == -EBUSY;
}

static enum exit_code run(struct server *s, uint32_t sender, const struct errand_msg *request)
{
	struct vt_fail fail = {.text = "out of memory"};
	FILE *out = fdopen(memfd_create("output", MFD_CLOEXEC), "w+");
	if (!out || !know_nodes(s, &fail)) {
		snprintf(s->output, sizeof s->output, "%s\n", fail.text);
		if (out)
			fclose(out);
		return EX_FAILED;
	}
	enum exit_code code = errands_run(&s->self, sender, request, out);
	size_t len = 0;
	if (fseek(out, 0, SEEK_SET) == 0)
		len = fread(s->output, 1, sizeof s->output - 1, out);
	s->output[len] = '\0';
	fclose(out);
	return code;
}

static void on_message(void *ctx, uint64_t sender, const struct errand_msg *msg)
{
	struct server *s = ctx;
	struct errand_msg answer = {.call = msg->call};
	struct vt_fail fail = {};
	if (strcmp(msg->host, s->self.name) != 0)
		return;
	if (msg->kind == ERRAND_CALL) {
		answer.kind = ERRAND_TICKET;
		answer.ticket = errand_ticket_issue(&s->tickets);
	} else if (msg->kind == ERRAND_REQUEST && errand_ticket_redeem(&s->tickets, msg->ticket)) {
		answer.kind = ERRAND_REPLY;
		answer.code = (uint8_t)run(s, (uint32_t)(sender >> 32), msg);
		answer.text = s->output;
	} else {
		return;
	}
	if (errand_group_send(&s->group, &answer, &fail) < 0)
		vt_log(VT_WARN, NULL, "an errand is not answered: %s", fail.text);
}

int main(int argc, char **argv)
{
	static struct server s = {.group = {.message = on_message, .ctx = &s}}; /* large */
	struct vt_fail fail = {};
	vt_log_setup("vmtwin-errands", VT_INFO);
	if (argc != 4 || strcmp(argv[1], "--fd") != 0) {
		fputs("vmtwin-errands is started by vmtwind\n", stderr);
		return EX_BAD_USAGE;
	}
	prctl(PR_SET_PDEATHSIG, SIGKILL);
	s.self.name = argv[3];
	s.self.site_conf = VT_SITE_CONF;
	s.self.unit_dir = VT_UNIT_DIR;
	/* Nothing is logged here, because vmtwind logs that corosync is not running. */
	if (vt_nodes_feed_open(&s.nodes, &fail) < 0 || errand_group_join(&s.group, &fail) < 0)
		return EX_FAILED;
	s.self.node = vt_cpg_self_node(s.group.cpg);
	while (errand_group_listen(&s.group, -1, &fail) == 0)
		;
	return EX_FAILED;
}
