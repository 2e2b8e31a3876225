// SPDX-License-Identifier: GPL-2.0-or-later
/*
 * vmtwin lost: checks that the host no longer answers, confirms its fencing, and gains quorum
 * without it.
 */
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "base/process/spawn.h"
#include "commands/failure/lost.h"
#include "protocol/ipc/client.h"
#include "cluster/pacemaker/change.h"
#include "protocol/system/names.h"
#include "protocol/system/probe.h"

#define QUORUMTOOL "/usr/sbin/corosync-quorumtool"
#define QDEVICE_TOOL "/usr/sbin/corosync-qdevice-tool"
#define QDEVICE_SOCKET "/run/corosync-qdevice/corosync-qdevice.sock"
#define PROGRAM_MS 60000
#define PROBE_MS 1500
#define QUORUM_POLLS 5

static int ask_node(const char *host, struct vt_kv *node)
{
	struct vt_kv request;
	vt_kv_init(&request);
	vt_kv_add(&request, "cmd", "node");
	vt_kv_add(&request, "node", "%s", host);
	int rc = vt_ctl_call(&request, node, LOST_ANSWER_MS, NULL);
	return rc < 0 ? rc : (int)vt_kv_long(node, "rc", -EBADMSG);
}

/* A firewall may drop pings, so the ports of ssh and pcsd are tried too. */
static bool answers_at(const char *address)
{
	static const char *const ports[] = {"", ":22", ":2224"};
	struct vt_witness way[sizeof ports / sizeof *ports];
	unsigned count = 0;
	for (size_t i = 0; i < sizeof ports / sizeof *ports; i++) {
		char text[2 * VT_WITNESS_TEXT];
		bool brackets = ports[i][0] && strchr(address, ':');
		snprintf(text, sizeof text, "%s:%s%s%s%s", ports[i][0] ? "tcp" : "ping",
			 brackets ? "[" : "", address, brackets ? "]" : "", ports[i]);
		count += vt_witness_parse(&way[count], text, NULL) == 0;
	}
	return vt_probe(way, count, PROBE_MS) != 0;
}

static bool reaches_quorum_device(void)
{
	char output[4096] = "";
	return access(QDEVICE_SOCKET, F_OK) == 0 &&
	       vt_run(ARGV(QDEVICE_TOOL, "-s"), LOST_ANSWER_MS, output, sizeof output) == 0 &&
	       strstr(output, "\tConnected\n");
}

static enum exit_code still_answers(const char *host, const char *how, const char *where)
{
	return vt_error(EX_FAILED,
			"%s is not off: %s%s. It may still run VMs. Bring it back into the "
			"cluster, or switch it off and try again; nothing was changed",
			host, how, where);
}

static enum exit_code check_networks(const char *host, const struct vt_kv *node,
				     const struct status_list *list)
{
	const char *key, *address;
	char named[VT_WITNESS_TEXT];
	/* The cluster's only ring may be a direct cable. */
	if (vt_names_getaddrinfo(host, VT_FOUR_SIX, named, sizeof named) == 0 && answers_at(named))
		return still_answers(host, "it answers at ", named);
	for (size_t pos = 0; vt_kv_next(node, &pos, &key, &address);)
		if (strcmp(key, "address") == 0 && answers_at(address))
			return still_answers(host, "it answers at ", address);
	for (const struct status_unit *u = list->unit; u < list->unit + list->count; u++)
		if (strcmp(u->host[1].name, host) == 0 && u->host[0].ring >= 0)
			return still_answers(host, "it answers on the data link of ", u->name);
	if (vt_kv_long(node, "quorate", 0) == 0 && reaches_quorum_device())
		return still_answers(host, "the quorum device answers, but does not vote for ",
				     "this host");
	return EX_DONE;
}

enum exit_code lost_check_silent(const char *host, const struct status_list *list)
{
	struct vt_kv node;
	int rc = ask_node(host, &node);
	if (rc == -ENOENT)
		return vt_error(EX_NO_ANSWER,
				"the cluster has no host %s; `crm_node -l` lists its hosts; "
				"nothing was changed",
				host);
	if (rc != 0)
		return vt_error(EX_NO_ANSWER,
				"vmtwind does not say whether %s answers: it is not in the cluster "
				"yet, hangs, or is older than this command; see `journalctl -u "
				"vmtwind`; nothing was changed",
				host);
	if (strcmp(daemon_word(&node, "self"), host) == 0)
		return vt_error(EX_FAILED,
				"%s is this host; name the one that is lost; nothing was changed",
				host);
	if (vt_kv_long(&node, "member", 1) != 0)
		return vt_error(EX_FAILED,
				"%s is not off: it is a member of the cluster. If only its copy of "
				"a VM is lost, see `vmtwin force-primary --help`; nothing was "
				"changed",
				host);
	if (vt_kv_long(&node, "quorate", 0) == 0 && vt_kv_long(&node, "missing", 0) > 1)
		return vt_error(EX_FAILED,
				"more hosts than %s are missing, and together they may have "
				"quorum; bring the others back first; nothing was changed",
				host);
	return check_networks(host, &node, list);
}

static bool gets_quorum(const char *host, int polls_left)
{
	struct vt_kv node;
	for (; ask_node(host, &node) != 0 || vt_kv_long(&node, "quorate", 0) == 0; polls_left--) {
		if (polls_left == 0)
			return false;
		poll(NULL, 0, LOST_POLL_MS);
	}
	return true;
}

static bool run(const char *const argv[])
{
	char output[256];
	return vt_run(argv, PROGRAM_MS, output, sizeof output) == 0;
}

/* Corosync expects at least the votes of its members and its device, even of one that is away. */
static bool count_alone(const char *host)
{
	struct vt_kv node;
	if (ask_node(host, &node) != 0 || vt_kv_long(&node, "device", 0) == 0)
		return run(ARGV(QUORUMTOOL, "-e", "1"));
	int fd = open(VT_VOTE_ASIDE, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0 || close(fd) != 0)
		return false;
	/*
	 * corosync-qdevice would fail without its vote. vmtwind starts it again when it restores
	 * the vote.
	 */
	if (access(VT_SYSTEMD_RUNS, F_OK) == 0)
		run(ARGV(VT_SYSTEMCTL, "stop", "corosync-qdevice"));
	return run(ARGV(VT_CMAPCTL, "-s", "quorum.device.votes", "u32", "0")) &&
	       run(ARGV(QUORUMTOOL, "-e", "1"));
}

/* The fencing comes first: with quorum, Pacemaker would begin one of its own and wait for that. */
enum exit_code lost_confirm_fenced_and_gain_quorum(const char *host)
{
	struct vt_fail fail = {};
	if (pacemaker_confirm_fenced(host, &fail) < 0)
		return vt_error(EX_FAILED,
				"Pacemaker's fencer has not accepted that %s is off (%s); see `pcs "
				"status`, and try again",
				host, fail.text);
	printf("%s: counts as fenced\n", host);
	if (gets_quorum(host, 0))
		return EX_DONE;
	bool quorate = run(ARGV(VT_CMAPCTL, "-s", "quorum.cancel_wait_for_all", "u8", "1")) &&
		       gets_quorum(host, QUORUM_POLLS);
	if (!quorate)
		quorate = count_alone(host) && gets_quorum(host, QUORUM_POLLS);
	if (!quorate)
		return vt_error(EX_FAILED,
				"corosync gives this host no quorum without %s; see "
				"`corosync-quorumtool -s`, and try again",
				host);
	printf("%s: is no longer needed for quorum\n", host);
	return EX_DONE;
}
