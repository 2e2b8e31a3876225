// SPDX-License-Identifier: GPL-2.0-or-later
#include "cluster/errand/group.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/paths.h"
#include "cluster/errand/seal.h"
#include "protocol/link/link.h"

#define GROUP "vmtwin-errands"
#define CALL_S 15
#define SEND_MS 10000 /* corosync takes nothing while it forms a ring */
#define AGAIN_MS 50

static void on_alarm([[maybe_unused]] int signal_number)
{
	static const char text[] =
	    "vmtwin: corosync does not answer on this host; see `systemctl status corosync`\n";
	ssize_t ignored = write(STDERR_FILENO, text, sizeof text - 1);
	(void)ignored;
	_exit(1);
}

/*
 * The key is read for each message, so that a new cluster key applies at once. The label takes the
 * place of a unit's id; those ids are random, so none equals it.
 */
static int read_key(uint8_t key[ERRAND_KEY_BYTES], struct vt_fail *fail)
{
	return link_derive_key(key, VT_AUTHKEY, (const uint8_t *)"vmtwin errands 1", fail);
}

static void on_message(void *ctx, uint64_t sender, const void *data, size_t len)
{
	const struct errand_group *group = ctx;
	struct errand_msg msg;
	uint8_t key[ERRAND_KEY_BYTES];
	bool sealed =
	    read_key(key, NULL) == 0 && errand_is_sealed(key, (uint32_t)(sender >> 32), data, len);
	explicit_bzero(key, sizeof key);
	if (sealed && errand_decode(&msg, data, len - ERRAND_SEAL_BYTES) == 0)
		group->message(group->ctx, sender, &msg);
}

static void on_change(void *ctx, uint64_t member, enum vt_cpg_change how)
{
	const struct errand_group *group = ctx;
	if (how != VT_CPG_JOINED && group->left)
		group->left(group->ctx, member);
}

int errand_group_join_named(struct errand_group *group, const char *name, struct vt_fail *fail)
{
	static const struct vt_cpg_ops ops = {.message = on_message, .change = on_change};
	signal(SIGALRM, on_alarm);
	alarm(CALL_S);
	int rc = vt_cpg_open(&group->cpg, name, &ops, group, fail);
	alarm(0);
	return rc;
}

int errand_group_join(struct errand_group *group, struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(SEND_MS);
	int rc;
	while ((rc = errand_group_join_named(group, GROUP, fail)) == -EBUSY &&
	       vt_boottime_ns() < end_ns)
		poll(NULL, 0, AGAIN_MS);
	return rc;
}

int errand_groups(void (*each)(void *ctx, const char *group), void *ctx)
{
	signal(SIGALRM, on_alarm);
	alarm(CALL_S);
	int rc = vt_cpg_groups(each, ctx);
	alarm(0);
	return rc;
}

void errand_group_leave(struct errand_group *group)
{
	alarm(CALL_S);
	vt_cpg_close(group->cpg);
	alarm(0);
	group->cpg = NULL;
}

void errand_group_disown(struct errand_group *group)
{
	if (group->cpg)
		close(vt_cpg_fd(group->cpg));
	group->cpg = NULL;
}

static int send_packet(struct vt_cpg *cpg, const uint8_t *packet, size_t len, struct vt_fail *fail)
{
	uint64_t end_ns = vt_boottime_in_ms(SEND_MS);
	int rc;
	while ((rc = vt_cpg_send(cpg, packet, len)) == -EAGAIN && vt_boottime_ns() < end_ns)
		poll(NULL, 0, AGAIN_MS);
	if (rc < 0)
		return vt_fail(fail, rc, "corosync on this host takes no messages");
	return 0;
}

int errand_group_send(struct errand_group *group, const struct errand_msg *msg,
		      struct vt_fail *fail)
{
	uint8_t key[ERRAND_KEY_BYTES], *packet = malloc(ERRAND_PACKET_MAX + ERRAND_SEAL_BYTES);
	if (!packet)
		return vt_fail(fail, -ENOMEM, "out of memory");
	int len = errand_encode(msg, packet);
	int rc;
	if (len < 0)
		rc = vt_fail(fail, len, "more than %u KiB would have to be sent to %s",
			     ERRAND_TEXT_MAX >> 10, msg->host);
	else
		rc = read_key(key, fail);
	if (rc == 0 && !errand_seal(key, vt_cpg_self_node(group->cpg), packet, (size_t)len))
		rc = vt_fail(fail, -EIO, "GnuTLS cannot compute HMAC-SHA256");
	explicit_bzero(key, sizeof key);
	if (rc == 0)
		rc = send_packet(group->cpg, packet, (size_t)len + ERRAND_SEAL_BYTES, fail);
	free(packet);
	return rc;
}

int errand_group_listen(struct errand_group *group, int timeout_ms, struct vt_fail *fail)
{
	struct pollfd wait = {.fd = vt_cpg_fd(group->cpg), .events = POLLIN};
	if (poll(&wait, 1, timeout_ms) > 0 && vt_cpg_dispatch(group->cpg) < 0)
		return vt_fail(fail, -ECONNRESET, "corosync has ended on this host");
	return 0;
}
